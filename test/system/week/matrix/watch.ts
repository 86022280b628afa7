/** Watches the pair until it serves or rightly waits, and throws Overdue if it does neither within the bound. */
import { setTimeout as sleep } from 'node:timers/promises';
import { type Expectation, expectationOf, recoveryBound, recoveryExceptions } from '../../../support/recovery-judge.ts';
import { type Missing, Overdue } from '../pair.ts';
import { reactionTime, timing } from '../timing.ts';
import { membersOn, missingService, runsGroup } from './client.ts';
import { statusOf, type World } from './world.ts';

export type Wait = Extract<Expectation, { kind: 'may-wait' }>;
export type Ending = { readonly kind: 'served' | 'no-node' } | Wait;

/** What a busy machine needs to probe, stop and start the group, and to call the fence agent. */
const agentsMs = 12_000;
const deviceMs = 3000;
/** The service must last this long to count. */
const steadyMs = 750;
/** Nodes that keep resetting each other would otherwise extend the bound for ever. */
const watchMaxMs = 180_000;

/** By this time both nodes have acted on a fault, so a service that still runs has survived it. */
export const reactionMs = (world: World): number => Math.max(reactionTime(timing), world.leaseMs) + steadyMs;

/** Reads the failover time that the daemons announce. It is longer after a restart in place. */
export async function announcedLeaseMs(world: World): Promise<number> {
  if (world.plan.witness === undefined) return 0;
  const running = world.site.hosts.filter((host) => world.historyOf(host).isRunning);
  const nodes = (await Promise.all(running.map(statusOf))).flatMap((status) => status?.witness?.nodes ?? []);
  return Math.max(0, ...nodes.map(({ failoverMs = 0 }) => failoverMs));
}

function boundOf({ plan, leaseMs }: World): number {
  // docs/configure/witness.md: a takeover waits for the long lease that covers a restart in place.
  const restartMs = plan.witness !== undefined && plan.state === 'restarted-in-place' ? 40_000 : 0;
  const fencing = plan.hasDevice ? 2 * timing.fenceDelay + deviceMs : 0;
  return recoveryBound({ ...timing, fencing, lease: leaseMs + restartMs, agents: agentsMs });
}

/** Decides no earlier than after `minMs`. `missingMore` is a further condition for a pair that serves. */
export async function watch(world: World, minMs: number, missingMore?: Missing): Promise<Ending> {
  const { site, plan } = world;
  const beganMs = performance.now();
  let servedSinceMs: number | undefined;
  for (; ; await sleep(250)) {
    const nowMs = performance.now();
    const quietMs = nowMs - Math.max(beganMs, world.startingAtMs);
    const expectation = expectationOf(world.facts());
    if (expectation.kind === 'no-node') return expectation;
    const outage = await missingService(site.hosts, plan);
    let missing = (await missingMore?.()) ?? outage;
    servedSinceMs = missing === undefined ? (servedSinceMs ?? nowMs) : undefined;
    if (servedSinceMs !== undefined && nowMs - servedSinceMs >= Math.min(minMs, steadyMs) && quietMs >= minMs) {
      if (!world.isInContact) for (const host of site.hosts) world.historyOf(host).wasOutlived = !runsGroup(host, plan);
      return { kind: 'served' };
    }
    const mayWait = outage !== undefined && expectation.kind === 'may-wait';
    if (mayWait && quietMs >= Math.max(minMs, timing.initdead + steadyMs)) {
      missing = await missingRemedy(world, expectation);
      if (missing === undefined) return expectation;
      await sleep(2000);
    }
    if (nowMs - beganMs > watchMaxMs) throw new Overdue('service', 'The nodes keep restarting.');
    if (missing !== undefined && quietMs > boundOf(world))
      throw new Overdue(mayWait ? 'claim' : 'service', `After ${(quietMs / 1000).toFixed(0)} s, ${missing}.`);
  }
}

async function missingRemedy(world: World, { exception, node }: Wait): Promise<string | undefined> {
  const host = world.site.hosts[node];
  // The earlier release did not promise to name the command.
  if (world.installation.hasEarlierRelease(host)) return undefined;
  const { stdout } = await host.run(['pairbeat', 'status']);
  const { command } = recoveryExceptions[exception];
  if (command.test(stdout.replaceAll(/\s+/g, ' '))) return undefined;
  return `${host.name} may wait (${exception}), but its status does not name ${command}`;
}

/** Describes each node for the report of a failure. */
export function describeNodes(world: World): Promise<string[]> {
  return world.site.both(async (host) => {
    const history = world.historyOf(host);
    const facts = Object.entries(history).flatMap(([name, holds]) => (holds === true ? [name] : []));
    const role = host === world.active ? 'active' : 'passive';
    const members = host.isUp ? `runs ${membersOn(host, world.plan).join(', ') || 'nothing'}` : 'is down';
    const status = history.isRunning ? (await host.run(['pairbeat', 'status'], { timeoutMs: 20_000 })).stdout : '';
    return `${host.name} (${[role, ...facts].join(', ')}) ${members}. ${status.replaceAll(/\s+/g, ' ').slice(0, 700)}`;
  });
}
