/** Tests the PostgreSQL agent with an instance manager that is dead or hung. */
import { expect, it } from 'vitest';
import { type AgentContext, ocf, type ResidentTools } from '../../../resource-agents/context.ts';
import { PostgreSQL } from '../../../resource-agents/PostgreSQL.ts';
import { marker } from '../../../resource-agents/postgresql/markers.ts';
import { agentNamed, listAgents } from '../../../src/io/agent-kit/callable-agents.ts';
import { installedFallbackFor, parameterFaults } from '../../../src/io/agents/parameter-check.ts';
import { fakeMachine } from './fake-machine.ts';
import { fakeContext, fakeNetwork } from './fake-network.ts';

/** The first manager never answers, and the processes of the server end only on SIGKILL. */
async function hungPrimary(more: Partial<AgentContext> = {}) {
  const fake = fakeMachine();
  const hung = await fake.tools.launch({ file: 'manager', args: [] }, () => undefined);
  const server = {
    signals: [] as string[],
    isKillable: true,
    processes: [
      { pid: 10, parent: 1, directory: '/data' },
      { pid: 11, parent: 10, directory: '/data' },
      { pid: 20, parent: 1, directory: '/other' },
    ],
  };
  const resident: ResidentTools = {
    ...fake.tools.resident('postgresql'),
    ask: async () => (hung.ok && fake.programs.has(hung.value) ? '' : '{"exitCode":8,"log":[]}'),
    processes: () => server.processes,
    signal(pid, name) {
      if (name !== 'SIGCONT') server.signals.push(`${name} ${pid}`);
      if (name === 'SIGKILL' && server.isKillable)
        server.processes = server.processes.filter((each) => each.pid !== pid);
    },
  };
  const machine = { ...fake.tools, resident: () => resident };
  marker(machine, 'manager').write(hung.ok ? hung.value : '');
  marker(machine, 'pgdata').write('/data');
  marker(machine, 'promoted').write('1');
  let nowUs = 0;
  let shared: object | undefined;
  const { context } = fakeContext(
    fakeNetwork([], []),
    {},
    {
      machine,
      nowUs: () => nowUs,
      async sleep(milliseconds) {
        nowUs += milliseconds * 1000;
      },
      memory<Value extends object>(_name: string, create: () => Value): Value {
        shared ??= create();
        return shared as Value;
      },
      ...more,
    },
  );
  return { fake, server, context };
}

it('replaces a hung manager without touching the server', async () => {
  const { fake, server, context } = await hungPrimary();
  expect(await PostgreSQL.monitor(context)).toEqual({ exitCode: ocf.promoted });
  expect([fake.programs.size, server.signals]).toEqual([1, []]);
});

it.each([
  ['stop', PostgreSQL.stop],
  ['demote', PostgreSQL.extraActions!['demote']!],
])('ends a hung server within the timeout of a %s, and no other server', async (_name, action) => {
  const { fake, server, context } = await hungPrimary({ timeoutMs: 20_000 });
  expect(await action(context)).toEqual({ exitCode: ocf.success });
  expect(server.signals).toEqual(['SIGINT 10', 'SIGQUIT 10', 'SIGQUIT 11', 'SIGKILL 10', 'SIGKILL 11']);
  expect([fake.programs.size, marker(context.machine, 'promoted').read()]).toEqual([0, undefined]);
  expect(fake.commands).toEqual(['attrd_updater -n master-r -v -INFINITY']);
  expect(context.nowUs()).toBeLessThan(20_000_000);
});

it('sends no SIGINT to an orphaned backend, which would acknowledge its waiting commit', async () => {
  const { server, context } = await hungPrimary();
  server.processes = [{ pid: 11, parent: 1, directory: '/data' }];
  await PostgreSQL.stop(context);
  expect(server.signals).toEqual(['SIGQUIT 11', 'SIGKILL 11']);
});

it('does not wait for the manager in an urgent stop, and a pending monitor starts no new one', async () => {
  const { fake, context } = await hungPrimary({ urgent: true });
  const [, stopped] = await Promise.all([PostgreSQL.monitor(context), PostgreSQL.stop(context)]);
  expect([stopped.exitCode, fake.programs.size]).toEqual([ocf.success, 0]);
  expect(context.nowUs()).toBeLessThan(2_000_000);
});

it('fails a stop that leaves a process behind', async () => {
  const { server, context } = await hungPrimary();
  server.isKillable = false;
  expect((await PostgreSQL.stop(context)).exitCode).toBe(ocf.generic);
});

it.each<Record<string, string>>([
  { pgdata: 'main' },
  { hosts: '10.0.0.1 10.0.0.2' },
  { max_retained_wal: '1kB' },
  { replica_timeout: '0' },
  { passfile: '/p', replication_password: 'x' },
])('refuses %o', (parameters) => {
  const valid = PostgreSQL.validate(parameters);
  expect(valid.ok ? '' : PostgreSQL.explain(valid.problem)).toContain(Object.keys(parameters)[0]);
});

it('can be called by commands such as crm_resource --validate', () => {
  const search = { ocfRoot: '/nonexistent', builtInProgram: 'agent-face.js' };
  expect(listAgents(search)).toContainEqual(agentNamed('pairbeat', 'PostgreSQL', search));
});

it('says that it needs crm mode when haresources names it', () => {
  const reason = expect.stringContaining('only in crm mode');
  const script = { kind: 'script', type: 'PostgreSQL', written: 'PostgreSQL', args: [] } as const;
  expect(installedFallbackFor(script, '/nonexistent')).toMatchObject({ refusal: reason });
  expect(parameterFaults('/nonexistent', 'PostgreSQL', 'main')).toEqual([{ kind: 'invalid', reason }]);
});
