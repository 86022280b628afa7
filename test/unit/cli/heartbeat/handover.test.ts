import { afterEach, expect, it } from 'vitest';
import { runHandover } from '../../../../src/cli/heartbeat/handover.ts';
import { failure, success } from '../../../../src/core/base/result.ts';
import { type FakeAnswer, type FakeDaemon, startFakeDaemon } from '../fake-daemon.ts';
import { expectGolden, run, transcribe } from '../run-command.ts';

const daemons: FakeDaemon[] = [];
afterEach(async () => {
  for (const daemon of daemons.splice(0)) await daemon.end();
});

const withAnswer = async (answer: FakeAnswer): Promise<FakeDaemon> => {
  const daemon = await startFakeDaemon({ standby: answer, takeover: answer });
  daemons.push(daemon);
  return daemon;
};

async function transcriptOf(daemon: { readonly runDir: string }, lines: readonly string[]): Promise<string> {
  let text = '';
  for (const line of lines) {
    const [command, ...argv] = line.split(' ');
    const name = command === 'hb_takeover' ? 'hb_takeover' : 'hb_standby';
    const answer = await run((terminal) => runHandover(name, argv, terminal), {
      environment: { PAIRBEAT_RUN_DIR: daemon.runDir },
    });
    text += transcribe(line, answer, { [daemon.runDir]: '/run/heartbeat' });
  }
  return text;
}

it('requests the scope that each argument has in Heartbeat', async () => {
  const daemon = await withAnswer(success({ state: 'accepted' }));
  const lines = [
    'hb_standby',
    'hb_standby all',
    'hb_standby local',
    'hb_standby foreign',
    'hb_standby failback',
    'hb_takeover',
    'hb_takeover failback',
  ];
  expectGolden('handover-accepted', await transcriptOf(daemon, lines));
  const asked = (verb: string, scope: string) => ({ verb, args: { scope, wait: false } });
  expect(daemon.asked.filter(({ verb }) => verb !== 'status')).toMatchObject([
    asked('standby', 'all'),
    asked('standby', 'all'),
    asked('standby', 'local'),
    asked('standby', 'foreign'),
    asked('standby', 'foreign'),
    asked('takeover', 'all'),
    asked('takeover', 'local'),
  ]);
});

it('waits with --wait, and prints the duration that the daemon measured', async () => {
  const daemon = await withAnswer(success({ state: 'done', durationMs: 4.2 }));
  expectGolden('handover-wait', await transcriptOf(daemon, ['hb_standby --wait', 'hb_takeover --wait local']));
  expect(daemon.asked.find(({ verb }) => verb === 'standby')?.args).toEqual({ scope: 'all', wait: true });
});

it.each([
  ['peer-not-there', { peer: 'node2', scope: 'all' }],
  ['peer-not-ready', { peer: 'node2', scope: 'all' }],
  ['handover-in-progress', { peer: 'node2', scope: 'all' }],
  ['nothing-to-give', { peer: 'node2', scope: 'all' }],
  ['not-a-member', { peer: 'node2', scope: 'all' }],
])('explains the refusal %s', async (code, fields) => {
  const daemon = await withAnswer(failure(code, fields));
  expectGolden(`handover-${code}`, await transcriptOf(daemon, ['hb_standby', 'hb_takeover --wait']));
});

it('prints its usage and exits with 1 like Heartbeat, without a request', async () => {
  const daemon = await withAnswer(success({}));
  expectGolden(
    'handover-usage',
    await transcriptOf(daemon, [
      'hb_standby bogus',
      'hb_takeover a b',
      'hb_standby --help',
      'hb_takeover -h',
      'hb_standby --force',
    ]),
  );
  expect(daemon.asked).toEqual([]);
});

it('reports that no daemon is running', async () => {
  expectGolden(
    'handover-stopped',
    await transcriptOf({ runDir: '/nonexistent/heartbeat' }, ['hb_standby', 'hb_takeover']),
  );
});

it('explains the effect in crm mode, and waits until no resource runs here', async () => {
  const holdings = ['running', 'stopping', 'stopped'];
  const daemon = await startFakeDaemon({
    standby: success({ state: 'done', durationMs: 0 }),
    takeover: success({ state: 'done', durationMs: 0 }),
    status: async () =>
      success({
        node: 'node1',
        resourceManager: 'crm',
        groups: [{ key: 'web', holdings: { node1: holdings.length > 1 ? holdings.shift() : holdings[0] } }],
      }),
  });
  daemons.push(daemon);
  const text = await transcriptOf(daemon, ['hb_standby --wait', 'hb_takeover --wait']);
  expect(holdings).toEqual(['stopped']);
  expect(text).toMatch(/node1 runs nothing until "hb_takeover".*Done \[all\].*node1 may run resources again/s);
});
