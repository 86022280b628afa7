/** Tests the qnetd codec with bytes from a real server, and with random input. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decode, encode, messageBytesMax, type ServerMessage } from '../../../../../src/io/witness/qnetd/codec.ts';

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(' ', ''), 'hex');
const digits = (value: number | bigint, bytes: number): string => value.toString(16).padStart(2 * bytes, '0');
const option = (id: number, value: string): string => digits(id, 2) + digits(value.length / 2, 2) + value;
const frame = (type: number, body: string): Buffer => hex(digits(type, 2) + digits(body.length / 2, 4) + body);

const u32 = fc.integer({ min: 0, max: 2 ** 32 - 1 });
const ring = fc.record({ nodeId: u32, sequence: fc.bigInt(0n, 2n ** 64n - 1n) });
const unknownOption = fc
  .tuple(fc.integer({ min: 24, max: 65_535 }), fc.uint8Array({ maxLength: 40 }))
  .map(([id, value]) => option(id, Buffer.from(value).toString('hex')));
const voteInfo = fc.tuple(u32, fc.nat(5), ring, unknownOption).map(([sequence, vote, ringId, unknown]) => {
  const ringOption = option(13, digits(ringId.nodeId, 4) + digits(ringId.sequence, 8));
  return {
    bytes: frame(14, option(0, digits(sequence, 4)) + unknown + option(19, digits(vote, 1)) + ringOption),
    message: { type: 'voteInfo', sequence, vote, ring: ringId },
  };
});

describe('decoding', () => {
  it('reads a refusal by qnetd 3.0.3', () => {
    const reply = '00040000002a000600020011000000040000000100070004000080000008000400008000000a00080000000100020003';
    expect(decode(hex(reply))?.messages).toEqual([{ type: 'initReply', error: 17, sequence: 1 }]);
  });

  it('gives the same messages however the stream is cut, and skips unknown options', async () => {
    await fc.assert(
      fc.property(fc.array(voteInfo), fc.integer({ min: 1, max: 200 }), (sent, size) => {
        const stream = Buffer.concat(sent.map(({ bytes }) => bytes));
        const received: ServerMessage[] = [];
        let rest: Buffer = Buffer.alloc(0);
        for (let start = 0; start < stream.length; start += size) {
          const decoded = decode(Buffer.concat([rest, stream.subarray(start, start + size)]));
          if (decoded === undefined) throw new Error('malformed');
          received.push(...decoded.messages);
          rest = decoded.rest;
        }
        expect(received).toEqual(sent.map(({ message }) => message));
        expect(rest).toHaveLength(0);
      }),
    );
  });

  it('never throws on a damaged message, and never waits for more than the limit', async () => {
    await fc.assert(
      fc.property(voteInfo, fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 4 }), ({ bytes }, changes) => {
        const damaged = Buffer.from(bytes);
        for (const [index, value] of changes) damaged[index % damaged.length] = value;
        const rest = decode(Buffer.concat([damaged, Buffer.alloc(messageBytesMax, 0xff)]))?.rest;
        expect(rest?.length ?? 0).toBeLessThan(messageBytesMax);
      }),
      { numRuns: 2000 },
    );
  });

  it.each([
    ['a length above the limit, from the header alone', hex('000e 00008000')],
    ['an option that is longer than its message', frame(14, '0013000201')],
    ['half an option header', frame(14, '0013')],
    ['a vote of two bytes', frame(14, option(19, '0001'))],
    ['the greeting of an ssh server', Buffer.from('SSH-2.0-OpenSSH_9.2\r\n')],
  ])('rejects %s', (_title, bytes) => expect(decode(bytes)).toBeUndefined());
});

describe('encoding', () => {
  it('names the algorithm and an explicit tie-breaker in INIT', () => {
    const init = {
      type: 'init',
      nodeId: 2,
      tieBreakerId: 1,
      heartbeatMs: 1000,
      ring: { nodeId: 2, sequence: 1n },
    } as const;
    const body = [
      option(0, '00000007'),
      option(9, '00000002'),
      option(11, '0001'),
      option(12, '000003e8'),
      option(21, '0300000001'),
      option(13, '000000020000000000000001'),
    ];
    expect(encode(init, 7)).toEqual(frame(3, body.join('')));
  });

  it('writes lists from which the sequence number and the ring ID can be read again', async () => {
    await fc.assert(
      fc.property(u32, ring, fc.array(u32), (sequence, ringId, nodeIds) => {
        const decoded = decode(encode({ type: 'membership', nodeIds, ring: ringId }, sequence));
        expect(decoded).toEqual({ messages: [{ type: 'unknown', sequence, ring: ringId }], rest: Buffer.alloc(0) });
      }),
    );
  });
});
