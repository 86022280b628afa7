/** Facts for the gate. Unchanged, they permit node1 to start a group that it owns and that its peer reports as stopped. */
import { nodeName } from '../../../../../src/core/base/types.ts';
import type { OwnershipFacts, PeerFacts, StartFacts } from '../../../../../src/core/node/ownership/gate.ts';

const node1 = nodeName('node1');

export function facts(
  changes: Partial<Omit<OwnershipFacts, 'peer'>> = {},
  peer: Partial<PeerFacts> = {},
): OwnershipFacts {
  return {
    mayAct: true,
    ownState: 'stopped',
    withdrawnAtVersion: 0,
    ownerByUs: node1,
    self: node1,
    confirmedStoppedBy: undefined,
    ...changes,
    peer: {
      presence: 'up',
      generation: 5,
      fresh: true,
      reportVersion: 9,
      ack: 4,
      statement: { ownership: 'stopped', owner: node1 },
      failedStop: false,
      guardian: 'unknown',
      guardianIncarnation: '',
      silentSinceUs: 1000,
      deadtimeMs: 300,
      linkViewVersion: 2,
      initdeadPassed: false,
      fencingRequired: false,
      proof: undefined,
      ...peer,
    },
  };
}

export function startFacts(changes: Partial<StartFacts>): StartFacts {
  const conditions = {
    awaitsResources: false,
    lacksInstance: false,
    isBackingOff: false,
    isWithheld: false,
    isCutOff: false,
  };
  return { group: facts(), heldAtVersion: 0, exclusiveRoles: [], breaksLeaseTerms: false, ...conditions, ...changes };
}
