/**
 * Builds the head of a keepalive: all its fields in order, except the sequence number, generation and time, which
 * send.ts appends. The head rarely changes, so it is cached as fields and as bytes, and rebuilt only when one of its
 * inputs differs.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run. The fields with `pb`
 * are Pairbeat's additions: `pbver` its protocol version, `pbcaps` its capabilities, `pbto` the peer generation that it
 * has accepted, `pbsees` how it sees the peer, `pbkeys` its key fingerprints, `pblife` the IDs of both incarnations,
 * and `pbinc` the name under which this node's guardian reports if the daemon dies. The refusal fields are rare:
 * `pbold` tells the peer that it is rejected as outdated, and `pbread` confirms such a rejection. `pbshort` marks a
 * short keepalive that precedes one which needs several datagrams.
 */

import { encodeHead } from '../auth/packet.ts';
import { ownKeyStatement } from '../auth/peer-keys.ts';
import type { Field, Message } from '../codec/message.ts';
import { netstringBytes } from '../codec/netstring.ts';
import { type Receiver, receiverOf, statusReceiverOf } from '../receiver.ts';
import type { KeepaliveHead, PeerVisibility, TransportState } from '../state.ts';
import { incarnationField } from './guardian-report.ts';
import { refusalFields } from './stale-incarnation.ts';

export function keepaliveHead(state: TransportState): KeepaliveHead {
  const { advertised, options, generation } = state;
  const keys = ownKeyStatement(state);
  // This text serves only to detect changes. It includes the refusal fields, so that they too rebuild the head.
  const receiver = statusReceiverOf(state);
  const incarnationIds = `${receiver.incarnationId}${refusalFields(state).map(({ value }) => ` ${value}`)}`;
  const from = {
    advertised,
    options,
    accepted: receiver.generation,
    seen: visibilityOf(state),
    keys,
    generation,
    incarnationIds,
  };
  const known = state.keepaliveHead;
  if (known !== undefined && hasSameInputs(known.from, from)) {
    // `encoded` is the finished form for sending, and is worth building only for a head that repeats. `bytes` is a
    // size.
    known.encoded ??= encodeHead(known.fields);
    return known;
  }
  const fields = keepaliveFields(state, advertised.fields);
  state.keepaliveHead = { fields, encoded: undefined, bytes: netstringBytes(fields), from };
  return state.keepaliveHead;
}

/**
 * Returns the fields of a keepalive. `extra` holds the fields of the resource logic, such as the states of the groups.
 */
export function keepaliveFields(state: TransportState, extra: readonly Field[]): Field[] {
  // `advertised` is what the resource logic last asked to have sent. Heartbeat calls the status `st` and the deadtime
  // `dt`.
  const { status, deadtimeMs } = state.advertised;
  return [
    { name: 't', value: 'status' },
    { name: 'st', value: status },
    { name: 'dt', value: deadtimeMs.toString(16) },
    { name: 'protocol', value: '1' },
    ...withoutStamped(extra).filter(({ name }) => !statusNames.has(name)),
    ...pairbeatFields(state, statusReceiverOf(state)),
    { name: 'pbkeys', value: ownKeyStatement(state) },
    incarnationField(state),
    ...refusalFields(state),
    ...senderFields(state),
  ];
}

export function senderFields({ options, localUuid }: TransportState): Field[] {
  return [
    { name: 'src', value: options.localNode },
    { name: 'srcuuid', value: localUuid },
  ];
}

/** Returns the fields that Heartbeat 3 ignores and a Pairbeat peer needs. See docs/internals/wire-protocol.md. */
export function pairbeatFields(state: TransportState, receiver: Receiver = receiverOf(state)): Field[] {
  const { capabilities } = state.options;
  const fields: Field[] = [{ name: 'pbver', value: '1' }];
  if (capabilities.length > 0) fields.push({ name: 'pbcaps', value: capabilities.join(',') });
  fields.push(
    { name: 'pbto', value: receiver.generation.toString(16) },
    { name: 'pblife', value: `${state.incarnationId} ${receiver.incarnationId || '0'}` },
    { name: 'pbsees', value: visibilityOf(state) },
  );
  return fields;
}

/** The fields that only the transport may write. They are removed from all other input. */
// biome-ignore format: one name a line would say no more
const stampedNames: ReadonlySet<string> = new Set([
  't', 'dest', 'destuuid', 'src', 'srcuuid', 'seq', 'hg', 'ts', 'ld', 'ttl', 'auth', 'pbver', 'pbcaps', 'pbto', 'pbsees', 'pbkeys',
  'pbinc', 'pblife', 'pbold', 'pbread', 'pbshort',
]);
const statusNames: ReadonlySet<string> = new Set(['st', 'dt', 'protocol']);

export function withoutStamped(fields: Message['fields']): Field[] {
  return fields.filter(({ name }) => !stampedNames.has(name));
}

function hasSameInputs(left: KeepaliveHead['from'], right: KeepaliveHead['from']): boolean {
  return (
    left.advertised === right.advertised &&
    left.options === right.options &&
    left.accepted === right.accepted &&
    left.seen === right.seen &&
    left.keys === right.keys &&
    left.generation === right.generation &&
    left.incarnationIds === right.incarnationIds
  );
}

function visibilityOf({ peer }: TransportState): PeerVisibility {
  if (peer === undefined || peer.heard === 'never') return 'init';
  return peer.heard === 'up' ? 'up' : 'dead';
}
