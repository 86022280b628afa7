import { beforeEach, expect, it, vi } from 'vitest';
import { dataChoices } from '../../../../../src/admin/procedures/init/data-choices.ts';
import type { UnitFacts } from '../../../../../src/admin/procedures/init/host.ts';
import { volumeSteps } from '../../../../../src/admin/procedures/volume/host-steps.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

const world = vi.hoisted(() => ({ answers: {} as Record<string, string>, calls: [] as string[], state: 'active' }));

vi.mock('../../../../../src/readiness/containers/compose-file.ts', async (original) => {
  const docker = async ([verb = '']: string[]) => ({ kind: 'exited', exitCode: 0, output: world.answers[verb] ?? '' });
  return { ...(await original<object>()), docker, composeOf: () => docker };
});
vi.mock('../../../../../src/readiness/unit-properties.ts', async (original) => ({
  ...(await original<object>()),
  showUnits: async () => [new Map(Object.entries({ LoadState: ['loaded'], ActiveState: [world.state] }))],
}));
vi.mock('../../../../../src/readiness/sandbox/sandbox.ts', () => ({
  mountsFor: () => ({ shown: [{ path: '/', type: 'ext4', isWritable: true }], hidden: [] }),
}));
vi.mock('../../../../../src/admin/procedures/init/systemd.ts', () => ({
  runProgram: async (argv: string[]) => ({ ok: true, value: world.calls.push(argv.join(' ')) }),
}));
vi.mock('../../../../../src/admin/procedures/volume/folder.ts', () => ({
  setAside: async () => ({ ok: true, value: world.calls.push('setAside') }),
}));

beforeEach(() => void Object.assign(world, { answers: { info: '/absent/docker\n' }, calls: [], state: 'active' }));

const directoriesIn = (folder: string) => ({ haDir: folder, stateDir: folder, runDir: folder, logDir: folder });
const bind = (source: string, more = {}): object => ({ type: 'bind', source, ...more });
const named = (source: string): object => ({ type: 'volume', source });

async function planned(mounts: readonly object[], volumes = {}, clusterMounts: string[] = []): Promise<string[]> {
  world.answers['config'] = JSON.stringify({ name: 'wiki', services: { web: { volumes: mounts } }, volumes });
  const unit = { id: 'compose-wiki.service', project: { name: 'wiki', file: '/absent/compose.yaml' } };
  const directories = directoriesIn(temporaryDirectory());
  const choices = await dataChoices(async () => success(''), [unit as UnitFacts], directories, clusterMounts);
  return choices.map((text) => /"pairbeat add volume (\S+) --device/.exec(text)?.[1] ?? text);
}

it('names in a plan the bind mounts and named volumes of a project that has never run', async () => {
  expect(await planned([bind('/absent/pages'), named('db')], { db: { name: 'wiki_db' } })).toEqual([
    '/absent/pages',
    '/absent/docker/volumes/wiki_db/_data',
  ]);
});

it('names no mount that is read-only, holds settings or logs, or follows the service', async () => {
  const mounts = [bind('/absent/pages', { read_only: true }), bind('/etc/passwd'), bind('/absent/logs')];
  const nfs = { name: 'wiki_nfs', driver_opts: { type: 'nfs', o: 'addr=192.0.2.1', device: ':/pages' } };
  expect(await planned([...mounts, bind('/absent/db/a'), named('nfs')], { nfs }, ['/absent/db'])).toEqual([]);
});

it("names the folder that a volume binds, and not Docker's mount of it", async () => {
  const container = { Id: 'a', Name: 'web', State: {}, Config: {}, HostConfig: {} };
  const Mounts = [{ Source: '/absent/docker/volumes/wiki_db/_data', RW: true }];
  Object.assign(world.answers, { ps: 'a', container: JSON.stringify([{ ...container, Mounts }]) });
  const db = { name: 'wiki_db', driver_opts: { type: 'none', o: 'bind', device: '/absent/db' } };
  expect(await planned([named('db')], { db })).toEqual(['/absent/db']);
});

it.each([
  ['/absent/docker/volumes/wiki_db/_data', 'active', ['docker volume create -- wiki_db', 'setAside']],
  ['/absent/docker/volumes/wiki_db/_data', 'inactive', ['setAside']],
  ['/absent/podman/volumes/wiki_db/_data', 'active', ['setAside']],
])('prepares the mount point %s while Docker is %s with %j', async (directory, state, calls) => {
  world.state = state;
  await volumeSteps.on({ node: 'node2', ...directoriesIn('/absent') }).setAside({ directory, kept: '/absent/kept' });
  expect(world.calls).toEqual(calls);
});
