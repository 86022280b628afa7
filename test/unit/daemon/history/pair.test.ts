/** The event history on a virtual pair, in both modes. */
import { HistoryExchange } from '../../../../src/daemon/history/exchange.ts';
import '../../../compatibility/differential/virtual/mocks.ts';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../src/cli/pairbeat/session.ts';
import { readHistory } from '../../../../src/io/journal/history-files.ts';
import { openJournal } from '../../../../src/io/journal/read.ts';
import type { NodeName } from '../../../compatibility/differential/story.ts';
import { crm } from '../../../compatibility/differential/virtual/commands.ts';
import { nodeNames, type VirtualPair, withVirtualPair } from '../../../compatibility/differential/virtual/pair.ts';
import { run } from '../../cli/run-command.ts';

const names = Array.from({ length: 10 }, (_, index) => `r${index}`);
const timing = 'keepalive 500ms\ndeadtime 3000ms\ninitdead 6000ms';
const modes = {
  crm: { timing: `crm respawn\n${timing}`, haresources: '', autoFailback: 'legacy' },
  haresources: {
    timing,
    haresources: names.map((name) => `node1 OCF::Recorder::${name}\n`).join(''),
    pairbeatConf: 'monitor_interval 1\n',
  },
};
const configuration = [
  'property stonith-enabled=false',
  ...names.map((name) => `primitive ${name} ocf:test:Recorder op monitor interval=1s`),
  'commit\n',
].join('\n');

/** Runs `use` on a pair with ten resources that are monitored every second. */
function withPair(mode: keyof typeof modes, use: (pair: VirtualPair) => Promise<void>): Promise<void> {
  return withVirtualPair(modes[mode], async (pair) => {
    for (const machine of Object.values(pair.machines))
      machine.journalDirectory = join(machine.ocfRoot, `journal-${machine.name}`);
    await pair.start(...nodeNames);
    await pair.pass(8000);
    if (mode === 'crm') expect((await crm(pair, 'node1', ['-F', 'configure'], configuration)).code).toBe(0);
    await pair.pass(10_000);
    expect(pair.machines.node1.running.size + pair.machines.node2.running.size).toBe(names.length);
    await use(pair);
  });
}

const historyOf = (pair: VirtualPair, node: NodeName) => pair.services.get(node)!.history!;

async function timelineOn(pair: VirtualPair, node: NodeName): Promise<string> {
  historyOf(pair, node).flushSync();
  const argv = ['timeline', '--since', '30d', '--journal', pair.machines[node].journalDirectory!];
  const services = { version: '0', readHistory, openJournal } as unknown as PairbeatServices;
  return (await run((terminal) => runPairbeat(argv, terminal, services))).out;
}

describe.each(['crm', 'haresources'] as const)('in %s mode', (mode) => {
  it(
    'stores and sends nothing while monitors succeed, and both nodes show the same',
    () =>
      withPair(mode, async (pair) => {
        const before = await timelineOn(pair, 'node1');
        const received = vi.spyOn(HistoryExchange.prototype, 'receive');
        await pair.pass(20_000);
        expect(received).not.toHaveBeenCalled();
        received.mockRestore();
        expect(await timelineOn(pair, 'node1')).toBe(before);
        expect((await timelineOn(pair, 'node2')).split('\n').sort()).toEqual(before.split('\n').sort());
      }),
    60_000,
  );

  it(
    'shows what the peer did before it died, and gives it the failover when it returns',
    () =>
      withPair(mode, async (pair) => {
        pair.cutPower('node1');
        await pair.pass(10_000);
        const failover = /node2 {2}Failover after the silence of node1: .* started here after .*\(detect \d+/;
        const shown = await timelineOn(pair, 'node2');
        expect(shown).toMatch(/node1 {2}Starting \S*r\d here/);
        expect(shown).toMatch(failover);
        expect(shown).not.toMatch(/crash|invariant|inconsistent/i);
        await pair.start('node1');
        await pair.pass(10_000);
        expect(await timelineOn(pair, 'node1')).toMatch(failover);
      }),
    60_000,
  );
});

it(
  'reports a commit that was lost in a split on both nodes, also after a reboot, until it is acknowledged',
  () =>
    withPair('crm', async (pair) => {
      const alarmsOn = (node: NodeName) =>
        historyOf(pair, node)
          .lostCommits.alarms()
          .map(({ problem }) => problem.code);
      for (const device of ['eth0', 'eth1']) pair.cutDevices.add(device);
      await pair.pass(10_000);
      for (const node of nodeNames)
        expect((await crm(pair, node, ['-F', 'configure', 'property', `cluster-name=${node}`])).code).toBe(0);
      pair.cutDevices.clear();
      await pair.pass(20_000);
      for (const node of nodeNames) {
        expect(await timelineOn(pair, node)).toMatch(/is now active and replaces version/);
        expect(alarmsOn(node)).toEqual(['commit-lost']);
      }
      historyOf(pair, 'node1').lostCommits.acknowledge();
      await pair.pass(100);
      for (const node of nodeNames) pair.cutPower(node);
      await pair.start(...nodeNames);
      await pair.pass(10_000);
      expect(nodeNames.map(alarmsOn)).toEqual([[], ['commit-lost']]);
    }),
  60_000,
);
