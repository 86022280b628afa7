/**
 * Encodes and decodes the messages of corosync-qnetd that Pairbeat uses. It does no I/O.
 *
 * A message is `u16 type, u32 length`, followed by options of the form `u16 option, u16 length, value`. All integers
 * are big-endian. A reply carries the sequence number of its request.
 */

const clientTypes = { preinit: 0, startTls: 2, init: 3, setOption: 6, echo: 8, nodeList: 10, voteInfoReply: 15 };
const serverTypes: Readonly<Record<number, ServerMessage['type']>> = {
  1: 'preinitReply',
  4: 'initReply',
  5: 'serverError',
  7: 'setOptionReply',
  9: 'echoReply',
  11: 'nodeListReply',
  14: 'voteInfo',
};
const options = {
  sequence: 0,
  clusterName: 1,
  tls: 2,
  clientCertificate: 3,
  error: 6,
  nodeId: 9,
  algorithm: 11,
  heartbeat: 12,
  ring: 13,
  nodeInfo: 17,
  listType: 18,
  vote: 19,
  tieBreaker: 21,
  keepActive: 23,
};
const fiftyFiftySplit = 1;
const tieBreakerByNodeId = 3;
const listTypes = { configuration: 0, membership: 2 };
const headerBytes = 6;
const optionHeaderBytes = 4;
/** The server's own default limit for a message. */
export const messageBytesMax = 32_768;

/** The votes that decide something. The others mean "ask later", "wait" and "no change". */
export const votes = { ack: 1, nack: 2 } as const;
export const serverErrors = {
  none: 0,
  initRequired: 11,
  invalidHeartbeat: 13,
  tieBreakerDiffers: 15,
  algorithmDiffers: 16,
  duplicateNodeId: 17,
} as const;

/** Identifies one membership. The server repeats it in each vote about that membership. */
export interface RingId {
  readonly nodeId: number;
  readonly sequence: bigint;
}

export type ClientMessage =
  | { readonly type: 'preinit'; readonly clusterName: string }
  | { readonly type: 'startTls' | 'keepActive' | 'echo' | 'voteInfoReply' }
  | {
      readonly type: 'init';
      readonly nodeId: number;
      readonly tieBreakerId: number;
      readonly heartbeatMs: number;
      readonly ring: RingId;
    }
  | { readonly type: 'configuration'; readonly nodeIds: readonly number[] }
  | { readonly type: 'membership'; readonly nodeIds: readonly number[]; readonly ring: RingId };

export interface ServerMessage {
  readonly type:
    | 'preinitReply'
    | 'initReply'
    | 'serverError'
    | 'setOptionReply'
    | 'echoReply'
    | 'nodeListReply'
    | 'voteInfo'
    | 'unknown';
  readonly sequence?: number;
  readonly supportsTls?: boolean;
  readonly requiresTls?: boolean;
  readonly requiresCertificate?: boolean;
  readonly error?: number;
  readonly vote?: number;
  readonly ring?: RingId;
  readonly keepsActive?: boolean;
}

export function encode(message: ClientMessage, sequence: number): Buffer {
  const [type, ...values] = typeAndOptions(message);
  const body = Buffer.concat([option(options.sequence, integer(sequence, 4)), ...values]);
  return Buffer.concat([integer(type, 2), integer(body.length, 4), body]);
}

function typeAndOptions(message: ClientMessage): [number, ...Buffer[]] {
  switch (message.type) {
    case 'preinit':
      return [clientTypes.preinit, option(options.clusterName, Buffer.from(message.clusterName))];
    case 'init':
      return [
        clientTypes.init,
        option(options.nodeId, integer(message.nodeId, 4)),
        option(options.algorithm, integer(fiftyFiftySplit, 2)),
        option(options.heartbeat, integer(message.heartbeatMs, 4)),
        option(options.tieBreaker, integer(tieBreakerByNodeId, 1), integer(message.tieBreakerId, 4)),
        ringOption(message.ring),
      ];
    case 'keepActive':
      return [clientTypes.setOption, option(options.keepActive, integer(1, 1))];
    case 'configuration':
      return [clientTypes.nodeList, ...listOptions(listTypes.configuration, message.nodeIds)];
    case 'membership':
      return [clientTypes.nodeList, ringOption(message.ring), ...listOptions(listTypes.membership, message.nodeIds)];
    default:
      return [clientTypes[message.type]];
  }
}

function listOptions(listType: number, nodeIds: readonly number[]): Buffer[] {
  const nodes = nodeIds.map((id) => option(options.nodeInfo, option(options.nodeId, integer(id, 4))));
  return [option(options.listType, integer(listType, 1)), ...nodes];
}

function ringOption({ nodeId, sequence }: RingId): Buffer {
  const sequenceBytes = Buffer.alloc(8);
  sequenceBytes.writeBigUInt64BE(sequence);
  return option(options.ring, integer(nodeId, 4), sequenceBytes);
}

function option(id: number, ...parts: Buffer[]): Buffer {
  const value = Buffer.concat(parts);
  return Buffer.concat([integer(id, 2), integer(value.length, 2), value]);
}

function integer(value: number, bytes: number): Buffer {
  const buffer = Buffer.alloc(bytes);
  buffer.writeUIntBE(value, 0, bytes);
  return buffer;
}

export interface Decoded {
  readonly messages: readonly ServerMessage[];
  /** The start of an incomplete message. The caller puts it before the next bytes that it receives. */
  readonly rest: Buffer;
}

/** Decodes all complete messages. Returns undefined if a message is malformed or announces too great a length. */
export function decode(bytes: Buffer): Decoded | undefined {
  const messages: ServerMessage[] = [];
  let rest = bytes;
  while (rest.length >= headerBytes) {
    const end = headerBytes + rest.readUInt32BE(2);
    if (end > messageBytesMax) return undefined;
    if (end > rest.length) break;
    const message = decodeMessage(rest.readUInt16BE(0), rest.subarray(headerBytes, end));
    if (message === undefined) return undefined;
    messages.push(message);
    rest = rest.subarray(end);
  }
  return { messages, rest };
}

interface OptionReader {
  readonly bytes: number;
  readonly read: (value: Buffer) => Partial<ServerMessage>;
}

/** The options that Pairbeat reads. All others are skipped, as the protocol requires. */
const optionReaders: Readonly<Record<number, OptionReader>> = {
  [options.sequence]: { bytes: 4, read: (value) => ({ sequence: value.readUInt32BE() }) },
  [options.tls]: { bytes: 1, read: (value) => ({ supportsTls: value[0] !== 0, requiresTls: value[0] === 2 }) },
  [options.clientCertificate]: { bytes: 1, read: (value) => ({ requiresCertificate: value[0] === 1 }) },
  [options.error]: { bytes: 2, read: (value) => ({ error: value.readUInt16BE() }) },
  [options.vote]: { bytes: 1, read: (value) => ({ vote: value.readUInt8() }) },
  [options.keepActive]: { bytes: 1, read: (value) => ({ keepsActive: value.readUInt8() === 1 }) },
  [options.ring]: {
    bytes: 12,
    read: (value) => ({ ring: { nodeId: value.readUInt32BE(), sequence: value.readBigUInt64BE(4) } }),
  },
};

function decodeMessage(type: number, body: Buffer): ServerMessage | undefined {
  let message: ServerMessage = { type: serverTypes[type] ?? 'unknown' };
  let rest = body;
  while (rest.length > 0) {
    if (rest.length < optionHeaderBytes) return undefined;
    const end = optionHeaderBytes + rest.readUInt16BE(2);
    if (end > rest.length) return undefined;
    const reader = optionReaders[rest.readUInt16BE(0)];
    if (reader !== undefined) {
      if (end !== optionHeaderBytes + reader.bytes) return undefined;
      message = { ...message, ...reader.read(rest.subarray(optionHeaderBytes, end)) };
    }
    rest = rest.subarray(end);
  }
  return message;
}
