import { describe, expect, it } from 'vitest';
import { decodeLine, encodeLine } from '../../../../src/io/journal/line.ts';

const roundTrip = (value: unknown): unknown => {
  const line = encodeLine({ kind: 'event', us: 1, value })!.toString('utf8').trimEnd();
  return decodeLine(line)?.['value' as 'us'];
};

describe('bytes in a journal', () => {
  it('are decoded unchanged', () => {
    expect(roundTrip({ bytes: new Uint8Array([0, 1, 255]) })).toEqual({ bytes: new Uint8Array([0, 1, 255]) });
  });

  it('are decoded as bytes also if they were a Buffer, as received datagrams are', () => {
    const back = roundTrip([Buffer.from([0, 1, 255])]);
    expect(back).toEqual([new Uint8Array([0, 1, 255])]);
  });

  it('are omitted if they are a secret', () => {
    expect(roundTrip({ secret: Buffer.from('x'), name: 'key' })).toEqual({ name: 'key' });
  });
});
