/** Tests that the caches of the encoder and the decoder change no byte and no field. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createPacketMemo, encodeHead, encodePacket, openPacket } from '../../../../src/core/transport/auth/packet.ts';
import { type Field, type Message, textOf } from '../../../../src/core/transport/codec/message.ts';
import {
  createFieldMemo,
  decodeNetstring,
  encodeNetstringBody,
} from '../../../../src/core/transport/codec/netstring.ts';
import { step } from '../../../../src/core/transport/machine.ts';
import { messageIn, started } from './harness.ts';
import { hashes, keys } from './support.ts';

const name = fc.stringMatching(/^[a-z]{1,6}$/);
const value = fc.oneof(
  fc.constantFrom('', 'up', 'a\nb', 'ä€', '1,2:(0)x=y,', '%%%\n'),
  fc.stringMatching(/^[ -~]{0,60}$/),
  fc.uint8Array({ maxLength: 20 }),
);
const field: fc.Arbitrary<Field> = fc.record({ name, value });
const status: Field = { name: 't', value: 'status' };
const messages = fc.array(
  fc.array(field, { minLength: 1, maxLength: 8 }).map((fields): Message => ({ fields: [status, ...fields] })),
  { minLength: 1, maxLength: 4 },
);

describe('fields cached from the last status', () => {
  it('decode like uncached fields, whatever else changes', async () => {
    await fc.assert(
      fc.property(messages, fc.array(fc.nat({ max: 3 }), { maxLength: 12 }), (said, order) => {
        const memo = createFieldMemo();
        for (const index of order) {
          const { fields } = said[index % said.length]!;
          // Like the one before, but for one field in the middle.
          for (const changed of [fields, fields.with(fields.length >> 1, { name: 'seq', value: String(index) })]) {
            const bytes = encodeNetstringBody({ fields: changed });
            expect(decodeNetstring(bytes, bytes.length, memo)).toEqual(decodeNetstring(bytes, bytes.length));
          }
        }
      }),
    );
  });

  it('are the same objects, so that they need no comparison', () => {
    const memo = createFieldMemo();
    const read = (seq: string) => {
      const bytes = encodeNetstringBody({ fields: [status, { name: 'seq', value: seq }, { name: 'ttl', value: '3' }] });
      const decoded = decodeNetstring(bytes, bytes.length, memo);
      return decoded.ok ? decoded.value.fields : [];
    };
    const [first, second] = [read('9'), read('10')];
    expect([first[0] === second[0], first[1] === second[1], first[2] === second[2]]).toEqual([true, false, true]);
    expect(second[1]?.value).toBe('10');
  });

  it('do not make a truncated packet valid', () => {
    const memo = createFieldMemo();
    const bytes = encodeNetstringBody({ fields: [status, { name: 'a', value: 'b' }] });
    decodeNetstring(bytes, bytes.length, memo);
    const cut = new Uint8Array([...bytes.subarray(0, bytes.length - 5), ...bytes.subarray(bytes.length - 4)]);
    expect(decodeNetstring(cut, cut.length, memo).ok).toBe(false);
  });
});

describe('a head that is encoded already', () => {
  it.each(['netstring', 'netstring-with-auth'] as const)('changes no byte of a %s packet', async (format) => {
    await fc.assert(
      fc.property(messages, fc.nat({ max: 8 }), ([message], count) => {
        const head = encodeHead(message!.fields.slice(0, count));
        const plain = encodePacket(message!, keys('sha256'), hashes, format);
        expect(encodePacket(message!, keys('sha256'), hashes, format, undefined, head)).toEqual(plain);
      }),
    );
  });
});

describe('an unchanged keepalive', () => {
  it('has the same bytes as a newly encoded one, also when its sequence number gains a digit', () => {
    const state = started('node1');
    const numbers: (string | undefined)[] = [];
    for (let count = 0; count < 20; count++) {
      // The clock advances in between, which invalidates the cache once.
      const environment = { type: 'environment', wallSeconds: 1_900_000_000, loadAverage: '1.0' } as const;
      if (count === 10) step(state, environment);
      for (const effect of step(state, { type: 'timer', nowUs: state.nextKeepaliveUs })) {
        if (effect.type !== 'transmit') continue;
        const message = messageIn(effect.bytes);
        expect(encodePacket(message, keys('sha256'), hashes, 'netstring')).toEqual({ ok: true, value: effect.bytes });
        expect(state.history[state.sequence]?.message).toEqual(message);
        numbers.push(textOf(message, 'seq'));
      }
    }
    expect(numbers).toEqual(Array.from({ length: 20 }, (_, count) => (count + 2).toString(16)));
  });
});

describe('a copy of the last status', () => {
  const sealed = encodePacket({ fields: [status] }, keys('sha256'), hashes, 'netstring');
  const bytes = sealed.ok ? sealed.value : new Uint8Array();
  const authentication = keys('sha256');
  let macs = 0;
  const counting: typeof hashes = {
    ...hashes,
    hmac(...of) {
      macs++;
      return hashes.hmac(...of);
    },
  };

  it('is opened without another MAC, and only while the keys are the same', () => {
    const memo = createPacketMemo();
    const first = openPacket(bytes, authentication, counting, memo);
    expect(openPacket(bytes.slice(), authentication, counting, memo)).toEqual(first);
    expect([first.ok, macs]).toEqual([true, 1]);
    expect(openPacket(bytes, keys('sha256', 'another secret'), counting, memo).ok).toBe(false);
  });

  it('is not treated as a copy when a single bit differs', () => {
    const memo = createPacketMemo();
    openPacket(bytes, authentication, hashes, memo);
    for (let at = 0; at < bytes.length; at++) {
      const changed = bytes.slice();
      changed[at] = changed[at]! ^ 1;
      expect(openPacket(changed, authentication, hashes, memo).ok).toBe(false);
    }
  });
});
