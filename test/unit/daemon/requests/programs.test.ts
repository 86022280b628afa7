/** The activity of a unit is that of the processes that serve its clients. */
import { expect, it, vi } from 'vitest';
import { runtimeName } from '../../../../src/admin/procedures/compose/containers.ts';
import { servicePrograms } from '../../../../src/daemon/requests/programs.ts';

const files = vi.hoisted(() => new Map<string, string>());
vi.mock('node:fs/promises', () => ({ readFile: async (path: string) => files.get(path) ?? '' }));

const [web, db] = ['a'.repeat(64), 'b'.repeat(64)];
files.set(`/run/${runtimeName('wiki')}/containers`, `${web}\n${db}`);
for (const [at, group] of ['/unit', `/system.slice/docker-${web}.scope`, `/docker/${db}`].entries()) {
  files.set(`/sys/fs/cgroup${group}/cgroup.threads`, `${at}`);
  files.set(`/sys/fs/cgroup${group}/cpu.stat`, `usage_usec ${10 ** at}000`);
  files.set(`/proc/${at}/status`, `State:\t${'SRD'[at]}`);
}

const own = { states: 'S', cpuMs: 1 };
const unknown = { states: '', cpuMs: 0 };

it.each<[string, Record<string, string> | undefined, object, boolean]>([
  ['a generated unit', { RuntimeDirectory: runtimeName('wiki') }, { states: 'RD', cpuMs: 110 }, false],
  ['a unit that only has such a name', { ExecStart: '{ path=/usr/bin/docker-registry ; argv[]=' }, own, true],
  ["a unit that runs Docker's client", { ExecStart: '{ path=/usr/bin/docker ; argv[]=' }, unknown, true],
  ['a unit that systemd does not describe', undefined, unknown, false],
])('samples and signals %s', async (_name, properties, sample, isSignalled) => {
  const verbs: string[] = [];
  const runHook = ({ args: [verb = '', option = ''] }: { args: string[] }, done: (outcome: object) => void) => {
    verbs.push(verb);
    const said = { ControlGroup: '/unit', ...properties }[option.split('=')[1]!];
    done({ kind: properties ? 'succeeded' : 'failed', said });
  };
  const programs = servicePrograms({ runHook } as never, '/nowhere');
  expect(await programs.sample('compose-wiki.service', 8)).toEqual(sample);
  programs.signal('compose-wiki.service', 'KILL');
  await new Promise((resolve) => setImmediate(resolve));
  expect(verbs.includes('kill')).toBe(isSignalled);
});
