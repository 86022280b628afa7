/** Publishes the state of DRBD as a replication report and as findings, for volumes and for DRBD resources with other agents. */

import { readFileSync } from 'node:fs';
import { traitsOf } from '../../core/agent-kit/traits.ts';
import type { ResourceConfiguration } from '../../core/config/configuration.ts';
import type { Engine } from '../../core/engine.ts';
import { findingsAttribute, formatFindings } from '../../core/findings/report.ts';
import { sicknessOf } from '../../core/health/report.ts';
import { reportingNameOf } from '../../core/node/groups/replication-reports.ts';
import { formatReplicationReport, replicationAttribute } from '../../core/replication/report.ts';
import { type DrbdState, isInSync } from '../../core/volume/drbd-state.ts';
import {
  type DrbdOwner,
  type DrbdPeer,
  damage,
  drbdReport,
  heldAttribute,
  heldWrites,
} from '../../core/volume/report.ts';
import { nextPeerWait, type PeerWait } from '../../core/volume/rules.ts';
import { damageAttribute, type MarkerName, markerPath, scoreAttribute } from '../../core/volume/settings.ts';
import { drbdMinorsOf, minorsOf, readDrbdState } from '../../io/health/drbd.ts';
import { orElse } from '../../io/health/kernel-files.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Outline } from '../../ports/outlook.ts';
import type { AgentCall } from '../../ports/planner.ts';
import type { Directories } from '../../protocol/directories.ts';
import { procedureCapability } from '../../protocol/procedures.ts';
import type { Activity } from '../activity.ts';
import type { Driver } from '../driver/driver.ts';
import { isSetToStandby } from '../status/model-resources.ts';

export interface DrbdReportParts {
  readonly engine: Pick<Engine, 'node' | 'transport'>;
  readonly directories: Pick<Directories, 'runDir'>;
  readonly crm?:
    | { readonly calls: Readonly<Record<string, AgentCall>>; readonly outline?: Outline | undefined }
    | undefined;
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly driver: Pick<Driver, 'command'>;
  readonly drbd?: { minorsOf(resource: string): number[]; readDrbdState(minor: number): DrbdState | undefined };
}

const idleMs = 2000;

/** The wait of each device whose writes wait for the peer. */
export type PeerWaits = Map<number, PeerWait | undefined>;

/** Returns the values of the resource's private attributes. */
function attributesOf(
  parts: DrbdReportParts,
  waits: PeerWaits,
  resource: ResourceConfiguration,
): [report?: string | undefined, findings?: string | undefined, isHeld?: boolean] {
  const { engine, crm, directories, clock, drbd = { minorsOf, readDrbdState } } = parts;
  const { options, attributes } = engine.node;
  const { type, kind, args, written } = resource;
  const parameters = (kind === 'call' && crm?.calls[args[0] ?? '']?.parameters) || {};
  const minors = drbdMinorsOf(resource, parameters, drbd.minorsOf);
  const nowMs = clock.nowUs() / 1000;
  const states = minors.flatMap((minor) => {
    const state = drbd.readDrbdState(minor);
    waits.set(minor, state && nextPeerWait(waits.get(minor), state, nowMs));
    return state ?? [];
  });
  const state = states.find((one) => !isInSync(one)) ?? states[0];
  if (state === undefined) return [];
  const marker = (name: MarkerName): string | undefined =>
    orElse<string | undefined>(undefined, () => readFileSync(markerPath(directories.runDir, minors[0]!, name), 'utf8'));
  const owner: DrbdOwner =
    traitsOf(type).feature === 'volume' && !isInSync(state)
      ? { volume: written, hasDiverged: marker('diverged') !== undefined, attachFailure: marker('unattached') }
      : undefined;
  const isUp = engine.node.peer.presence === 'up';
  const sickness = isUp ? sicknessOf(attributes.peerHidden) : undefined;
  const peer: DrbdPeer = {
    name: options.peer,
    isUp,
    hasCurrentCopy: isUp && Number(attributes.peer.get(scoreAttribute(written))) > 0,
    isInStandby: isUp && isSetToStandby(engine.node, parts.crm?.outline, options.peer),
    sickness: sickness?.stage === 'recovering' ? undefined : sickness,
  };
  const held = minors.flatMap((minor) => heldWrites(waits.get(minor), peer, nowMs));
  const findings = [...held.slice(0, 1), ...(attributes.own.get(damageAttribute(written)) === '1' ? [damage] : [])];
  return [formatReplicationReport(drbdReport(state, owner, peer)), formatFindings(findings), held.length > 0];
}

/** Returns the time until the next call is due. */
export function publishDrbdReports(parts: DrbdReportParts, waits: PeerWaits): number | undefined {
  const { node, transport } = parts.engine;
  // A release without procedures reports nothing. Beside this node's report, that would forbid the moves of an upgrade.
  const isPeerMute =
    node.peer.presence === 'up' && !transport.peer?.capabilities.split(',').includes(procedureCapability);
  const publish = (name: string, value: string | undefined): void => {
    if (node.attributes.hidden.get(name) === value) return;
    void parts.driver.command({ verb: 'attribute', name, isHidden: true, ...(value && { value }) }, 'a check');
  };
  let dueMs: number | undefined;
  for (const { ownership, isShared, configuration } of node.groups) {
    if (ownership !== 'running' || configuration.roleOf !== undefined) continue;
    for (const resource of configuration.resources.filter(({ type }) => traitsOf(type).replication === 'drbd')) {
      dueMs = idleMs;
      const [report, findings, isHeld] = attributesOf(parts, waits, resource);
      publish(heldAttribute(reportingNameOf(resource)), isHeld ? '1' : undefined);
      publish(replicationAttribute(reportingNameOf(resource)), isPeerMute && isShared ? undefined : report);
      publish(findingsAttribute(reportingNameOf(resource)), findings);
    }
  }
  return dueMs;
}

/** Returns the function that ends the reports. */
export function followDrbd(activity: Activity, parts: DrbdReportParts): () => void {
  const waits: PeerWaits = new Map();
  return activity.follow({ intervalMs: 500, run: () => publishDrbdReports(parts, waits) });
}
