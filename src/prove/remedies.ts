/**
 * Proposes configuration changes for `pairbeat prove`: a second network, fence devices or a witness against split brain, and other
 * timeouts against long outages. Each remedy has the lines to add and the resulting simulator setup. `prove.ts` tests
 * whether it helps before recommending it.
 */

import { linkId } from '../core/base/types.ts';
import { firstService } from '../core/config/resources/services.ts';
import type { ConfigurationLine } from '../protocol/prove-report.ts';
import type { Setup } from '../simulator/world/setup.ts';
import { typicalFenceDevice, typicalWitness, type UserPair } from './user-pair.ts';

export interface Remedy {
  readonly what: string;
  readonly lines: readonly ConfigurationLine[];
  readonly setup: Setup;
}

/** Returns the remedies against running a resource on both nodes, the cheapest first. */
export function preventionsFor(pair: UserPair): Remedy[] {
  return [...secondNetwork(pair), ...fenceDevices(pair), ...witnessRemedies(pair)];
}

function secondNetwork({ networks, setup }: UserPair): Remedy[] {
  // `serviceNetwork` means that the nodes can already fall back to the client network.
  if (networks.length > 1 || setup.serviceNetwork === true) return [];
  const taken = networks[0]!.device;
  const device = taken === 'eth1' ? 'eth0' : 'eth1';
  return [
    {
      what: 'heartbeats over a second network, with a cable and a switch of its own',
      lines: [{ file: 'ha.cf', line: `bcast ${device}` }],
      setup: { ...setup, links: [...setup.links, linkId(`bcast/${device}`)] },
    },
  ];
}

/** A fence delay that is longer than a typical BMC takes to act. */
const safeDelayMs = 5000;

function fenceDevices({ names, setup }: UserPair): Remedy[] {
  if (setup.fencing !== undefined) return [];
  const [first, second] = names;
  const line = (user: string, target: string): ConfigurationLine => ({
    file: 'ha.cf',
    line: `stonith_host ${user} fence_ipmilan ip=BMC-OF-${target} username=USER password=PASSWORD lanplus=1`,
  });
  return [
    {
      what: 'a fence device for each node, so that a node that stops responding is fenced before its resources are taken over (docs/configure/fencing.md)',
      lines: [
        line(first, second),
        line(second, first),
        { file: 'pairbeat.conf', line: `fence_delay ${safeDelayMs / 1000}` },
      ],
      setup: {
        ...setup,
        fencing: {
          devices: 1,
          // Each node has a device of its own.
          shared: false,
          action: 'reset',
          timeoutMs: 60_000,
          delayMs: safeDelayMs,
          // A node that boots alone waits for its peer instead of fencing it. Each device is tested once an hour.
          waitForAll: true,
          probeIntervalMs: 3_600_000,
          ...typicalFenceDevice,
        },
      },
    },
  ];
}

/** Proposes a witness, or the watchdog that an existing one lacks. Only addresses end with a lease by themselves. */
export function witnessRemedies({ setup }: UserPair): Remedy[] {
  const needsWatchdog = firstService(setup.groups.filter(({ isShared }) => isShared !== true)) !== undefined;
  const watchdogLines = needsWatchdog ? [{ file: 'ha.cf', line: 'watchdog /dev/watchdog' }] : [];
  const { witness } = setup;
  if (witness !== undefined) {
    const what = 'a watchdog on each node, which resets a node that hangs without a lease (docs/configure/witness.md)';
    const changed = { ...setup, witness: { ...witness, hasWatchdog: true } };
    return needsWatchdog && !witness.hasWatchdog ? [{ what, lines: watchdogLines, setup: changed }] : [];
  }
  const parts = `a witness on a third machine${needsWatchdog ? ' and a watchdog on each node' : ''}`;
  return [
    {
      what: `${parts}, so that only one node carries on when they lose contact (docs/configure/witness.md)`,
      lines: [
        { file: 'pairbeat.conf', line: 'witness etcd https://WITNESS:2379 name=NAME-OF-THIS-PAIR' },
        ...watchdogLines,
      ],
      setup: { ...setup, witness: typicalWitness('etcd', needsWatchdog) },
    },
  ];
}

/** The shortest deadtime that is recommended. Whether a shorter one is safe depends on the network. */
const shortDeadtimeMs = 10_000;

/**
 * Returns the remedies against long outages: a shorter initdead or deadtime, and a longer fence delay, which keeps the
 * nodes from fencing each other.
 */
export function shorteningsFor({ setup }: UserPair): Remedy[] {
  const { deadtimeMs, initdeadMs, warntimeMs, fencing } = setup;
  const line = (file: string, text: string, changed: Partial<Setup>): Remedy => ({
    what: text,
    lines: [{ file, line: text }],
    setup: { ...setup, ...changed },
  });
  const least = 2 * deadtimeMs;
  return [
    ...(initdeadMs > least ? [line('ha.cf', `initdead ${least / 1000}`, { initdeadMs: least })] : []),
    ...(fencing !== undefined && fencing.delayMs < safeDelayMs && setup.daemonSettings === undefined
      ? [
          line('pairbeat.conf', `fence_delay ${safeDelayMs / 1000}`, {
            fencing: { ...fencing, delayMs: safeDelayMs },
          }),
        ]
      : []),
    ...(deadtimeMs > shortDeadtimeMs
      ? [
          line('ha.cf', `deadtime ${shortDeadtimeMs / 1000}`, {
            deadtimeMs: shortDeadtimeMs,
            warntimeMs: Math.min(warntimeMs, shortDeadtimeMs / 2),
            // The time before the deadtime at which a dead daemon's resources are released keeps its proportion.
            guardianMarginMs: Math.round((setup.guardianMarginMs * shortDeadtimeMs) / deadtimeMs),
          }),
        ]
      : []),
  ];
}
