/**
 * Formats the summary that `pairbeat check` and `heartbeat -t` print for a valid configuration: one labelled row each
 * for the nodes, timers, links, resources, keys and fencing. It uses the same terms as `pairbeat status`.
 *
 * The last two rows are always printed. The protection row is labelled PROTECTED (a node fences its peer before a
 * takeover), UNPROTECTED (it does not) or CANNOT FAIL OVER. The digest is a hash of the settings and groups that both
 * nodes must share.
 *
 * A group is one line of haresources, and its `owner` is the preferred node that the line names.
 */

import { maskEmbeddedSecrets } from '../../../core/base/secret.ts';
import { type ConfiguredProtection, enabledFencing } from '../../../core/config/check/protection.ts';
import {
  configuredEnforcement,
  configuredFailoverMs,
  configuredResetSeconds,
} from '../../../core/config/check/witness-protection.ts';
import type { Configuration, GroupConfiguration, LinkConfiguration } from '../../../core/config/configuration.ts';
import type { FencingConfiguration } from '../../../core/config/fencing/fence-device.ts';
import { trustsPhysicalPeer } from '../../../core/config/fencing/hypervisors.ts';
import { doubtClauses } from '../../../core/config/messages/watchdog-doubts.ts';
import { clusterAddressPartOf } from '../../../core/config/resources/cluster-address.ts';
import { trackingLines } from '../../../core/config/runtime/checks.ts';
import { guardianMarginMs } from '../../../core/config/runtime/guardian-margin.ts';
import type { WitnessConfiguration } from '../../../core/config/runtime/witness.ts';
import type { Tuning } from '../../../core/config/tuning.ts';
import { isEncryptionMethod } from '../../../core/transport/auth/mac.ts';
import { shownDigest } from '../../../daemon/configuration/shown-digest.ts';
import { wrap } from '../text.ts';

export function summarize(configuration: Configuration, protection: ConfiguredProtection, columns = 80): string {
  const { nodes, localNode, timing, links, authentication } = configuration;
  const rows: [string, string][] = [
    ['nodes', nodes.map((node) => (node === localNode ? `${node} (this node)` : node)).join(', ')],
    ['keepalive', `every ${duration(timing.keepaliveMs)}, late after ${duration(timing.warntimeMs)}`],
    ['takeover', takeoverText(configuration, protection)],
    ['links', links.map(linkText).join('\n')],
    [configuration.resourceManager === 'crm' ? 'resources' : 'groups', groupsText(configuration)],
    ['failback', failbackText(configuration)],
    ...connectivityRows(configuration),
    ['daemon dies', guardianText(configuration)],
    ['signature', signatureText(configuration)],
  ];
  if (configuration.respawnPrograms.length > 0)
    rows.push(['programs', configuration.respawnPrograms.map(respawnText).join('\n')]);
  const tracked = trackingLines(configuration.tracking, localNode);
  if (tracked.length > 0) rows.push(['checks', tracked.join('\n')]);
  if (configuration.fencing !== undefined) rows.push(['fencing', fencingText(configuration, configuration.fencing)]);
  if (configuration.witness !== undefined) rows.push(['witness', witnessText(configuration.witness)]);
  if (configuration.watchdog !== undefined) rows.push(['watchdog', watchdogText(configuration)]);
  // `weaknesses` are sentences that say why the keys in authkeys protect the packets poorly.
  if (authentication.weaknesses.length > 0) rows.push(['WEAK AUTH', authentication.weaknesses.join('\n')]);
  const improvement = protection.advice === 'nothing' ? '' : `\nto improve: ${protection.advice}`;
  rows.push([protection.state, `${protection.reason}${improvement}`]);
  rows.push(['digest', `${shownDigest(configuration).slice(0, 16)} (must be the same on both nodes)`]);
  const width = Math.max(...rows.map(([name]) => name.length)) + 2;
  const indent = ' '.repeat(width);
  return rows
    .flatMap(([name, text]) =>
      maskEmbeddedSecrets(text)
        .split('\n')
        .map((line, index) => wrap(line, columns, indent, index === 0 ? name.padEnd(width) : indent)),
    )
    .join('');
}

function takeoverText(configuration: Configuration, { state }: ConfiguredProtection): string {
  const { resourceManager, crm, fencing, witness } = configuration;
  if (crm?.maintenance?.isClusterWide === true) return 'none while the cluster is in maintenance';
  if (resourceManager === 'crm' && crm === undefined)
    return `${takeoverTimeText(configuration)}\nonly if the CIB permits it, which was not examined`;
  const needsOperator = witness === undefined && crm === undefined && fencing?.devices.length === 0;
  return state === 'CANNOT FAIL OVER' && !needsOperator
    ? `not assured: see ${state} below`
    : takeoverTimeText(configuration);
}

/** With `waitForAll`, a node that boots alone never takes over by itself, so no time is given for the boot. */
function takeoverTimeText(configuration: Configuration): string {
  const { timing, tuning, witness } = configuration;
  const fencing = enabledFencing(configuration);
  if (witness !== undefined && fencing !== undefined && configuredEnforcement(configuration).kind === 'none')
    return `after ${duration(timing.deadtimeMs)} of silence, with the vote of the witness, once the peer is fenced`;
  const awaitsDevice = (fencing?.devices.length ?? 0) > 0 && tuning.fenceWaitMs > 0;
  const unless = trustsPhysicalPeer(configuration) ? ', unless that node is a physical host' : '';
  const later = awaitsDevice
    ? `; up to ${duration(tuning.fenceWaitMs)} later while a fence device is still working${unless}`
    : '';
  if (witness !== undefined)
    return `at most ${duration(configuredFailoverMs(configuration, witness))} after a node fails, with the vote of the witness${later}`;
  const silence = `after ${duration(timing.deadtimeMs)} of silence`;
  const boot = `at boot after ${duration(timing.initdeadMs)}`;
  if (fencing === undefined) return `${silence}; ${boot}`;
  if (fencing.devices.length === 0) return `${silence}, once an operator has confirmed that the peer is off`;
  return `${silence}, once the peer is fenced${tuning.waitForAll ? '' : `; ${boot}, also after fencing`}`;
}

/**
 * Returns Pairbeat's own settings (`tuning`) with computed defaults filled in. The guardian margin is how long before
 * the deadtime a node whose daemon has died stops its resources. If it is 0, it is derived from the deadtime.
 */
export function effectiveTuning({ timing, tuning }: Configuration): Tuning {
  return { ...tuning, guardianMarginMs: tuning.guardianMarginMs || guardianMarginMs(timing.deadtimeMs) };
}

function linkText(link: LinkConfiguration): string {
  switch (link.kind) {
    case 'bcast':
      return `bcast on ${link.device}, port ${link.port}`;
    case 'ucast':
    case 'ucast6':
      return `${link.kind} on ${link.device} to ${link.peerAddress}, port ${link.port}`;
    case 'mcast':
      return `mcast on ${link.device}, group ${link.group}, port ${link.port}, ttl ${link.ttl}`;
    case 'mcast6':
      return `mcast6 on ${link.device}, group ${link.group}, port ${link.port}, hops ${link.hops}`;
    case 'serial':
      return `serial on ${link.device}, ${link.baud} baud`;
  }
}

function groupsText({ groups, resourceManager }: Configuration): string {
  if (resourceManager === 'crm') return 'from the CIB (crm configure show); haresources is not read';
  return groups.length === 0
    ? 'none'
    : [...new Set(groups.map((group) => sharedText(group, groups) ?? groupText(group)))].join('\n');
}

/**
 * Describes a CLUSTERIP address in one line. The parser has split its haresources line into one group per share.
 * Returns undefined for any other group. A share is a part of the address's clients, and the director is the node that
 * receives the packets and forwards the peer's.
 */
function sharedText({ key }: GroupConfiguration, groups: readonly GroupConfiguration[]): string | undefined {
  const address = clusterAddressPartOf(key)?.ip;
  if (address === undefined) return undefined;
  const parts = groups.flatMap((group) => {
    const parsed = clusterAddressPartOf(group.key);
    return parsed?.ip === address ? [{ owner: group.owner, part: parsed.part }] : [];
  });
  const director = parts.find(({ part }) => part === 'director')?.owner;
  const shares = [...new Set(parts.map(({ owner }) => owner))].map((owner) => {
    const own = parts
      .filter((candidate) => candidate.owner === owner && candidate.part !== 'director')
      .map(({ part }) => part);
    return `${owner} shares ${own.join(',')}`;
  });
  return `both: ${address}; ${shares.join(', ')}${director === undefined ? '' : `; director on ${director}`}`;
}

function groupText(group: Configuration['groups'][number]): string {
  return `${group.owner}: ${group.resources.map((resource) => resource.written).join(', then ')}`;
}

function failbackText({ autoFailback, groups, resourceManager }: Configuration): string {
  if (resourceManager === 'crm') return 'decided by resource-stickiness and location constraints';
  if (groups.length === 0) return 'nothing to move';
  return autoFailback === 'off'
    ? 'groups stay where they are when their preferred node returns'
    : 'groups move back when their preferred node returns';
}

/** Describes the ping nodes, and the helpers ipfail, dopd and pingd, which are built into Pairbeat's daemon. */
function connectivityRows({
  pingNodes,
  builtInPrograms: helpers,
  timing,
  autoFailback,
}: Configuration): [string, string][] {
  const rows: [string, string][] = [];
  if (pingNodes.length > 0) {
    const names = pingNodes.map(({ name }) => name).join(', ');
    rows.push(['ping nodes', `${names}; dead after ${duration(timing.deadpingMs)} without an answer`]);
  }
  for (const helper of helpers) {
    if (helper.kind === 'ipfail')
      rows.push([
        'ipfail',
        autoFailback === 'legacy'
          ? 'has no effect with auto_failback legacy'
          : 'the node that reaches fewer ping nodes hands its groups to the peer',
      ]);
    else if (helper.kind === 'dopd') rows.push(['dopd', "the peer can mark this node's DRBD data as outdated"]);
    else {
      const { attribute, multiplier, hosts, dampenMs } = helper;
      const what = hosts.length === 0 ? 'the ping nodes' : hosts.join(', ');
      rows.push([
        'pingd',
        `${attribute} = ${multiplier} for each of ${what} that answers, dampened ${duration(dampenMs)}`,
      ]);
    }
  }
  return rows;
}

/**
 * Describes the guardian, the process that stops the resources if the daemon dies or hangs. It acts a margin before the
 * deadtime, so that it is ahead of the peer's takeover.
 */
function guardianText(configuration: Configuration): string {
  const { guardianMarginMs: margin } = effectiveTuning(configuration);
  return `nothing stops if it restarts within ${duration(configuration.timing.deadtimeMs - margin)}; otherwise all resources are released before the peer starts them`;
}

function respawnText({ kind, user, file, args }: Configuration['respawnPrograms'][number]): string {
  const program = `${[file, ...args].join(' ')} as ${user}`;
  return kind === 'failfast' ? `${program} (failfast: this machine reboots if it exits)` : program;
}

function fencingText(
  { tuning, localNode, nodes, witness, crm }: Configuration,
  { devices }: FencingConfiguration,
): string {
  if (crm?.requiresFencing === false) return 'disabled by stonith-enabled=false';
  if (devices.length === 0) return 'no device that this node can use';
  const peer = nodes.find((node) => node !== localNode) ?? 'the peer';
  const probed = tuning.fenceProbeIntervalMs === 0 ? 'never' : `every ${duration(tuning.fenceProbeIntervalMs)}`;
  const race =
    witness === undefined
      ? `the node with fewer resources waits ${duration(tuning.fenceDelayMs)} before it fences`
      : 'only the node with the vote of the witness fences';
  return [
    `${devices.map(({ name }) => name).join(', then ')}: ${tuning.fenceAction} ${peer}, each attempt at most ${duration(tuning.fenceTimeoutMs)}`,
    `devices are checked ${probed}; ${race}`,
    tuning.waitForAll
      ? 'a node that boots alone waits for the peer or an operator (wait_for_all on)'
      : 'a node that boots alone fences the peer, then starts resources (wait_for_all off)',
  ].join('\n');
}

function witnessText({ kind, addresses, name }: WitnessConfiguration): string {
  return `${kind} at ${addresses.join(', ')}; this pair is named ${name}`;
}

function watchdogText(configuration: Configuration): string {
  const { watchdog = '', witness, installedWatchdog } = configuration;
  if (installedWatchdog?.doubt !== undefined) return `${watchdog} ${doubtClauses[installedWatchdog.doubt]}`;
  const seconds = configuredResetSeconds(configuration);
  if (witness !== undefined)
    return `${watchdog} resets this machine ${seconds} s after its lease has ended, unless its resources have stopped`;
  return `${watchdog} resets this machine after ${seconds} s without a keepalive\nthis does not replace fencing: the peer does not rely on it`;
}

/** Names the key of authkeys that signs outgoing packets (`sendIndex`), and the other keys that are accepted. */
function signatureText({ authentication }: Configuration): string {
  const { sendIndex, keys } = authentication;
  const others = keys.filter((key) => key.index !== sendIndex).map((key) => key.index);
  const method = keys.find((key) => key.index === sendIndex)?.method ?? 'crc';
  const encryptionNote = isEncryptionMethod(method) ? ': packets are encrypted; only Pairbeat nodes can read them' : '';
  return `key ${sendIndex} (${method}${encryptionNote})${others.length === 0 ? '' : `; also accepted: key ${others.join(', ')}`}`;
}

function duration(milliseconds: number): string {
  return milliseconds < 1000 ? `${milliseconds} ms` : `${milliseconds / 1000} s`;
}
