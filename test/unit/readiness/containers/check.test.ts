import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { CheckContext } from '../../../../src/readiness/check.ts';
import { containersCheck, imagesCheck } from '../../../../src/readiness/containers/check.ts';
import { projectOfRun } from '../../../../src/readiness/containers/claims.ts';
import { programEnvironment } from '../../../../src/readiness/program.ts';
import { parseProperties, type showUnits } from '../../../../src/readiness/unit-properties.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { contextOf, put, said, serviceOf } from '../units/fixture.ts';
import { type FakeContainer, idOf, inspected } from './engine-answers.ts';

interface Scene {
  readonly web?: object;
  readonly containers?: readonly FakeContainer[];
  /** The ID, the size, the time and the layers. */
  readonly image?: string;
  readonly isActive?: boolean;
  readonly isDockerStopped?: boolean;
  readonly isBroken?: boolean;
  readonly stateLater?: string;
  readonly command?: string;
  readonly lines?: readonly string[];
}

function host(scene: Scene, more: Partial<CheckContext> = {}) {
  const { web = {}, containers = [], image = 'sha256:aaaa 5000 2026-01-01 [sha256:1]', isActive = false } = scene;
  const folder = temporaryDirectory(0o755);
  const calls = put(join(temporaryDirectory(0o755), 'calls'), '', 0o666);
  put(join(folder, 'config'), JSON.stringify({ name: 'wiki', services: { web: { image: 'wiki:1', ...web } } }));
  put(join(folder, 'ps'), containers.map(idOf).join('\n'));
  put(join(folder, 'inspect'), inspected(containers));
  const script = `#!/bin/sh
echo "$(id -u) $PWD $TAG $*" >>$CALLS
case "$*" in
  *config*) ${scene.isBroken ? 'echo "no configuration file provided" >&2; exit 14' : `cat ${folder}/config`};;
  ps*) cat ${folder}/ps;;
  container*) cat ${folder}/inspect;;
  image*) ${image === '' ? 'echo "Error: No such image: wiki:1" >&2; exit 1' : `echo '${image}'`};;
esac`;
  for (const name of ['docker', 'podman']) put(join(folder, name), script, 0o755);
  const state = `ActiveState=${isActive ? 'active' : 'inactive'}`;
  const start = `ExecStart=${folder}/${(scene.command ?? 'docker compose up -d').replaceAll('~', folder)}`;
  const lines = [
    start,
    state,
    `WorkingDirectory=${folder}`,
    `Environment=CALLS=${calls}`,
    ...(scene.lines ?? []).map((line) => line.replaceAll('~', folder)),
  ];
  const context = contextOf([], { services: [{ ...serviceOf(...lines), isActive }], ...more });
  const show: typeof showUnits = async ([unit]) => [
    parseProperties(
      unit === 'docker.service'
        ? `LoadState=loaded\nActiveState=${scene.isDockerStopped ? 'inactive' : 'active'}`
        : (scene.stateLater ?? state),
    ),
  ];
  return {
    folder,
    containers: async () => containersCheck(show).run(context),
    images: async () => imagesCheck(show).run(context),
    calls: () => readFileSync(calls, 'utf8'),
  };
}

describe('the containers of a unit', () => {
  it('have no finding on a sound pair', async () => {
    const stopped = host({ web: { restart: 'always' }, containers: [{ service: 'web', state: 'exited' }] });
    for (const one of [stopped, host({ isActive: true, containers: [{ service: 'web' }] })])
      expect(await one.containers()).toMatchObject({ checked: [{ what: 'containers' }], findings: [] });
  });

  it('name a second copy on the passive host, unless the unit has begun to start', async () => {
    const containers = [{ service: 'web' }];
    expect(said(await host({ containers }).containers())).toMatch(/second copy. Run: docker stop wiki-web-1$/);
    expect(said(await host({ containers, stateLater: 'ActiveState=activating' }).containers())).toBe('');
  });

  it.each([
    [{ service: 'web', state: 'exited', exitCode: 137 }, 'wiki-web-1 has exited with 137'],
    [{ service: 'web', health: 'unhealthy' }, 'wiki-web-1 is unhealthy'],
    [{ service: 'web', state: 'paused' }, 'has the state "paused"'],
    [{ service: 'web', isOneOff: true }, 'web has no container'],
  ])('name %j on the active host', async (container, text) => {
    const one = host({ web: { ports: [{}] }, isActive: true, containers: [container] });
    expect(said(await one.containers())).toMatch(text);
  });

  it('are read with the options, folder and variables of the unit', async () => {
    const one = host({ command: 'docker compose -f shop.yaml --profile a up -d', lines: ['Environment=TAG=7'] });
    await one.containers();
    expect(one.calls()).toMatch(`${one.folder} 7 compose -f shop.yaml --profile a config --format json\n`);
  });

  it.runIf(process.getuid!() === 0)('are read as the user of the unit, and never as root', async () => {
    const one = host({ lines: ['User=nobody'] });
    await Promise.all([one.containers(), one.images()]);
    expect(new Set(one.calls().match(/^\d+/gm))).toEqual(new Set(['65534']));
  });

  it('do not start a stopped Docker through its socket', async () => {
    const one = host({ isDockerStopped: true });
    expect(said(await one.containers()) + said(await one.images())).toMatch(/^note: Docker is stopped[^\n]*$/);
    expect(one.calls()).toMatch(/^.* config --format json\n$/);
  });

  it('keep the error of Compose out of the public text', async () => {
    const { findings } = await host({ isBroken: true }).containers();
    expect(findings).toMatchObject([
      { text: expect.stringMatching(/read$/), output: 'no configuration file provided' },
    ]);
  });

  it('are known from the peer while the project is on a volume', async () => {
    const active = host({ web: { pull_policy: 'never' }, isActive: true });
    const scene = { isBroken: true, image: '', containers: [{ service: 'web' }] };
    const passive = (fromPeer: string | undefined) => host(scene, { fromPeer, isOnClusterMount: () => true });
    expect(said(await passive((await active.containers()).forPeer).containers())).toMatch(/^warning: .*second copy.*$/);
    expect(said(await passive((await active.images()).forPeer).images())).toMatch(/^blocker: .*wiki:1 is missing/);
  });
});

describe('a unit with an input that another user can change', () => {
  /** The host's own docker and podman have the container `wiki-web-1`. */
  function installEngine(): void {
    const { folder } = host({ containers: [{ service: 'web' }] });
    for (const name of ['docker', 'podman'])
      put(join(folder, 'bin', name), `#!/bin/sh\nCALLS=/dev/null exec ${folder}/docker "$@"`, 0o755);
    const { PATH } = programEnvironment;
    programEnvironment['PATH'] = `${folder}/bin:${PATH}`;
    onTestFinished(() => void Object.assign(programEnvironment, { PATH }));
  }

  it.each<[string, Scene, Record<string, string>?]>([
    ['docker', {}],
    ['.', {}],
    ['.env', {}],
    ['compose.override.yaml', {}],
    ['sub/shop.yaml', { command: 'docker compose -f sub/shop.yaml up' }],
    ['sub/.env', { command: 'docker compose --file=sub/shop.yaml up' }],
    ['sub/variables', { command: 'docker compose --env-file sub/variables up' }],
    ['sub/deep.yaml', {}, { 'compose.yaml': 'include: [sub/a.yaml]', 'sub/a.yaml': 'include:\n - deep.yaml' }],
    ['sub/variables', { lines: ['EnvironmentFiles=~/sub/variables (ignore_errors=no)'] }],
    ['sub/a.env', { lines: ['EnvironmentFiles=~/sub/*.env (ignore_errors=yes)'] }],
    ['sub/a.conf', { lines: ['DropInPaths=~/sub/a.conf'] }],
    ['sub/a.so', { lines: ['Environment=LD_PRELOAD=~/sub/a.so'] }],
    ['sub/git', { lines: ['Environment=PATH=~/sub:/usr/bin:/bin'] }],
    ['sub/.docker/cli-plugins/docker-compose', { lines: ['Environment=HOME=~/sub'] }],
    ['sub/config.json', { lines: ['Environment=DOCKER_CONFIG=~/sub'] }],
    ['sub/cli-plugins/docker-compose', { command: 'docker --config ~/sub compose up' }],
    ['sub/crun', { command: 'podman --runtime=~/sub/crun run --name shop shop:1' }],
    ['sub/sh', {}, { docker: '#!~/sub/sh\n' }],
    ['sub/real', {}, { docker: '#!/bin/sh\necho >>$CALLS; "$(dirname "$0")/sub/real"' }],
  ])('has no program run for it: %s, %j', async (name, scene, files = {}) => {
    installEngine();
    const one = host(scene);
    const path = join(one.folder, name);
    for (const [file, text] of Object.entries(files)) put(join(one.folder, file), text.replace('~', one.folder), 0o755);
    chmodSync(/^(\.|docker)$/.test(name) ? path : put(path, ''), 0o777);
    expect(said(await one.containers()) + said(await one.images())).toContain(`other users can change ${path}.`);
    expect(one.calls()).toBe('');
  });

  it("still has its containers found, by the host's own program", async () => {
    installEngine();
    const one = host({ command: 'docker run --name wiki-web-1 wiki:1' });
    chmodSync(one.folder, 0o777);
    expect(said(await one.containers())).toMatch(/second copy. Run: docker stop wiki-web-1$/);
    expect(one.calls()).toBe('');
  });
});

describe('the images of a unit', () => {
  it.each([
    [{ web: { pull_policy: 'never' } }, 'blocker'],
    [{}, 'warning'],
    [{ command: 'podman run --name shop --replace --rm --network host -d localhost/shop:1 sh /serve' }, 'blocker'],
  ])('are named if they are missing: %j', async (scene, level) => {
    expect((await host({ ...scene, image: '' }).images()).findings).toMatchObject([{ resource: 'shop', level }]);
  });

  it.each([
    ['sha256:aaaa 5000 2026-01-01 [sha256:1]', /^$/],
    // Docker's other image store reports another ID and size.
    ['sha256:bbbb 2000 2026-01-01 [sha256:1]', /^$/],
    ['sha256:bbbb 5002 2026-01-02 [sha256:1]', /^note: The image wiki:1 differs between the hosts \(aaaa and bbbb\)/],
    ['sha256:bbbb 9000 2026-01-01 [sha256:1 sha256:2]', /^warning: .* another version would run/],
  ])("are compared with the peer's: %s", async (image, expected) => {
    const { forPeer } = await host({}).images();
    expect(said(await host({ image }, { fromPeer: forPeer }).images())).toMatch(expected);
  });

  it('are told from the values of options, and from the command', () => {
    const args = '--name=shop -it -p 80:80 --init -eA=1 --restart always -v a:/b shop:1 --name other'.split(' ');
    expect(projectOfRun(args)).toMatchObject({ name: 'shop', services: [{ image: 'shop:1', policy: 'always' }] });
    expect(projectOfRun(['--rootfs', '/srv/root', 'sh'])).toBeUndefined();
  });
});
