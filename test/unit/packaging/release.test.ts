/** The output folder of `npm run package`, and the scripts that it installs, in a folder that represents the machine. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { setupScript } from '../../../packaging/release/contents.ts';
import { publish } from '../../../packaging/release/output.ts';
import { filesBelow, template, write } from '../../../packaging/tools.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

let machine: string;
beforeEach(() => {
  machine = temporaryDirectory();
  for (const folder of ['run', 'usr/bin']) mkdirSync(join(machine, folder), { recursive: true });
});

const moved = (script: string): string => script.replace(/(?<!root|\w)\/(usr|etc|run)\//g, `${machine}$&`);
const program = (file: string, text = ''): void => write(file, `#!/bin/sh\n${text}\n`, 0o755);

it('a build replaces only the earlier files of its kind, and the checksums cover all', () => {
  const file = join(machine, 'built');
  const output = join(machine, 'release');
  write(file, 'content');
  write(join(output, 'pairbeat_1.0.0_amd64.deb'), 'of npm run deb');
  for (const [node, arch] of [
    ['20.19.2', 'arm64'],
    ['22.1.0', 'amd64'],
    ['24.1.0', 'amd64'],
  ])
    publish(
      {
        [`pairbeat_1.0.0-1.node${node}_${arch}.deb`]: file,
        [`optional/pairbeat-crm_1.0.0-1.node${node}_all.deb`]: file,
      },
      output,
    );
  expect(filesBelow(output)).toHaveLength(6);
  expect(filesBelow(output).join()).not.toContain('node22');
  expect(execFileSync('sha256sum', ['-c', 'SHA256SUMS'], { cwd: output, encoding: 'utf8' }).match(/OK/g)).toHaveLength(
    4,
  );
});

it("crm is linked only while Pacemaker's commands are absent, and no other file is touched", () => {
  const after = (action: string): string[] => {
    execFileSync('sh', ['-s', action], { input: moved(template('release/crm-links.sh')) });
    return filesBelow(join(machine, 'usr/bin'));
  };
  for (const name of ['crm', 'crm_mon', 'cibadmin']) program(join(machine, 'usr/lib/pairbeat/bin', name));
  program(join(machine, 'usr/bin/cibadmin'));
  expect(after('update')).toContain('/crm');
  expect(after('update')).toContain('/crm');
  program(join(machine, 'usr/sbin/crm_mon'));
  expect(after('update')).toEqual(['/cibadmin']);
  rmSync(join(machine, 'usr/sbin/crm_mon'));
  expect(after('update')).toContain('/crm');
  expect(after('remove')).toEqual(['/cibadmin']);
});

it('the setup script contains the functions of the Debian package', () => {
  expect(setupScript()).toMatch(/^replace_daemon\(\) .*^other_manager\(\) /ms);
  execFileSync('sh', ['-n'], { input: setupScript() });
});

describe('the tarball', () => {
  const product = (name: string): string => join(machine, 'usr/lib/pairbeat', name);
  const installed = (): string[] => filesBelow(join(machine, 'usr'));

  function install(
    files: Record<string, string>,
    tools: Record<string, string> = {},
  ): { status: number | null; stderr: string } {
    const folder = temporaryDirectory();
    for (const [name, text] of Object.entries({
      id: 'echo 0',
      'dpkg-query': 'exit 1',
      rpm: 'exit 1',
      sync: '',
      ...tools,
    }))
      program(join(folder, 'tools', name), text);
    const script = moved(template('release/install.sh')).replace(/^PATH=.*/m, `PATH=${folder}/tools:/usr/bin:/bin`);
    for (const [name, text] of Object.entries({ 'runtime/libexec/node': '', setup: '', uninstall: script, ...files }))
      program(join(folder, 'root', product(name)), text);
    write(join(folder, 'files'), `${filesBelow(join(folder, 'root')).join('\n')}\n`);
    program(join(folder, 'install'), script);
    return spawnSync(join(folder, 'install'), { encoding: 'utf8' });
  }

  it('deletes obsolete files in an upgrade, and all files in a removal', () => {
    expect(install({ 'dist/old': '', 'dist/both': 'first' }).status).toBe(0);
    expect(install({ 'dist/new': '', 'dist/both': 'second' }).status).toBe(0);
    expect(filesBelow(product('dist'))).toEqual(['/both', '/new']);
    expect(readFileSync(product('dist/both'), 'utf8')).toContain('second');
    execFileSync(product('uninstall'));
    expect(installed()).toEqual([]);
  });

  it.each<[string, Record<string, string>, Record<string, string>]>([
    ['as root', {}, { id: 'echo 1000' }],
    ['installed as a package', {}, { rpm: '' }],
    ['does not run here (GLIBC_2.38 not found)', { 'runtime/libexec/node': 'echo GLIBC_2.38 not found; exit 1' }, {}],
    ['belongs to another installation', { foreign: '' }, {}],
    ['cannot be written', {}, { install: 'case $4 in */setup*) exit 1 ;; esac; cp "$3" "$4"' }],
  ])('refuses an upgrade and changes nothing: %s', (message, files, tools) => {
    install({ both: 'first' });
    program(product('foreign'));
    const before = installed();
    expect(install({ both: 'second', ...files }, tools)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining(message),
    });
    expect(installed()).toEqual(before);
    expect(readFileSync(product('both'), 'utf8')).toContain('first');
  });

  it('completes an interrupted installation', () => {
    expect(install({}, { mv: 'case $3 in */setup) exit 1 ;; esac; /bin/mv "$@"' }).status).toBe(1);
    expect(install({}).status).toBe(0);
    expect(filesBelow(product(''))).toEqual(['/installed-files', '/runtime/libexec/node', '/setup', '/uninstall']);
  });

  it('stays installed if the daemon cannot be stopped', () => {
    install({ setup: '[ "$1" != remove ]' });
    const before = installed();
    expect(spawnSync(product('uninstall')).status).toBe(1);
    expect(installed()).toEqual(before);
  });
});
