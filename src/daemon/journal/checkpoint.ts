/**
 * Builds the checkpoint with which each journal segment begins. It has the state of the node machine, from which a
 * replay continues, and a summary of the transport for people who read the journal. It contains no keys.
 *
 * The journal records the daemon's events and decisions in files called segments. The node machine is the daemon's pure
 * state machine for membership, fencing and resources. The transport is its state machine for packets and keepalives.
 * `step` counts the events handled so far, and `digest` is a hash of the state that a replay can be compared with.
 */
import type { Engine } from '../../core/engine.ts';
import type { StepWriter } from '../../core/journal/recording/step-writer.ts';
import { transportView } from '../../core/transport/view.ts';
import type { CheckpointContent } from '../../io/journal/journal.ts';

export function checkpointOf({ node, transport }: Engine, steps: Pick<StepWriter, 'checkpoint'>): CheckpointContent {
  const { step, digest, node: dumped } = steps.checkpoint(node);
  return { state: { node: dumped, transport: transportView(transport) }, step, digest };
}
