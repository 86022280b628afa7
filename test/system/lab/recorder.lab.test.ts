/** Lab tests of the journals of real daemons, which must be enough to replay every decision. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { MergedTimeline } from '../../../src/core/journal/timeline/merged.ts';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import type { Pair } from '../../../src/demo/lab/pair.ts';
import { keepJournals } from './keep-journals.ts';
import { type LabTest, labTest } from './runner.ts';
import { openScene, type Scene } from './scene.ts';
import { oneOwner, splitPair } from './split.ts';

interface ReplayAnswer {
  readonly replay: {
    readonly events: number;
    readonly daemons: number;
    readonly decisions: number;
    readonly statesCompared: number;
    readonly gaps: readonly { readonly what: string }[];
    readonly divergence?: unknown;
  };
  readonly status: { readonly code: number };
}

export const recorderTests: readonly LabTest[] = [
  labTest(
    'kill -9, a pause, a reload, a handover and a crash: both journals are replayed to the same states',
    async (context) => {
      const { pair, node1, node2, probe } = await openScene(context);
      await eventually(
        'the journal of node2 is on its disk',
        () => replay(pair, node1, node2).catch(() => undefined),
        (answer) => (answer?.replay.events ?? 0) > 3,
      );
      pair.daemon(node2).kill('SIGKILL');
      await pair.daemon(node2).exited;
      await pair.start(node2);
      await pair.settled();
      expectEqual((await pair.run(node1, 'pairbeat', 'reload')).code, 0, 'exit code of a reload');
      expectEqual((await pair.run(node1, 'hb_standby')).code, 0, 'exit code of hb_standby');
      await probe.steady({ owner: 'node2' });
      await pair.settled();
      node1.pause(pair.daemon(node1).pid);
      await eventually(
        'node2 takes node1 for dead',
        () => pair.status(node2),
        (status) => status?.nodes.find(({ name }) => name === 'node1')?.status === 'dead',
      );
      node1.resume(pair.daemon(node1).pid);
      await pair.settled();
      node2.crash();
      await probe.steady({ owner: 'node1' });
      keepJournals(node1, node2);
      const [first, second] = [await replay(pair, node1, node1), await replay(pair, node1, node2)];
      context.note(
        `${first.replay.events} and ${second.replay.events} events, ${first.replay.decisions} and ${second.replay.decisions} decisions`,
      );
      for (const { replay: report, status } of [first, second]) {
        expectEqual([status.code, report.divergence], [0, undefined], `the replay (${JSON.stringify(report)}) is`);
        expectTrue(report.statesCompared > 1, 'whole states were compared', report);
        expectTrue(report.decisions > 1, 'there were decisions', report);
        expectEqual(
          report.gaps.filter(({ what }) => what !== 'ended'),
          [],
          'nothing is missing',
        );
      }
      expectEqual([first.replay.daemons, second.replay.daemons], [1, 2], 'lives of the daemons');
    },
  ),

  labTest(
    'a split brain that heals: the timeline of both journals shows what ran twice, and for how long',
    async (context) => {
      const scene = await openScene(context, splitPair);
      const { pair, node1, node2, observer } = scene;
      await node2.cut({ device: 'eth1' });
      // Wait for the daemons' status, because a journal records a start only when the agent has answered.
      for (const host of [node1, node2])
        await eventually(
          `${host.name} runs the group and takes its peer for dead`,
          () => pair.status(host),
          (status) =>
            status?.groups[0]?.holdings[host.name] === 'running' && status.nodes.some((one) => one.status === 'dead'),
        );
      expectTrue(pair.httpdRuns(node1) && pair.httpdRuns(node2), 'both run the web server');
      await node2.heal({ device: 'eth1' });
      await oneOwner(scene);
      await pair.settled();
      const seenMs = (await observer.doubleOwners()).reduce(
        (sum, spell) => sum + (spell.toUs - spell.fromUs) / 1000,
        0,
      );
      // The journal buffers about a second of idle steps.
      await sleep(1500);
      // One sent message a second is recorded. Its arrival is among the peer's idle steps, up to a second later.
      const timeline = await eventually(
        'both journals tell of messages in both directions, and of the end of the split',
        () => timelineOf(scene),
        ({ clocks, both }) => clocks?.by === 'messages' && both.every(({ end }) => end !== 'ends'),
      );
      keepJournals(node1, node2);
      const address = timeline.both.filter(({ resource }) => resource.includes('192.168.1.100'));
      const toldMs = address.reduce((sum, { ms: each }) => sum + each, 0);
      const { uncertaintyUs = 0, offsetUs = 0 } = timeline.clocks ?? {};
      context.note(
        `both owned the address for ${toldMs.toFixed(1)} ms, the observer saw ${seenMs.toFixed(1)} ms; clocks within ${uncertaintyUs} us`,
      );
      expectEqual(address.length, 1, 'times that both owned the address');
      expectTrue(toldMs > 0, 'the time has a length', timeline.both);
      // Both hosts of the lab have one clock.
      expectTrue(
        Math.abs(offsetUs) <= uncertaintyUs,
        'the true difference of the clocks lies within what is stated',
        timeline.clocks,
      );
      expectTrue(
        timeline.both.some(({ resource }) => resource === 'httpd'),
        'and both ran the web server',
        timeline.both,
      );
    },
  ),
];

/** Replays the journal of one host on another, possibly while it is being written. */
async function replay(pair: Pair, on: Host, of: Host): Promise<ReplayAnswer> {
  const { stdout, stderr } = await pair.run(on, 'pairbeat', 'replay', join(of.stateDirectory, 'journal'), '--json');
  if (stdout === '') throw new Error(stderr);
  return JSON.parse(stdout) as ReplayAnswer;
}

/** Returns node1's timeline of the last incident, merged with node2's export. */
async function timelineOf({ pair, node1, node2 }: Scene): Promise<MergedTimeline> {
  const file = join(node2.stateDirectory, 'for-the-other.ndjson');
  rmSync(file, { force: true });
  const exported = await pair.run(node2, 'pairbeat', 'timeline', '--export', file);
  expectEqual(exported.code, 0, `exit code of the export (${exported.stderr})`);
  const { stdout, stderr } = await pair.run(node1, 'pairbeat', 'timeline', '--last', '--peer', file, '--json');
  return (JSON.parse(stdout || stderr) as { timeline: MergedTimeline }).timeline;
}
