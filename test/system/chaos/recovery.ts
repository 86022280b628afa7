/**
 * Waits for the pair to recover after a chaos episode. It defines what counts as recovered and how long that may take,
 * and plays the operator who follows the product's advice.
 */
import { rmSync } from 'node:fs';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { program } from '../../../src/demo/lab/pair.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import { groupWithRole, roleFile, roleName } from './cib.ts';
import { groups, keysOf, nodeNames, times } from './configuration.ts';
import { supervisorDelays } from './supervisor.ts';
import { withTimeout } from './with-timeout.ts';
import type { World } from './world.ts';

/** The healthy state must last this long. The recovery time ends at its beginning. */
const steadyMs = 250;
const lookEveryMs = 50;
const operatorEveryMs = 1000;
const commandTimeoutS = 5;

export interface Recovery {
  /** The time since the end of the last fault. */
  readonly ms: number;
  /** False if the pair had not recovered when the wait ended. */
  readonly recovered: boolean;
  /** A description of what was still missing when the bound expired. */
  readonly missing?: string;
}

/**
 * Returns the longest recovery that the configuration allows. It adds the boot, the wait for the peer, the deadtime,
 * fencing, all stop retries and all start timeouts, twice for faults that show only later. It then adds half of that,
 * and three seconds.
 */
export function recoveryBoundMs(fenceMs: number): number {
  const { initdeadMs, deadtimeMs, stopTries, stopTimeoutMs, stopRetryDelayMs, startTimeoutMs, monitorIntervalMs } =
    times;
  const back = supervisorDelays.bootMs + supervisorDelays.restartMs + initdeadMs + 2 * deadtimeMs;
  const stops = stopTries * stopTimeoutMs + (stopTries - 1) * stopRetryDelayMs;
  const services = stops + startTimeoutMs + monitorIntervalMs + stopTimeoutMs;
  return Math.round(1.5 * (back + fenceMs + services) + operatorEveryMs + 3000);
}

/** Waits at most `giveUpMs` for the recovery, and records what is missing at `boundMs`. */
export async function awaitRecovery(world: World, boundMs: number, giveUpMs: number): Promise<Recovery> {
  const beganMs = performance.now();
  let sinceMs: number | undefined;
  let missing: string | undefined;
  let operatorMs = beganMs;
  for (;;) {
    const now = performance.now();
    const lacks = await whatIsMissing(world, beganMs);
    if (lacks === undefined) sinceMs ??= now;
    else sinceMs = undefined;
    if (sinceMs !== undefined && now - sinceMs >= steadyMs) {
      const ms = sinceMs - beganMs;
      return { ms, recovered: true, ...(ms > boundMs && missing !== undefined ? { missing } : {}) };
    }
    if (now - beganMs <= boundMs || missing === undefined) missing = lacks ?? missing;
    if (now - beganMs > giveUpMs)
      return { ms: now - beganMs, recovered: false, ...(missing === undefined ? {} : { missing }) };
    if (now - operatorMs > operatorEveryMs) {
      operatorMs = now;
      await operatorRound(world, beganMs);
    }
    await sleep(lookEveryMs);
  }
}

/** Describes what is not healthy yet, or returns `undefined` if the pair has recovered. */
export async function whatIsMissing(world: World, sinceMs: number): Promise<string | undefined> {
  for (const name of nodeNames) {
    if (!world.lab.host(name).running) return `${name} has no power`;
    const report = world.status.latest(name, sinceMs);
    if (report === undefined) return `${name} does not answer`;
    const trouble = troubleIn(report);
    if (trouble !== undefined) return `${name}: ${trouble}`;
  }
  const holders = await world.watcher.holders();
  for (const { address, service } of groups) {
    const [of, by] = [holders[`address ${address}`] ?? [], holders[`service ${service}`] ?? []];
    if (of.length !== 1) return `address ${address} is configured on ${of.join(' and ') || 'no node'}`;
    if (by.length !== 1) return `service ${service} runs on ${by.join(' and ') || 'no node'}`;
    if (of[0] !== by[0]) return `address ${address} is on ${of[0]}, its service on ${by[0]}`;
  }
  if (!world.roles) return undefined;
  const [promoted = [], wanted = []] = [holders[`role ${roleName}`], holders[`address ${groupWithRole.address}`]];
  return promoted.join() === wanted.join()
    ? undefined
    : `promoted on ${promoted.join(' and ') || 'no node'}, and what goes with it runs on ${wanted.join()}`;
}

function troubleIn(report: StatusReport): string | undefined {
  const other = report.nodes.find((node) => node.status !== 'active');
  if (other !== undefined) return `${other.name} is ${other.status}`;
  if (report.resourceStatus === 'transition') return 'in transition';
  for (const group of report.groups) {
    const words = Object.values(group.holdings);
    const places = group.shared === true ? nodeNames.length : 1;
    if (
      words.filter((word) => word === 'running').length !== places ||
      words.some((word) => word !== 'running' && word !== 'stopped')
    )
      return `${group.key} is ${Object.entries(group.holdings)
        .map(([node, word]) => `${word} on ${node}`)
        .join(', ')}`;
  }
  return undefined;
}

/**
 * Acts as a careful administrator: makes sure that a group with a failed stop is really stopped, cleans up, and
 * acknowledges a past split brain.
 */
async function operatorRound(world: World, sinceMs: number): Promise<void> {
  for (const name of nodeNames) {
    const host = world.lab.host(name);
    const report = world.status.latest(name, sinceMs);
    if (report === undefined || !host.running) continue;
    try {
      const failed = report.groups.filter((group) =>
        Object.values(group.holdings).some((word) => word.endsWith('-failed')),
      );
      for (const group of failed) if (group.holdings[name] === 'stop-failed') await switchOff(world, name, group.key);
      // In crm mode, a resource with too many failures stays stopped until a cleanup.
      const isIdle = report.groups.some(({ idle }) => idle !== undefined);
      if (failed.length > 0 || isIdle) await host.exec(withTimeout(program('pairbeat', 'cleanup'), commandTimeoutS));
      if (report.split !== undefined)
        await host.exec(withTimeout(program('pairbeat', 'acknowledge-split'), commandTimeoutS));
    } catch {
      // The machine has lost power. The next pass deals with it.
    }
  }
}

async function switchOff(world: World, name: string, key: string): Promise<void> {
  const host = world.lab.host(name);
  const group = groups.find((one) => keysOf(one, world.manager).includes(key));
  if (group === undefined) return rmSync(host.path(roleFile), { force: true });
  await host.exec(withTimeout(['/etc/ha.d/resource.d/writer', group.service, 'stop'], commandTimeoutS));
  await host.exec(['ip', 'address', 'del', `${group.address}/24`, 'dev', 'eth0']);
}
