import { describe, expect, it } from 'vitest';
import { failure, type Result, success } from '../../../../src/core/base/result.ts';
import { CoalescingWriter } from '../../../../src/daemon/state/coalescing-writer.ts';

interface Begun {
  readonly name: string;
  readonly text: string;
  readonly done: (result: Result<void>) => void;
}

function disk() {
  const begun: Begun[] = [];
  const reported: string[] = [];
  const writes = new CoalescingWriter((name, bytes, done) => {
    begun.push({ name, text: new TextDecoder().decode(bytes), done });
  });
  const write = (name: string, text: string): void =>
    writes.write(name, new TextEncoder().encode(text), ({ ok }) => reported.push(`${text} ${ok ? 'ok' : 'failed'}`));
  return { begun, told: reported, write };
}

describe('writes to a slow disk', () => {
  it('of one file are coalesced: one is in progress, and only the newest waits', () => {
    const { begun, told: reported, write } = disk();
    for (const text of ['a', 'b', 'c', 'd']) write('split.json', text);
    expect(begun.map(({ text }) => text)).toEqual(['a']);
    begun[0]!.done(success(undefined));
    expect(begun.map(({ text }) => text)).toEqual(['a', 'd']);
    expect(reported).toEqual(['a ok']);
    begun[1]!.done(failure('disk-full'));
    expect(reported).toEqual(['a ok', 'b failed', 'c failed', 'd failed']);
    write('split.json', 'e');
    expect(begun.map(({ text }) => text)).toEqual(['a', 'd', 'e']);
  });

  it('of different files do not wait for each other', () => {
    const { begun, write } = disk();
    write('split.json', 'a');
    write('peers.json', 'b');
    expect(begun.map(({ name }) => name)).toEqual(['split.json', 'peers.json']);
  });

  it('can be requested again from a callback', () => {
    const begun: Begun[] = [];
    const writes: CoalescingWriter = new CoalescingWriter((name, bytes, done) => {
      begun.push({ name, text: new TextDecoder().decode(bytes), done });
    });
    const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
    writes.write('split.json', bytes('a'), () => writes.write('split.json', bytes('again'), () => {}));
    begun[0]!.done(failure('disk-full'));
    expect(begun.map(({ text }) => text)).toEqual(['a', 'again']);
  });
});
