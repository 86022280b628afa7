/**
 * Mixed-pair scenarios of partitions. Without fencing, resources run twice during a partition, so the tests check which
 * node yields and that the split brain ends.
 */
import { eventually, expectEqual, expectTrue } from '../../../../src/demo/lab/expect.ts';
import type { PeerNode } from '../node.ts';
import type { Scenario } from '../scenario.ts';
import { servicePeriods } from '../services.ts';
import { groupOf } from '../setup.ts';
import type { NodeName, Stage } from '../stage.ts';

const names = ['node1', 'node2'] as const;

export const splitScenarios: readonly Scenario[] = [
  {
    name: 'the pair is split, both declare death, the cable heals',
    splits: true,
    play: async (stage) => {
      await stage.startBoth();
      await stage.holding('local', 'local');
      await stage.rest();
      const before = stage.nodes.map((node) => node.generation());
      await stage.cut(stage.node1, 'both');
      await stage.holding('all', 'all');
      await stage.rest();
      const { doubleOwnerMs, doubleServices } = await stage.verdict();
      const seen = [...Object.values(doubleOwnerMs), doubleServices.length].every((amount) => amount > 0);
      expectTrue(seen, 'the outside observer and the notes of the services see what runs twice', doubleOwnerMs);
      const healedUs = await stage.heal(stage.node1);
      for (const node of stage.nodesOf('real')) {
        const old = before[stage.nodes.indexOf(node)]!;
        await eventually(
          `${node.name}, a real node, restarts itself`,
          () => node.generation(),
          (now) => now > old,
          30_000,
        );
      }
      await stage.holding('local', 'local');
      await stage.rest();
      for (const node of stage.nodesOf('pairbeat')) await expectUninterrupted(stage, node);
      await expectOneOwnerIn(stage, healedUs);
    },
  },
  ...names.map(
    (name): Scenario => ({
      name: `${name} alone goes deaf and declares death, then hears again`,
      splits: true,
      play: async (stage) => {
        const notReceiving = stage[name];
        const receiving = stage.other(notReceiving);
        await stage.startBoth();
        await stage.holding('local', 'local');
        await stage.rest();
        const before = notReceiving.generation();
        await stage.cut(notReceiving, 'in');
        await eventually(
          `${name} has taken everything`,
          () => notReceiving.view(),
          (view) => view === 'all',
          30_000,
        );
        await stage.rest();
        const healedUs = await stage.heal(notReceiving);
        // Pairbeat learns that it was declared dead, stops before the peer starts, and rejoins as a new incarnation, so
        // Heartbeat logs no partition. Two Heartbeat nodes would restart.
        if (notReceiving.kind === 'real' && receiving.kind === 'pairbeat') await stage.expectNothingTwice();
        else if (notReceiving.kind === 'real') {
          await eventually(
            `${name} restarts itself`,
            () => notReceiving.generation(),
            (now) => now > before,
            30_000,
          );
        }
        // Two Heartbeat nodes may end with everything on one node, because a restart of the peer cancels the failback.
        if (notReceiving.kind === 'real' && receiving.kind === 'real') await stage.eachOnce();
        else await stage.holding('local', 'local');
        await stage.rest();
        if (notReceiving.kind === 'pairbeat') {
          expectEqual(await notReceiving.exitCode(), undefined, `${name}, Pairbeat, is still the same process`);
        }
        // A Heartbeat node that still receives keepalives keeps its resources, so the other node must yield.
        if (receiving.kind === 'real' && notReceiving.kind === 'pairbeat') await expectUninterrupted(stage, receiving);
        await expectOneOwnerIn(stage, healedUs);
      },
    }),
  ),
];

/** Checks that the node's own service has run in the same process since its first start. */
async function expectUninterrupted(stage: Stage, node: PeerNode): Promise<void> {
  expectEqual(await node.exitCode(), undefined, `${node.name} (${node.kind}) is still the same process`);
  const { service } = groupOf[node.name as NodeName];
  const periods = servicePeriods(node.host, node.powerCutsUs, stage.lab.nowUs()).filter(
    (one) => one.service === service,
  );
  expectEqual(periods.length, 1, `times that ${service} was started on ${node.name} (${node.kind})`);
}

/** Checks that the split brain ends soon. Heartbeat polls every 250 ms, and waits two seconds before it restarts. */
async function expectOneOwnerIn(stage: Stage, healedUs: number): Promise<void> {
  const endUs = stage.lab.nowUs();
  const { doubleOwnerMs } = await stage.verdict(healedUs + 8_000_000, endUs);
  for (const [address, ms] of Object.entries(doubleOwnerMs)) {
    expectTrue(ms <= 2, `one owner of ${address} from eight seconds after the healing`, ms);
  }
}
