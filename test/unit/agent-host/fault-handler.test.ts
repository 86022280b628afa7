import { EventEmitter } from 'node:events';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { handleUncaughtErrors } from '../../../src/agent-host/fault-handler.ts';

let source: EventEmitter;
let deeds: string[];
let releaseAll: (done: () => void) => void;

beforeEach(() => {
  vi.useFakeTimers();
  source = new EventEmitter();
  deeds = [];
  releaseAll = () => undefined;
  handleUncaughtErrors(source, {
    log: (level, { code, fields }) => void deeds.push(`${level} ${code}: ${String(fields['reason']).slice(0, 14)}`),
    releaseAll(done) {
      deeds.push('let go');
      releaseAll(done);
    },
    releaseTimeoutMs: () => 1000,
    exit: (code) => void deeds.push(`exit ${code}`),
  });
});
afterEach(() => {
  vi.useRealTimers();
});

it.each(['uncaughtException', 'unhandledRejection'])(
  'logs an %s and releases the resources before it exits',
  (event) => {
    let done: () => void = () => undefined;
    releaseAll = (whenDone) => {
      done = whenDone;
    };
    source.emit(event, new Error('broken'));
    expect(deeds).toEqual(['critical host-fault: Error: broken ', 'let go']);
    done();
    expect(deeds.at(-1)).toBe('exit 70');
  },
);

it('exits if the release never finishes', () => {
  source.emit('unhandledRejection', 'stuck');
  vi.advanceTimersByTime(1001);
  expect(deeds).toEqual(['critical host-fault: stuck', 'let go', 'exit 70']);
});

it('releases only once despite further errors, and exits if they do not stop', () => {
  releaseAll = () => {
    throw new Error('second');
  };
  source.emit('uncaughtException', new Error('first!'));
  expect(deeds).toEqual(['critical host-fault: Error: first! ', 'let go', 'critical host-fault: Error: second ']);
  for (let more = 0; more < 100 && !deeds.includes('exit 70'); more += 1) source.emit('uncaughtException', 'more');
  expect(deeds.length).toBeLessThan(30);
});
