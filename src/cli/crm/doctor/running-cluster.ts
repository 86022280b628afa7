/** What the running pair says of itself that no configuration shows: links, devices, files that differ. */
import type { StatusReport } from '../../../protocol/status.ts';
import type { Finding } from './checked-configuration.ts';
import { noFenceDeviceId } from './fencing.ts';

/** What was found in the configuration, judged by what the pair knows beyond it: its devices may be those of ha.cf. */
export function withClusterFindings(found: readonly Finding[], status: StatusReport): readonly Finding[] {
  const hasDevice = (status.fencing?.devices.length ?? 0) > 0;
  return [...found.filter(({ id }) => !hasDevice || id !== noFenceDeviceId), ...clusterFindings(status)];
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
      'One cable or switch that fails makes both nodes take each other for dead.',
      'Add a second bcast or ucast line to ha.cf, on another network; then heartbeat -r',
    );
  else if (links.length > 1 && devices.size === 1)
    add(
      'error',
      'links-share-a-device',
      [...devices][0]!,
      'All heartbeat links go over one interface: they fail together.',
      'Put one of them on another interface in ha.cf; then heartbeat -r',
    );
  for (const link of links.filter(({ up }) => !up))
    add(
      'warning',
      'link-down',
      link.device,
      'This link is down: the next failure may cut the pair.',
      'See the cable and "crm link"',
    );
  if (configuration.deadtimeMs < 3 * configuration.keepaliveMs)
    add(
      'error',
      'deadtime-too-short',
      'deadtime',
      'Two lost packets are enough to take a living node for dead.',
      `deadtime ${configuration.keepaliveMs * 5}ms in ha.cf; then heartbeat -r`,
    );
  if (weakAuthentication.length > 0)
    add(
      'warning',
      'weak-key',
      weakAuthentication.join(', '),
      'Whoever is on the network can forge heartbeats.',
      'pairbeat rotate-key',
    );
  if (split !== undefined)
    add(
      'error',
      'split-unseen',
      split.groups.join(', '),
      'It ran on both nodes, and nobody has compared the data since.',
      'Compare them, then pairbeat acknowledge-split',
    );
  if (configurationDifference !== undefined)
    add('error', 'files-differ', 'ha.cf', 'The files of the two nodes differ.', 'pairbeat push-config');
  for (const device of fencing?.devices.filter(({ state }) => state === 'failing') ?? [])
    add(
      'error',
      'fence-device-failing',
      device.name,
      `It does not answer${device.detail === undefined ? '' : ` (${device.detail})`}: a lost node cannot be fenced.`,
      'pairbeat fence-status',
    );
  const known = new Set(found.map(({ id }) => id));
  for (const { code, text, advice, state } of condition?.troubles ?? [])
    if (!known.has(code)) add(state === 'down' ? 'error' : 'warning', code, 'now', text, advice);
  return found;
}
