/**
 * Corrects the findings of `crm doctor` about the CIB for a pair with a witness, which the CIB does not show. The
 * witness's current problems need no rule here, because they are part of the cluster's verdict.
 */
import type { StatusReport } from '../../../protocol/status.ts';
import type { Finding } from './checked-configuration.ts';
import { noFenceDeviceId } from './fencing.ts';

/** These findings assume that no third vote decides a split, or that only a device permits a takeover. */
const settledByWitness: ReadonlySet<string> = new Set([
  noFenceDeviceId,
  'fencing-off-with-data',
  'quorum-ignored-without-fencing',
  'no-takeover-without-quorum',
  'node-without-fence-device',
]);

export function withWitness(found: readonly Finding[], { witness, protection }: StatusReport): readonly Finding[] {
  if (witness === undefined || !witness.nodes.every(({ bound }) => bound)) return found;
  // The nodes race to fence each other only after a fallback on their devices.
  const mayRace = witness.fallback !== undefined;
  const kept = found.filter(({ id }) => !settledByWitness.has(id) && (mayRace || id !== 'fence-race'));
  if (protection.state !== 'UNPROTECTED') return kept;
  const data = found.find(({ id }) => id === 'fencing-off-with-data');
  const unenforced: Finding = {
    id: 'witness-unenforced',
    severity: data === undefined ? 'warning' : 'error',
    about: data?.about ?? 'witness',
    reason: protection.reason,
    fix: witness.nodes[0]?.whyUnenforced ?? protection.advice,
  };
  return [...kept, unenforced];
}
