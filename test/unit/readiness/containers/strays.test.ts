import { chmodSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { setMarker } from '../../../../src/io/agents/start-markers.ts';
import { type EngineHost, holdDockerStrays, stopStrays } from '../../../../src/readiness/containers/strays.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { propertiesOf, put } from '../units/fixture.ts';

/** Each host has all these containers, and the cluster manages one unit. `~` stands for the host's folder. */
function hostWith(lines: readonly string[], dockerState = 'active', policy = 'always') {
  const root = temporaryDirectory();
  const inProject = (project: string, service: string, file: string, needs = '') => ({
    'com.docker.compose.project': project,
    'com.docker.compose.service': service,
    'com.docker.compose.project.config_files': join(root, file),
    'com.docker.compose.depends_on': needs,
  });
  const containers = Object.entries({
    web: inProject('wiki', 'web', 'wiki/compose.yaml', 'db:service_started:false'),
    db: inProject('wiki', 'db', 'earlier/wiki/compose.yaml'),
    mail: inProject('wiki', 'mail', 'wiki/compose.yaml'),
    exporter: inProject('wiki', 'exporter', 'wiki/monitoring.yaml'),
    staging: inProject('staging', 'web', 'wiki/compose.yaml'),
    prod: inProject('prod', 'web', 'wiki/deploy/prod.yaml'),
    named: inProject('blog', 'web', 'site/compose.yaml'),
    shop: {},
    shop2: {},
    happy_turing: {},
  }).map(([name, Labels]) => ({
    Id: name,
    Name: `/${name}`,
    State: { Status: 'running' },
    Config: { Image: name === 'shop2' ? 'other:1' : 'shop:1', Labels },
    HostConfig: { RestartPolicy: { Name: policy } },
  }));
  put(join(root, 'wiki/compose.yaml'), 'services:\n  web: {}\n  db: {}\n  mail: {}\n');
  put(join(root, 'site/compose.yaml'), 'name: blog\nservices:\n  web: {}\n');
  put(
    join(root, 'wiki/start'),
    '#!/bin/sh\ncd "$(dirname "$0")"\n# docker start shop\nexec docker compose up -d\n',
    0o755,
  );
  put(join(root, 'wiki/open'), '#!/bin/sh\ndocker start shop\n', 0o777);
  const daemon = `ExecStart=/usr/sbin/dockerd --config-file ${put(join(root, 'daemon.json'), `{"data-root":"${root}"}`)}`;
  const events = { onStop: (): void => {}, calls: [] as string[] };
  const host: EngineHost = {
    runDir: root,
    units: () => new Map([['shop.service', ['shop.service']]]),
    show: async (units) =>
      units.map((unit) =>
        unit === 'docker.service'
          ? propertiesOf(daemon, `ActiveState=${dockerState}`)
          : propertiesOf(...lines.map((line) => line.replaceAll('~', root))),
      ),
    engine: (program) => async (args) => {
      events.calls.push(`${program} ${args.join(' ')}`);
      if (args[0] === 'stop') events.onStop();
      const output = args[0] === 'ps' ? containers.map(({ Id }) => Id).join('\n') : JSON.stringify(containers);
      return { kind: 'exited', exitCode: 0, output, errorOutput: '' };
    },
  };
  /** Returns the containers that Docker would not start. */
  async function held(): Promise<string[]> {
    const fileOf = (id: string, name = 'config.v2.json'): string => join(root, 'containers', id, name);
    for (const { Id, HostConfig, ...config } of containers) {
      put(fileOf(Id), JSON.stringify({ ...config, HasBeenStartedBefore: true }));
      put(fileOf(Id, 'hostconfig.json'), JSON.stringify(HostConfig));
    }
    put(fileOf('damaged'), '{');
    const space = () => containers.map(({ Id }) => statSync(fileOf(Id))).map(({ ino, size }) => [ino, size]);
    const before = space();
    await holdDockerStrays(host);
    expect(space(), 'A full disk has no room for a new or longer file').toEqual(before);
    return containers
      .map(({ Id }) => Id)
      .filter((id) => !JSON.parse(readFileSync(fileOf(id), 'utf8')).HasBeenStartedBefore);
  }
  return { host, root, events, held };
}

const start = (command: string): string => `ExecStart=${command}`;
const inWiki = 'WorkingDirectory=~/wiki';
const wiki = ['db', 'mail', 'web'];

describe('on a host where the cluster does not run the unit', () => {
  it.each([
    [[inWiki, start('/usr/bin/docker compose up -d')], wiki],
    [[start('/usr/bin/docker-compose -f ~/wiki/compose.yaml up --pull always -t 5')], wiki],
    [[start('/usr/bin/env docker compose --project-directory=~/wiki start')], wiki],
    [
      [inWiki, start('/usr/bin/docker compose up -d web')],
      ['db', 'web'],
    ],
    [[inWiki, start('/usr/bin/docker compose -p staging up')], ['staging']],
    [[inWiki, 'Environment=COMPOSE_PROJECT_NAME=staging', start('/usr/bin/docker compose up')], ['staging']],
    [['WorkingDirectory=~/site', start('/usr/bin/docker compose up')], ['named']],
    [[inWiki, 'ExecStartPre=/usr/bin/docker compose up -d', start('/usr/bin/docker compose logs -f')], wiki],
    [[start("/bin/sh -c 'cd ~/wiki && docker compose up -d'")], wiki],
    [[start('~/wiki/start')], wiki],
    [[start('/usr/bin/docker run -d --restart always --name shop shop:1')], ['shop']],
    [
      [start('/usr/bin/docker start -a shop'), start('/usr/bin/docker container start shop2')],
      ['shop', 'shop2'],
    ],
    [[start('/usr/bin/docker run -d --restart=always shop:1')], ['happy_turing']],
    [[start('/usr/bin/docker run --rm shop:1')], []],
    [[start('/usr/bin/docker exec shop run --name shop2 shop:1')], []],
    [[start('/usr/bin/docker -H tcp://builder start shop')], []],
    [['Environment=DOCKER_HOST=unix:///run/user/1000/docker.sock', start('/usr/bin/docker start shop')], []],
    [['Type=oneshot', start("/bin/sh -c 'docker stop shop; backup; docker start shop'")], []],
    [['ExecStartPre=/usr/bin/docker start shop', start('/usr/sbin/nginx')], []],
    [[start('~/wiki/open')], ['shop']],
  ])('%j has exactly %j stopped, and kept from starting at a boot', async (lines, names) => {
    const { host, held } = hostWith(lines);
    expect([...new Set(await stopStrays(host))].sort()).toEqual(names);
    expect((await held()).sort()).toEqual(names);
  });

  it('a container that Docker never starts needs no write, which could fail and keep Docker down', async () => {
    expect(await hostWith([start('/usr/bin/docker start shop')], 'active', 'no').held()).toEqual([]);
  });

  it('a project on a volume is known without its files', async () => {
    const { root, held } = hostWith(['WorkingDirectory=~/site', start('/usr/bin/docker compose up')]);
    rmSync(join(root, 'site'), { recursive: true });
    expect(await held()).toEqual(['named']);
  });

  it.each([
    ['docker', [], ['docker update --restart=unless-stopped shop', 'docker stop shop']],
    ['podman', [], ['podman update --restart=on-failure shop', 'podman stop shop']],
    ['podman', ['User=shop'], []],
  ])('%s %j changes only the containers of that engine', async (program, lines, changes) => {
    const { host, events } = hostWith([...lines, start(`/usr/bin/${program} start shop`)]);
    await stopStrays(host);
    expect(events.calls.filter((call) => !/ (ps|inspect) /.test(call))).toEqual(changes);
  });

  it('a stopped Docker is not asked, and one that is still stopping permits no result', async () => {
    const lines = [start('/usr/bin/docker start shop')];
    const { host, events } = hostWith(lines, 'inactive');
    expect([await stopStrays(host), events.calls]).toEqual([[], []]);
    await expect(stopStrays(hostWith(lines, 'deactivating').host)).rejects.toThrow('deactivating');
  });

  it('a missing engine has no containers, but a silent one permits no result', async () => {
    const { host } = hostWith([start('/usr/bin/podman start shop')]);
    expect(await stopStrays({ ...host, engine: () => async () => ({ kind: 'failed', reason: 'ENOENT' }) })).toEqual([]);
    await expect(stopStrays({ ...host, engine: () => async () => ({ kind: 'timeout' }) })).rejects.toThrow('answer');
  });

  it('a container starts again if a takeover has begun during its stop', async () => {
    const { host, root, events } = hostWith([start('/usr/bin/docker start shop')]);
    events.onStop = () => setMarker(root, 'shop.service', true);
    expect([await stopStrays(host), events.calls.at(-1)]).toEqual([[], 'docker start shop']);
  });
});

it.each([
  ['has its marker, as in maintenance', [], true],
  ['is active', ['ActiveState=active'], false],
])('leaves the containers alone while the unit %s', async (_, lines, hasMarker) => {
  const { host, root, events, held } = hostWith([...lines, start('/usr/bin/docker start shop')]);
  setMarker(root, 'shop.service', hasMarker);
  expect([await stopStrays(host), await held(), events.calls]).toEqual([[], [], []]);
});

describe('a user who can change the settings of a unit', () => {
  const compose = ['WorkingDirectory=~/wiki', 'ExecStart=/usr/bin/docker compose up'];

  it("cannot have a foreign project stopped by taking its name, and still has the unit's own stopped", async () => {
    const { host, root } = hostWith(compose);
    chmodSync(join(root, 'wiki/compose.yaml'), 0o666);
    expect(await stopStrays(host)).toEqual(['mail', 'web']);
    put(join(root, 'wiki/compose.yaml'), 'name: blog\nservices:\n  web: {}\n', 0o666);
    expect(await stopStrays(host)).not.toContain('named');
  });

  it('cannot have a foreign project stopped by a link to its file', async () => {
    const { host, root } = hostWith(compose);
    chmodSync(join(root, 'wiki'), 0o777);
    rmSync(join(root, 'wiki/compose.yaml'));
    symlinkSync(join(root, 'site/compose.yaml'), join(root, 'wiki/compose.yaml'));
    expect(await stopStrays(host)).not.toContain('named');
  });

  const [run, up] = ['run -d --restart always', 'compose up'];
  it.each([
    [up, 'TAG=1', wiki],
    [up, 'COMPOSE_PROJECT_NAME=staging', ['staging']],
    ['compose -p $NAME up', 'NAME=staging', ['staging']],
    [up, 'COMPOSE_PROJECT_NAME=prod\nCOMPOSE_FILE=deploy/prod.yaml', ['prod']],
    ['compose up $SERVICES', 'SERVICES=mail', ['mail']],
    [up, 'DOCKER_HOST=tcp://builder', []],
    [up, 'COMPOSE_PROJECT_NAME=blog', []],
    [up, 'COMPOSE_FILE=../site/compose.yaml', ['named']],
    [up, 'COMPOSE_PROJECT_NAME=blog\nCOMPOSE_FILE=compose.yaml:../site/compose.yaml', ['named']],
    [`compose -f \${FILE} up`, 'FILE=../site/compose.yaml', ['named']],
    ['start $NAME', 'NAME=shop2', ['shop2']],
    ['start shop $NAME', 'NAME=shop2', ['shop', 'shop2']],
    [`${run} --name \${NAME} shop:1`, 'NAME=shop', ['shop']],
    [`${run} --name $NAME shop:\${TAG}`, 'NAME=shop\nTAG=2', ['shop']],
    [`${run} -p $PORT --name shop $IMAGE`, 'PORT=80\nIMAGE=shop:1', ['shop']],
    [`${run} shop:\${TAG}`, 'TAG=1', ['happy_turing']],
    [`${run} --name $NAME shop:1`, 'NAME=shop2', []],
    [`${run} --name $NAME $IMAGE`, 'NAME=shop2\nIMAGE=other:1', ['shop2']],
    [`${run} --link other $OPTIONS shop:1`, 'OPTIONS=--name shop2', []],
    ['$WORDS', 'WORDS=/dist/bin/compose-unit.js watch blog', []],
  ])('with "docker %s" and the variables %j has exactly %j stopped', async (words, variables, names) => {
    const files = 'EnvironmentFiles=~/env (ignore_errors=no)';
    const { host, root, held } = hostWith([inWiki, files, start(`/usr/bin/docker ${words}`)]);
    put(join(root, 'env'), variables, 0o666);
    expect([...new Set(await stopStrays(host))].sort()).toEqual(names);
    expect((await held()).sort()).toEqual(names);
  });

  it("does not keep root's own file from naming a container", async () => {
    const files = ['own', 'open'].map((name) => `EnvironmentFiles=~/${name} (ignore_errors=no)`);
    const { host, root } = hostWith([...files, start('/usr/bin/docker start $NAME')]);
    put(join(root, 'own'), 'NAME=shop');
    put(join(root, 'open'), 'TAG=1', 0o666);
    expect(await stopStrays(host)).toEqual(['shop']);
  });
});
