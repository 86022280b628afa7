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

describe('keepalives as the daemon reports them to its host', () => {
  it('are noted, each one, and told four times a second', () => {
    beats.useSharedTimestamp(word.location);
    expect(word.read()).toBeUndefined();
    send(1000, 1990);
    expect(word.read()).toBe(1_990_000);
    expect(told).toEqual([1_000_000, 1_250_000, 1_500_000, 1_750_000]);
  });

  it('are told whenever the guardian may have given up waiting', () => {
    beats.useSharedTimestamp(word.location);
    send(1000, 1100);
    send(1260, 1300);
    expect(told).toEqual([1_000_000, 1_260_000]);
    beats.configure({ ...terms, deadtimeMs: 150 });
    beats.sent(1_345_000);
    expect(told.at(-1)).toBe(1_345_000);
  });

  it('are all told to a host without such a word, or with one out of reach', () => {
    send(1000, 1030);
    beats.useSharedTimestamp({ ...word.location, path: '/proc/1/fd/999999' });
    send(1040, 1050);
    expect(told).toHaveLength(6);
  });

  it('go nowhere else than into the memory of a process', () => {
    for (const path of ['/etc/hostname', '/proc/self/fd/../../../etc/hostname', ''])
      expect(openKeepaliveTimestamp({ ...word.location, path })).toBeUndefined();
  });

  it('go nowhere when something else has the number of the memory that was named', () => {
    const other = createKeepaliveTimestamp()!;
    beats.useSharedTimestamp({ ...word.location, inode: other.location.inode });
    other.close();
    beats.sent(1_000_000);
    expect(word.read()).toBeUndefined();
    expect(told).toEqual([1_000_000]);
  });
});
