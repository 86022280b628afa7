/**
 * The message with which two nodes renew each other's lease. Each message is a request and a grant at once: it carries
 * the time at which it was sent, and echoes that time from the last message that its sender received. It also has the
 * sender's whole state, so a lost message does no harm. docs/internals/wire-protocol.md lists the fields.
 */
import type { Microseconds } from '../base/types.ts';
import { type Message, messageOf, textOf } from '../transport/codec/message.ts';
import { decodeSourceStatement, encodeSourceStatement, type SourceStatement } from './source-statement.ts';
import { decodeTerms, type LeaseTerms, termsFields } from './terms.ts';
import { type TakeoverAbility, takeoverAbilities } from './view.ts';

/** The entry in `pbcaps` of a node that answers these messages. Other nodes are sent none. */
export const leaseCapability = 'lease';
const messageType = 'pblease';

const flags = [
  'stored',
  'votes',
  'claims',
  'cedes',
  'holdsCession',
  'noWitness',
  'noWatchdog',
  'unmanaged',
  'outvoted',
  'hasDevice',
  'deviceWorks',
  'witnessAway',
  'free',
  'noWait',
  'sick',
  'rescues',
] as const;
/**
 * - `stored`: the terms of the echoed message are on the sender's disk.
 * - `votes`: the sender uses the witness's vote.
 * - `claims`: its latest request to a witness with state asks for the vote, so an answer may still give it one.
 * - `cedes`: the sender has ceded its vote to the receiver.
 * - `holdsCession`: the sender may still be using the receiver's vote.
 * - `noWitness`: the sender cannot reach the witness.
 * - `noWatchdog`: the sender's terms name address lifetimes, and it has no watchdog that could take their place.
 * - `unmanaged`: the sender runs an unmanaged resource that may run on only one node.
 * - `outvoted`: the witness has last told the sender that the receiver has the vote.
 * - `hasDevice`: the sender has fence devices on which the pair may fall back. `deviceWorks`: one of them answers.
 * - `witnessAway`: it has been without the witness for long enough to do that.
 * - `free`: it has done that, and needs no lease.
 * - `noWait`: it would take over without waiting for its fence devices. Only the status uses that.
 * - `sick`: its host could probably not start the receiver's services.
 * - `rescues`: it could take a service over from the sick receiver.
 */
export type LeaseFlag = (typeof flags)[number];

export interface LeaseStatement {
  /** The ID of the sender's configured witness, or the empty text. */
  readonly witness: string;
  readonly terms: LeaseTerms | undefined;
  /** The number of resources that the sender runs and that may run on only one node. */
  readonly serves: number;
  readonly ability: TakeoverAbility;
  readonly flags: readonly LeaseFlag[];
  /** Absent from release 1.0.0. */
  readonly source?: SourceStatement;
}

export interface LeaseMessage extends LeaseStatement {
  /** Grows with each message of a daemon, so that a delayed one is recognized. */
  readonly number: number;
  readonly sentUs: Microseconds;
  /** `sentUs` of the last message that the sender has received, or 0. */
  readonly echoUs: Microseconds;
  /** How many messages are to follow in this exchange. Three in all renew both leases at the same moment. */
  readonly replies: number;
}

export const isLeaseMessage = (message: Message): boolean => textOf(message, 't') === messageType;

export function statementFields(statement: LeaseStatement): Record<string, string> {
  return {
    witness: statement.witness === '' ? '-' : statement.witness,
    ...termsFields(statement.terms),
    state: [statement.serves, statement.ability, ...statement.flags].join(' '),
    ...(statement.source && { source: encodeSourceStatement(statement.source) }),
  };
}

export function encodeLeaseMessage(message: LeaseMessage): Message {
  const { number, sentUs, echoUs, replies } = message;
  return messageOf(messageType, { turn: `${number} ${sentUs} ${echoUs} ${replies}`, ...statementFields(message) });
}

export function decodeLeaseMessage(message: Message): LeaseMessage | undefined {
  const turn = /^(\d{1,15}) (\d{1,16}) (\d{1,16}) ([0-2])$/.exec(textOf(message, 'turn') ?? '');
  const [serves = '', ability, ...given] = (textOf(message, 'state') ?? '').split(' ');
  const witness = textOf(message, 'witness');
  const source = textOf(message, 'source');
  if (turn === null || witness === undefined || !/^\d{1,9}$/.test(serves)) return undefined;
  return {
    number: Number(turn[1]),
    sentUs: Number(turn[2]),
    echoUs: Number(turn[3]),
    replies: Number(turn[4]),
    witness: witness === '-' ? '' : witness,
    terms: decodeTerms(textOf(message, 'terms') ?? '', textOf(message, 'watchdog') ?? ''),
    serves: Number(serves),
    ability: takeoverAbilities.find((known) => known === ability) ?? 'unbound',
    flags: flags.filter((flag) => given.includes(flag)),
    ...(source === undefined ? {} : { source: decodeSourceStatement(source) }),
  };
}
