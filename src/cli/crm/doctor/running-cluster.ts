/**
 * The findings of `crm doctor` that come from the status of the running cluster instead of its CIB.
 *
 * They cover heartbeat links, timing, authentication keys, an unacknowledged split brain, differing configuration
 * files, failing fence devices, current problems, and resources that could not fail over. The command adds them to the findings of doctor.ts when a daemon
 * answers.
 */

import type { Problem } from '../../../core/base/result.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import type { Finding } from './checked-configuration.ts';
import { failoverFindings, healthFindings } from './failover.ts';
import { noFenceDeviceId } from './fencing.ts';
import { withWitness } from './witness.ts';

/**
 * Adds the cluster's findings to those about the CIB. The finding that there is no fence device is dropped if ha.cf
 * defines one.
 */
export function withClusterFindings(found: readonly Finding[], status: StatusReport): readonly Finding[] {
  const hasDevice = (status.fencing?.devices.length ?? 0) > 0;
  const current = clusterFindings(status);
  const kept = found.filter((one) => !(hasDevice && one.id === noFenceDeviceId));
  return [...withWitness(kept, status), ...current];
}

export function clusterFindings(status: StatusReport): readonly Finding[] {
  const { nodes, configuration, weakAuthentication, split, configurationDifference, fencing, condition } = status;
  const links = nodes.find(({ self }) => !self)?.links ?? [];
  const devices = new Set(links.map(({ device }) => device));
  const found: Finding[] = [];
  const add = (severity: Finding['severity'], id: string, about: string, reason: string, fix: string): void =>
    void found.push({ id, severity, about, reason, fix });
  if (links.length === 1)
    add(
      'error',
      'single-link',
      links[0]!.device,
      'There is only one heartbeat link. If a cable or switch fails, each node declares the other dead.',
      'Add a second bcast or ucast line to ha.cf, on another network; then heartbeat -r',
    );
  else if (links.length > 1 && devices.size === 1)
    add(
      'error',
      'links-share-a-device',
      [...devices][0]!,
      'All heartbeat links use the same interface, so they fail together.',
      'Put one of them on another interface in ha.cf; then heartbeat -r',
    );
  for (const link of links.filter(({ up }) => !up))
    add(
      'warning',
      'link-down',
      link.device,
      'This link is down. Another link failure may partition the cluster.',
      'Check the cable, and see "crm link"',
    );
  if (configuration.deadtimeMs < 3 * configuration.keepaliveMs)
    add(
      'error',
      'deadtime-too-short',
      'deadtime',
      'Two lost packets are enough to declare a running node dead.',
      `deadtime ${configuration.keepaliveMs * 5}ms in ha.cf; then heartbeat -r`,
    );
  if (weakAuthentication.length > 0)
    add(
      'warning',
      'weak-key',
      weakAuthentication.join(', '),
      'The authentication method is weak. Anyone on the network can forge heartbeats.',
      'pairbeat rotate-key',
    );
  if (status.unitGuard?.isOn === false && status.unitGuard.units.length > 0)
    add(
      'warning',
      'units-unguarded',
      status.unitGuard.units.join(', '),
      'An administrator, a package or a boot can start these units on the passive node, so that they run twice.',
      'pairbeat guard-units',
    );
  if (split !== undefined)
    add(
      'error',
      'split-unseen',
      split.groups.join(', '),
      'These resources ran on both nodes (split brain), and that has not been acknowledged.',
      'Check the data on both nodes, then pairbeat acknowledge-split',
    );
  if (configurationDifference !== undefined)
    add('error', 'files-differ', 'ha.cf', 'The configuration files of the two nodes differ.', 'pairbeat push-config');
  for (const device of fencing?.devices.filter(({ state }) => state === 'failing') ?? [])
    add(
      'error',
      'fence-device-failing',
      device.name,
      `The device does not respond${device.detail === undefined ? '' : ` (${device.detail})`}, so a failed node cannot be fenced.`,
      'pairbeat fence-status',
    );
  // `troubles` are the current failures that `pairbeat status` shows first.
  const known = new Set(found.map(({ id }) => id));
  const failover = failoverFindings(status);
  for (const { code, text, advice, state } of condition?.troubles ?? [])
    if (!known.has(code) && !failover.some(({ reason }) => reason.endsWith(text)))
      add(state === 'down' ? 'error' : 'warning', code, 'now', text, advice);
  return [...found, ...failover, ...healthFindings(status)].map((finding) => withLastFailure(finding, status));
}

/** Adds the agent's exit reason to a finding that advises a cleanup. The status has only this node's reasons. */
function withLastFailure(finding: Finding, { groups, node }: StatusReport): Finding {
  const { reason, fix } = finding;
  const isAdvised = (key: string): boolean => fix.includes(`cleanup ${key}"`) || fix.includes(`explain ${key}"`);
  const failure = groups.find(({ key }) => isAdvised(key))?.lastFailure?.replace(/\.$/, '');
  if (failure === undefined || reason.includes(failure)) return finding;
  return { ...finding, reason: `${reason} Last failure on ${node}: ${failure}.` };
}

/** The finding for a cluster whose daemon did not answer, so that the doctor does not report that all is well. */
export function statusUnknown(problem: Problem): Finding {
  const { what, advice } = describe(problem);
  const reason = `${what} So only the configuration was checked.`;
  return { id: 'status-unknown', severity: 'warning', about: 'cluster', reason, fix: advice };
}
