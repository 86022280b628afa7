/** A script stands in for Compose. It reads the file `named`, and prints the file `printed`. */
import { chmodSync, existsSync, mkdirSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { composeOf } from '../../../../src/readiness/containers/compose-file.ts';
import { programEnvironment } from '../../../../src/readiness/program.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { strace } from '../../durable/unsynced.ts';
import { put } from '../units/fixture.ts';

function project(
  files: Record<string, string>,
  buildIn?: (other: string) => object,
  moreIn?: (other: string) => object,
) {
  const [folder, other, bin] = [temporaryDirectory(), join(temporaryDirectory(), 'für "alle"'), temporaryDirectory()];
  mkdirSync(other, 0o755);
  const named = join(other, 'named');
  for (const [name, text] of Object.entries({ 'compose.yaml': '', ...files })) put(join(folder, name), text);
  put(
    join(bin, 'printed'),
    JSON.stringify({ name: 'wiki', services: { web: { build: buildIn?.(other) } }, ...moreIn?.(other) }),
  );
  const script = `#!/bin/sh
true <"$PWD/compose.yaml"; true <'${named}'
case "$*" in *config*) command exec 3>${bin}/parsed-by-root; read -r all <${bin}/printed; printf %s "$all";; *) true >${bin}/started;; esac`;
  put(join(bin, 'docker'), script, 0o755);
  const { PATH } = programEnvironment;
  programEnvironment['PATH'] = `${bin}:${PATH}`;
  onTestFinished(() => void Object.assign(programEnvironment, { PATH }));
  const compose = composeOf(join(folder, 'compose.yaml'));
  const up = (verb = 'up'): Promise<string> =>
    compose([verb], 60_000).then(
      () => (existsSync(join(bin, 'started')) ? 'started' : 'not started'),
      (error: Error) => error.message,
    );
  return { folder, other, named, bin, up };
}

describe('a file that the project names', () => {
  needs(strace);

  it.each([
    { 'compose.yaml': 'include:\n  - x' },
    { 'compose.yaml': '{"services": {"web": {"extends": {"file": "x"}}}}' },
    { 'compose.override.yaml': 'env_file: x' },
    { '.env': 'COMPOSE_FILE=x' },
    { '.env': 'COMPOSE_ENV_FILES=x' },
  ])('must be trusted, for %j', async (files) => {
    const { named, up } = project(files);
    put(named, '', 0o666);
    expect(await up()).toContain(`can change ${named},`);
    chmodSync(named, 0o644);
    expect(await up()).toBe('started');
  });

  it('is parsed without the right to write until it is known to be trusted', async () => {
    const { named, bin, up } = project({ 'compose.yaml': 'include: [x]' });
    put(named, '', 0o666);
    expect(await up()).toContain(`can change ${named},`);
    expect(existsSync(join(bin, 'parsed-by-root'))).toBe(process.getuid!() !== 0);
  });

  it('may be missing only where no other user can create it', async () => {
    const { other, up } = project({ 'compose.yaml': 'env_file: x' });
    expect(await up()).toBe('started');
    chmodSync(other, 0o1777);
    expect(await up()).toContain(`can change ${other},`);
  });

  it('must be no link that another user can replace', async () => {
    const { other, named, bin, up } = project({ 'compose.yaml': 'include: [x]' });
    symlinkSync(join(bin, 'printed'), named);
    chmodSync(other, 0o777);
    expect(await up()).toContain(`can change ${other},`);
  });
});

it.each([
  ['env_file: x', /needs a working strace/],
  ['image: x', /^started$/],
])('without strace, a project with "%s" gives %s', async (text, expected) => {
  const { bin, up } = project({ 'compose.yaml': text });
  programEnvironment['PATH'] = bin;
  expect(await up()).toMatch(expected);
});

it.each<[string, (other: string) => object]>([
  ['context', (context) => ({ context, dockerfile_inline: 'FROM x' })],
  ['Dockerfile', (other) => ({ context: '/usr', dockerfile: join(other, 'Dockerfile') })],
  ['additional context', (other) => ({ context: 'https://example.org/a.git', additional_contexts: { other } })],
])('trusts no %s that another user can change', async (_name, buildIn) => {
  const { other, up } = project({ 'compose.yaml': 'build: x' }, buildIn);
  expect(await up()).toBe('started');
  chmodSync(other, 0o1777);
  expect(await up()).toContain(`can change ${other},`);
});

it('builds from no context with a file that another user can change, but starts the finished image', async () => {
  const { other, up } = project({ 'compose.yaml': 'build: x' }, (context) => ({ context }));
  const deep = put(join(other, 'a/b/c'), '', 0o666);
  expect(await up('build')).toContain(`can change ${deep},`);
  expect(await up()).toBe('started');
});

it.each<[string, (path: string) => object]>([
  ['bind mount', (source) => ({ services: { web: { volumes: [{ type: 'bind', source }] } } })],
  [
    'volume',
    (device) => ({
      services: { web: { volumes: [{ type: 'volume', source: 'a' }] } },
      volumes: { a: { driver_opts: { device, o: 'bind' } } },
    }),
  ],
  ['secret', (file) => ({ secrets: { a: { file } } })],
  ['config', (file) => ({ configs: { a: { file } } })],
])('starts with a %s that another user can write, but not with one that the user can replace', async (_name, mount) => {
  const { other, named, up } = project({}, undefined, (other) => mount(join(other, 'named')));
  put(named, '', 0o666);
  expect(await up()).toBe('started');
  chmodSync(other, 0o777);
  expect(await up()).toContain(`can change ${other},`);
});

it('trusts no project that another user can change or add a file to', async () => {
  const { folder, up } = project({});
  const variables = put(join(folder, '.env'), '', 0o666);
  expect(await up()).toContain(`can change ${variables},`);
  chmodSync(variables, 0o644);
  chmodSync(dirname(variables), 0o1777);
  expect(await up()).toContain(`can change ${folder},`);
});

it('trusts no link whose missing target another user can create', async () => {
  const { folder, other, named, up } = project({});
  symlinkSync(named, join(folder, 'compose.override.yaml'));
  expect(await up()).toBe('started');
  chmodSync(other, 0o1777);
  expect(await up()).toContain(`can change ${other},`);
});
