import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { KeepaliveReporter } from '../../../../src/io/agent-host/keepalive-reporter.ts';
import {
  createKeepaliveTimestamp,
  type KeepaliveTimestamp,
  openKeepaliveTimestamp,
} from '../../../../src/io/agent-host/keepalive-timestamp.ts';

const terms = { deadtimeMs: 300, marginMs: 100, realtime: false, realtimePriority: 1 };
let timestamp: KeepaliveTimestamp;
let messages: number[];
let beats: KeepaliveReporter;

beforeEach(() => {
  timestamp = createKeepaliveTimestamp()!;
  messages = [];
  beats = new KeepaliveReporter(terms, (sentUs) => void messages.push(sentUs));
});
afterEach(() => {
  beats.close();
  timestamp.close();
});

const send = (fromMs: number, toMs: number, everyMs = 10): void => {
  for (let at = fromMs; at <= toMs; at += everyMs) beats.sent(at * 1000);
};

describe('the keepalives that the daemon reports to its host', () => {
  it('are all written to shared memory, and sent as a message four times a second', () => {
    beats.useSharedTimestamp(timestamp.location);
    expect(timestamp.read()).toBeUndefined();
    send(1000, 1990);
    expect(timestamp.read()).toBe(1_990_000);
    expect(messages).toEqual([1_000_000, 1_250_000, 1_500_000, 1_750_000]);
  });

  it('are sent as a message whenever the deadline of the guardian may have passed', () => {
    beats.useSharedTimestamp(timestamp.location);
    send(1000, 1100);
    send(1260, 1300);
    expect(messages).toEqual([1_000_000, 1_260_000]);
    beats.configure({ ...terms, deadtimeMs: 150 });
    beats.sent(1_345_000);
    expect(messages.at(-1)).toBe(1_345_000);
  });

  it('are all sent as messages if the shared timestamp is missing or unreachable', () => {
    send(1000, 1030);
    beats.useSharedTimestamp({ ...timestamp.location, path: '/proc/1/fd/999999' });
    send(1040, 1050);
    expect(messages).toHaveLength(6);
  });

  it('are never written to a path outside /proc/PID/fd', () => {
    for (const path of ['/etc/hostname', '/proc/self/fd/../../../etc/hostname', ''])
      expect(openKeepaliveTimestamp({ ...timestamp.location, path })).toBeUndefined();
  });

  it('are not written if the descriptor number now belongs to another file', () => {
    const other = createKeepaliveTimestamp()!;
    beats.useSharedTimestamp({ ...timestamp.location, inode: other.location.inode });
    other.close();
    beats.sent(1_000_000);
    expect(timestamp.read()).toBeUndefined();
    expect(messages).toEqual([1_000_000]);
  });
});
