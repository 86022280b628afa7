/**
 * The messages of `pairbeat rotate-key`: the result of each step, and the commands that the operator must run for the
 * peer, ready to be copied.
 *
 * `next` is the number of the new key, and `old` that of the key that it replaces. `awaited` is the step that the peer
 * must perform: accept the new key, sign with it, or remove the old one.
 */

import type { KeyRotation, RotationStep } from '../../../admin/keys/authkeys-text.ts';
import type { NodeReport } from '../../../protocol/status.ts';
import type { Awaited } from './rotation.ts';

export interface Instruction {
  readonly text: string;
  readonly commands: readonly string[];
}

export function stepText(step: RotationStep, { next, old }: KeyRotation, method: string, backup: string): string {
  switch (step) {
    case 'add':
      return `1. Added key ${next} (${method}) to authkeys. This node accepts it, and still signs with key ${old}.`;
    case 'sign':
      return `2. This node now signs with key ${next}, and still accepts key ${old}.`;
    case 'remove':
      return `3. This node no longer accepts key ${old}. ${backup} still contains it: delete that file when the rotation is complete.`;
  }
}

export const plannedText: Readonly<Record<RotationStep, (rotation: KeyRotation) => string>> = {
  add: ({ next, old }) => `would add key ${next} to authkeys, and accept it in addition to key ${old}`,
  sign: ({ next }) => `would begin to sign with key ${next}`,
  remove: ({ old }) => `would remove key ${old} from authkeys`,
};

/** Returns what the operator must do for the peer. `copy` is the path of the authkeys file to copy there. */
export function instructionFor(awaited: Awaited, peer: NodeReport, { next }: KeyRotation, copy: string): Instruction {
  const { name } = peer;
  const target = `root@${name}`;
  if (peer.product === 'heartbeat') {
    return {
      text: `${name} runs Heartbeat 3, which does not report the keys that it accepts. So it must sign with key ${next} first. Its authkeys needs both keys, with "auth ${next}" above them (--peer-file writes such a file). Copy and reload it:`,
      commands: [`scp -p ${copy} ${target}:/etc/ha.d/authkeys`, `ssh ${target} service heartbeat reload`],
    };
  }
  const continueCommand = `ssh ${target} pairbeat rotate-key`;
  switch (awaited) {
    case 'peer-accepts':
      return {
        text: `Copy the new key to ${name}, and continue there:`,
        commands: [`scp -p ${copy} ${target}:/etc/ha.d/authkeys`, continueCommand],
      };
    case 'peer-signs':
      return { text: `${name} must also sign with key ${next}:`, commands: [continueCommand] };
    case 'peer-removes':
      return { text: `This node is done; ${name} still accepts the old key:`, commands: [continueCommand] };
  }
}

export function doneText({ next, old }: KeyRotation, peer: NodeReport): string {
  const both = `Key ${next} has replaced key ${old}.`;
  if (peer.product !== 'heartbeat') return `${both} Neither node accepts key ${old} any more.`;
  return `${both} ${peer.name} runs Heartbeat 3, and may still accept key ${old}. Remove its line there, then run "service heartbeat reload".`;
}
