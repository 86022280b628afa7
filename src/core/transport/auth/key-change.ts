/**
 * Checks whether new authkeys may be applied to a running pair, before the daemon reloads them. Two changes would cut
 * the pair apart and are refused: signing with a key that the peer does not accept, and dropping the key with which the
 * peer signs. That upholds L7 (quiet upgrades). If the peer has not been heard, nothing is refused.
 */

import { failure, type Result, success } from '../../base/result.ts';
import type { Authentication, AuthenticationKey } from '../../config/configuration.ts';
import type { TransportPeer, TransportState } from '../state.ts';
import { keyOf } from './mac.ts';
import { heartbeatMethods, isSameKey } from './peer-keys.ts';

/**
 * Succeeds if `next` may replace the current keys. `peer.signsWith` is the index of the key on the peer's last
 * keepalive, and `sendIndex` that of the key with which this node signs. Problem codes: keys-drop-peers-key,
 * keys-peer-lacks, keys-peer-differs, keys-peer-does-not-say, keys-heartbeat-cannot.
 */
export function checkKeyChange(state: TransportState, next: Authentication): Result<void> {
  const { peer, authentication } = state;
  if (peer?.signsWith === undefined) return success(undefined);
  const used = keyOf(authentication, peer.signsWith);
  const kept = keyOf(next, peer.signsWith);
  if (used !== undefined && !isEqualKey(used, kept)) {
    return failure('keys-drop-peers-key', { peer: peer.name, index: peer.signsWith });
  }
  const sending = keyOf(next, next.sendIndex)!;
  const signsAlready = isEqualKey(sending, keyOf(authentication, authentication.sendIndex));
  // The peer certainly accepts the key that we use now, and the one that it uses itself.
  if (signsAlready || isEqualKey(sending, used)) return success(undefined);
  return checkSendingKey(state, peer, sending);
}

/** Checks a new signing key against the list of keys and fingerprints in the peer's keepalives (`peer.keys`). */
function checkSendingKey(state: TransportState, peer: TransportPeer, sending: AuthenticationKey): Result<void> {
  const fields = { peer: peer.name, index: sending.index };
  // The peer does not list its keys in its keepalives, so it is unknown whether it would accept this one.
  if (peer.keys === undefined) {
    // `accepted` means that a keepalive of the peer has been accepted, so its product is known.
    const isHeartbeat = peer.accepted && !peer.pairbeat;
    if (isHeartbeat && !heartbeatMethods.includes(sending.method)) {
      return failure('keys-heartbeat-cannot', { ...fields, method: sending.method });
    }
    return failure('keys-peer-does-not-say', fields);
  }
  // The peer lists a key with the same index, method and fingerprint, so it has the same secret.
  if (isSameKey(peer.keys, sending, state.options.hashes)) return success(undefined);
  const numbers = peer.keys.statement.accepts.map(({ index }) => index);
  if (numbers.includes(sending.index)) return failure('keys-peer-differs', fields);
  return failure('keys-peer-lacks', { ...fields, accepts: numbers.join(' ') });
}

export function isEqualKey(left: AuthenticationKey, right: AuthenticationKey | undefined): boolean {
  return left.index === right?.index && left.method === right.method && left.secret === right.secret;
}
