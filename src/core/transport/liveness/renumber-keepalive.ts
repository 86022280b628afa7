/**
 * A keepalive that says what the last one said differs from it in its number alone. So its bytes are kept, and all that is
 * left to do is to write the number and to sign.
 */
import { isSigningKey, keyOf } from '../auth/mac.ts';
import { signBody } from '../auth/packet.ts';
import type { Message } from '../codec/message.ts';
import { encodeNetstringBody, netstringStart } from '../codec/netstring.ts';
import type { KeepaliveHead, TransportState } from '../state.ts';

/** `undefined`: something else is different, or it needs more than a signature. The caller vouches for the netstring form. */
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
  if (former.name !== 'seq' || former.value.length !== value.length) return undefined;
  previous.body ??= encodeNetstringBody(previous);
  // Behind `<length>:(0)seq=`, the length being that of the text behind the colon.
  const digitsAt = netstringStart.length + head.encoded.netstring.length + `${value.length + 7}:(0)seq=`.length;
  for (let digit = 0; digit < value.length; digit++) previous.body[digitsAt + digit] = value.charCodeAt(digit);
  const fields = previous.fields.slice();
  fields[at] = { name: 'seq', value };
  return { message: { fields }, bytes: signBody(previous.body, key, options.hashes) };
}
