import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { KeepaliveReporter } from '../../../src/io/agent-host/keepalive-reporter.ts';
import {
  createKeepaliveTimestamp,
  type KeepaliveTimestamp,
  openKeepaliveTimestamp,
} from '../../../src/io/agent-host/keepalive-timestamp.ts';

const terms = { deadtimeMs: 300, marginMs: 100, realtime: false, realtimePriority: 1 };
let word: KeepaliveTimestamp;
let told: number[];
let beats: KeepaliveReporter;

beforeEach(() => {
  word = createKeepaliveTimestamp()!;
  told = [];
  beats = new KeepaliveReporter(terms, (sentUs) => void told.push(sentUs));
});
afterEach(() => {
  beats.close();
  word.close();
});

const send = (fromMs: number, toMs: number, everyMs = 10): void => {
  for (let at = fromMs; at <= toMs; at += everyMs) beats.sent(at * 1000);
};

describe('the keepalives that the daemon reports to its host', () => {
  it('are all written to shared memory, and sent as a message four times a second', () => {
    beats.useSharedTimestamp(word.location);
    expect(word.read()).toBeUndefined();
    send(1000, 1990);
    expect(word.read()).toBe(1_990_000);
    expect(told).toEqual([1_000_000, 1_250_000, 1_500_000, 1_750_000]);
  });

  it('are sent as a message whenever the deadline of the guardian may have passed', () => {
    beats.useSharedTimestamp(word.location);
    send(1000, 1100);
    send(1260, 1300);
    expect(told).toEqual([1_000_000, 1_260_000]);
    beats.configure({ ...terms, deadtimeMs: 150 });
    beats.sent(1_345_000);
    expect(told.at(-1)).toBe(1_345_000);
  });

  it('are all sent as messages if the shared timestamp is missing or unreachable', () => {
    send(1000, 1030);
    beats.useSharedTimestamp({ ...word.location, path: '/proc/1/fd/999999' });
    send(1040, 1050);
    expect(told).toHaveLength(6);
  });

  it('are never written to a path outside /proc/PID/fd', () => {
    for (const path of ['/etc/hostname', '/proc/self/fd/../../../etc/hostname', ''])
      expect(openKeepaliveTimestamp({ ...word.location, path })).toBeUndefined();
  });

  it('are not written if the descriptor number now belongs to another file', () => {
    const other = createKeepaliveTimestamp()!;
    beats.useSharedTimestamp({ ...word.location, inode: other.location.inode });
    other.close();
    beats.sent(1_000_000);
    expect(word.read()).toBeUndefined();
    expect(told).toEqual([1_000_000]);
  });
});
