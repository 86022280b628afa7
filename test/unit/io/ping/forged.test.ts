/** An echo reply that does not match one of our requests must not count. */
import { describe, expect, it, vi } from 'vitest';
import { createPing } from '../../../../src/io/ping/ping.ts';
import { intBytes, type Libc, linux } from '../../../../src/io/system/libc.ts';
import type { Ping } from '../../../../src/ports/ping.ts';

/** A fake kernel with one raw ICMP socket. It records sent packets, and the test supplies the received ones. */
function fakeKernel(): { readonly native: Libc; readonly sent: Uint8Array[]; readonly inbox: Uint8Array[] } {
  const sent: Uint8Array[] = [];
  const inbox: Uint8Array[] = [];
  const native = {
    socket: (_family: number, type: number) => ((type & 0xf) === linux.SOCK_DGRAM ? -1 : 7),
    setsockopt: () => 0,
    addressOf: () => 0n,
    longBytes: 8,
    sendto: (_fd: number, bytes: Uint8Array) => {
      sent.push(bytes.slice());
      return bytes.length;
    },
    recvfrom: (_fd: number, bytes: Uint8Array, _length: number, _flags: number, address: Uint8Array) => {
      const next = inbox.shift();
      if (next === undefined) return -1;
      address.set(next.subarray(12, 16), 4);
      bytes.set(next);
      return next.length;
    },
    close: () => 0,
    lastError: () => 'EAGAIN',
  } as unknown as Libc;
  return { native, sent, inbox };
}

/** An IPv4 packet from that address with the reply to a request. */
function replyTo(request: Uint8Array, source: readonly number[], change?: (reply: Uint8Array) => void): Uint8Array {
  const packet = new Uint8Array(20 + request.length);
  packet[0] = 0x45;
  packet.set(source, 12);
  packet.set(request, 20);
  packet[20] = 0;
  change?.(packet.subarray(20));
  return packet;
}

const target = { address: '10.0.0.1', family: 4 } as const;

describe('an echo reply', () => {
  interface Asked extends ReturnType<typeof fakeKernel> {
    readonly answers: string[];
    readonly ping: Ping;
    readonly request: Uint8Array;
    /** Sends another request, which first reads the socket. */
    readonly look: () => void;
  }

  function asked(): Asked {
    const kernel = fakeKernel();
    const answers: string[] = [];
    const ping = createPing({ native: kernel.native });
    expect(ping.open([target], { answered: (address) => void answers.push(address) })).toEqual([]);
    ping.send([target]);
    const request = kernel.sent[0]!;
    return { ...kernel, answers, ping, request, look: () => ping.send([]) };
  }

  it('counts if it matches the request', () => {
    const { inbox, answers, request, look: readSocket, ping } = asked();
    inbox.push(replyTo(request, [10, 0, 0, 1]));
    readSocket();
    expect(answers).toEqual(['10.0.0.1']);
    ping.close();
  });

  const flipped =
    (at: number) =>
    (reply: Uint8Array): void => {
      reply[at] = reply[at]! ^ 1;
    };

  it.each<readonly [string, (reply: Uint8Array) => void, readonly number[]]>([
    ['a token that was guessed', (reply) => reply.fill(0x41, 8), [10, 0, 0, 1]],
    ['one bit of the token wrong', flipped(23), [10, 0, 0, 1]],
    ['another identifier', flipped(5), [10, 0, 0, 1]],
    ['another sequence number', flipped(7), [10, 0, 0, 1]],
    ['another sender', () => {}, [10, 0, 0, 2]],
    ['another type', flipped(0), [10, 0, 0, 1]],
  ])('does not count with %s', (_what, change, source) => {
    const { inbox, answers, request, look: readSocket, ping } = asked();
    inbox.push(replyTo(request, source, change));
    readSocket();
    expect(answers).toEqual([]);
    ping.close();
  });

  it('does not count if it is truncated', () => {
    const { inbox, answers, request, look: readSocket, ping } = asked();
    inbox.push(replyTo(request, [10, 0, 0, 1]).slice(0, -1));
    readSocket();
    expect(answers).toEqual([]);
    ping.close();
  });

  it('counts once, however often it comes', () => {
    const { inbox, answers, request, look: readSocket, ping } = asked();
    inbox.push(replyTo(request, [10, 0, 0, 1]), replyTo(request, [10, 0, 0, 1]));
    readSocket();
    expect(answers).toEqual(['10.0.0.1']);
    ping.close();
  });

  it('never causes an exception, whatever its bytes', () => {
    const { inbox, answers, look: readSocket, ping } = asked();
    for (let length = 0; length < 64; length++) inbox.push(new Uint8Array(length).fill(0x4f));
    readSocket();
    expect(answers).toEqual([]);
    ping.close();
  });

  it('is waited for without a timer', () => {
    vi.useFakeTimers();
    const { ping } = asked();
    const timers = vi.getTimerCount();
    vi.useRealTimers();
    ping.close();
    expect(timers).toBe(0);
  });

  it('needs a new token for every request', () => {
    const { sent, ping } = asked();
    ping.send([target]);
    expect(sent).toHaveLength(2);
    expect(sent[0]!.subarray(8)).not.toEqual(sent[1]!.subarray(8));
    expect(intBytes(1)).toHaveLength(4);
    ping.close();
  });
});
