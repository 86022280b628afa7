/**
 * Lets `pairbeat replay` follow a journal written by the build of commit 0373321f or earlier. A replay feeds the
 * recorded events to the node machine (the daemon's pure logic), and compares the effects that it returns with the
 * recorded ones. The machine has gained two effects since then: at boot it asks a fence device for the peer's
 * power state, and it writes what it knows of the peer to peer-contact.json. An older journal cannot contain them, so
 * replay.ts leaves them out of the comparison. Otherwise every such replay would stop at its first step.
 */

import type { NodeEffect } from '../../node/effects.ts';
import type { NodeEvent } from '../../node/events.ts';
import { peerContactFile } from '../../node/fencing/predecessor-state.ts';
import type { stepNode } from '../../node/step.ts';

/**
 * Returns whether a checkpoint was written before the two effects existed. The field `contactRecorded` came with them.
 */
export function predatesAddedEffects(checkpoint: unknown): boolean {
  return (checkpoint as { fencing?: { contactRecorded?: unknown } }).fencing?.contactRecorded === undefined;
}

/** Returns a step function that drops the added effects. */
export function withoutAddedEffects(step: typeof stepNode): typeof stepNode {
  return (state, event) => {
    const effects = step(state, event);
    // A `persist` effect writes a state file, and takes the next record ID to identify that write. Counting back for
    // the dropped effects keeps the later IDs equal to the recorded ones.
    state.nextRecordId -= effects.filter(isContactRecord).length;
    return effects.filter((effect) => !isContactRecord(effect) && !isPowerQueryAtBoot(effect, event));
  };
}

function isContactRecord(effect: NodeEffect): boolean {
  return effect.type === 'persist' && effect.name === peerContactFile;
}

function isPowerQueryAtBoot(effect: NodeEffect, event: NodeEvent): boolean {
  return effect.type === 'probeFenceDevice' && effect.power === true && event.type === 'boot';
}
