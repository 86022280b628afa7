/**
 * The fast path for sending a keepalive, used by send.ts. An unchanged keepalive differs from the previous one only in
 * its sequence number. So the encoded bytes are kept, and only the number is overwritten before they are signed again.
 *
 * The head is the unchanging first fields of a keepalive, and the environment holds its time and load average.
 */
import { isSigningKey, keyOf } from '../auth/mac.ts';
import { signBody } from '../auth/packet.ts';
import type { Message } from '../codec/message.ts';
import { encodeNetstringBody, netstringStart } from '../codec/netstring.ts';
import type { KeepaliveHead, TransportState } from '../state.ts';

/**
 * Returns the previous keepalive with the new sequence number, signed. Returns `undefined` if anything else has
 * changed, or the packet must be encrypted or compressed. `head.encoded` exists only once the head has been used twice.
 * The caller must check that the format is netstring.
 */
export function renumberKeepalive(
  state: TransportState,
  head: KeepaliveHead,
  sequence: number,
): { readonly message: Message; readonly bytes: Uint8Array } | undefined {
  const { lastKeepalive: previous, authentication, options } = state;
  if (previous?.head !== head || previous.environment !== state.environment || head.encoded === undefined)
    return undefined;
  const key = keyOf(authentication, authentication.sendIndex);
  if (key === undefined || !isSigningKey(key) || options.compression?.wholeMessage === true) return undefined;
  const at = head.fields.length;
  const value = sequence.toString(16);
  const former = previous.fields[at]!;
  // A number with more digits would shift the bytes after it, so the keepalive must then be encoded anew.
  if (former.name !== 'seq' || former.value.length !== value.length) return undefined;
  previous.body ??= encodeNetstringBody(previous);
  // The digits follow `<length>:(0)seq=`, where the length is that of the text after the colon: the 7 characters of
  // `(0)seq=` plus the digits.
  const digitsAt = netstringStart.length + head.encoded.netstring.length + `${value.length + 7}:(0)seq=`.length;
  for (let digit = 0; digit < value.length; digit++) previous.body[digitsAt + digit] = value.charCodeAt(digit);
  const fields = previous.fields.slice();
  fields[at] = { name: 'seq', value };
  return { message: { fields }, bytes: signBody(previous.body, key, options.hashes) };
}
