/**
 * Checks the group state machine against a simple model: the set of resources that may run, and the one operation in
 * flight.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { advance, begin, type StoredSnapshot } from '../../../../../src/core/base/machine.ts';
import {
  type AfterStop,
  type GroupEvent,
  groupMachine,
  ownershipOfMachineState,
} from '../../../../../src/core/node/groups/group-machine.ts';
import { isHeld } from '../../../../../src/core/node/ownership/ownership-state.ts';
import { sized } from '../../../../support/size.ts';

const stopRetryMax = 3;

interface Flight {
  readonly action: 'start' | 'stop' | 'migrate';
  readonly at: number;
}

class ModelGroup {
  snapshot: StoredSnapshot<typeof groupMachine>;
  readonly size: number;
  /** A resource may run from the moment its start is ordered until its stop is confirmed. */
  readonly mayRun = new Set<number>();
  flight: Flight | undefined;
  retryArmed = false;
  /** The resources that a change has removed or left out. */
  readonly absent = new Set<number>();
  readonly log: string[] = [];
  private failedStops = 0;
  /** Whether the current start follows a probe, so that all resources may run. */
  private wasFound = false;

  constructor(size: number) {
    this.size = size;
    this.snapshot = begin(groupMachine, { size, stopRetryMax });
  }

  get state() {
    return this.snapshot.value;
  }

  /**
   * Sends only events that the driver would send: a result only for an operation, and no stop of an unknown group while
   * one is in flight.
   */
  send(event: GroupEvent): boolean {
    const isAnswer = event.type === 'done' || event.type === 'failed' || event.type === 'lost';
    if (isAnswer && this.flight === undefined) return false;
    if (event.type === 'stop' && this.state === 'unknown' && this.flight !== undefined) return false;
    if ((event.type === 'adopt' || event.type === 'restoreFailedStop') && this.flight !== undefined) return false;
    if (event.type === 'retry' && !this.retryArmed) return false;
    if (event.type === 'probe' && (this.flight !== undefined || this.retryArmed)) return false;
    if (event.type === 'absent' && this.state === 'found') this.mayRun.clear();
    const before = this.state;
    if (event.type === 'change' && before === 'running')
      for (const at of event.stops) if (!event.starts.includes(at)) this.absent.add(at);
    if (isAnswer) this.answered(event.type);
    // A stop of the whole group resets the count of attempts.
    if (event.type === 'stop' && /^(trim|drop|fill)/.test(before)) this.failedStops = 0;
    if (isAnswer && before === 'cancelling') this.failedStops = 0;
    const { snapshot, actions } = advance(groupMachine, this.snapshot, event);
    this.snapshot = snapshot;
    // A stop of the whole group resets the count of attempts.
    const isReset = event.type !== 'failed' && event.type !== 'retry' && snapshot.context.attempts === 0;
    if (isReset || before === 'cancelling') this.failedStops = 0;
    if (event.type === 'retry') this.retryArmed = false;
    if (before !== this.state && ['adopt', 'suspect', 'restoreFailedStop', 'probe'].includes(event.type)) this.all();
    if (event.type === 'start' && before !== 'starting' && this.state === 'starting')
      this.wasFound = before === 'found';
    this.log.push(`${event.type} -> ${this.state}`);
    for (const { type, params } of actions) {
      const { at = -1, behind = [] } = (params ?? {}) as { at?: number; behind?: readonly number[] };
      for (const index of behind) this.absent.add(index);
      this.perform(type, at, before);
    }
    this.check();
    return true;
  }

  /** After a probe, every resource may run. */
  private all(): void {
    this.absent.clear();
    for (let index = 0; index < this.size; index++) this.mayRun.add(index);
  }

  private answered(answer: 'done' | 'failed' | 'lost'): void {
    const { action, at } = this.flight!;
    this.flight = undefined;
    if (action !== 'stop') return;
    if (answer === 'done') {
      this.mayRun.delete(at);
      this.failedStops = 0;
    }
    if (answer === 'failed') this.failedStops++;
    if (answer === 'lost') this.failedStops = 0;
  }

  private perform(type: string, at: number, before: string): void {
    if (type === 'armRetry') this.retryArmed = true;
    if (type === 'leftOut') this.absent.add(at);
    if (type === 'stopFailedForGood') {
      expect(this.failedStops, 'attempts before giving up').toBe(stopRetryMax);
      this.failedStops = 0;
    }
    if (type === 'runMigrateTo' || type === 'runMigrateFrom') {
      expect(this.flight, 'one operation at a time').toBeUndefined();
      expect(before, 'begun out of').toBe(type === 'runMigrateTo' ? 'migrating' : 'stopped');
      this.flight = { action: 'migrate', at: 0 };
      // A group that has migrated here runs as a whole.
      if (type === 'runMigrateFrom') this.all();
    }
    if (type !== 'runStart' && type !== 'runStop') return;
    expect(this.flight, 'one operation at a time').toBeUndefined();
    this.flight = { action: type === 'runStart' ? 'start' : 'stop', at };
    this.log.push(`${type} ${at}`);
    const changing = ['trimming', 'filling', 'dropping'].includes(this.state);
    if (type === 'runStart') {
      if (before === 'stopped') this.absent.clear();
      this.absent.delete(at);
    }
    if (this.state === 'restoring') {
      expect(type, 'a restore stops nothing').toBe('runStart');
      this.mayRun.add(at);
    } else if (changing) {
      expect(this.mayRun.has(at), 'starts what does not run, stops what may').toBe(type === 'runStop');
      this.mayRun.add(at);
    } else if (type === 'runStart') {
      expect(['stopped', 'starting', 'found'], 'started out of').toContain(before);
      if (this.wasFound) return;
      expect([...this.mayRun], 'S10: everything to the left has started, nothing else').toEqual(
        Array.from({ length: at }, (_, index) => index),
      );
      this.mayRun.add(at);
    } else {
      expect(
        [...this.mayRun].filter((index) => index > at),
        'S10: nothing to the right may run',
      ).toEqual([]);
      expect(this.failedStops, 'attempts').toBeLessThan(stopRetryMax);
    }
  }

  private check(): void {
    const ownership = ownershipOfMachineState[this.state];
    expect(ownership, this.state).toBeDefined();
    if (!isHeld(ownership!)) {
      expect([...this.mayRun], `${this.state} means that nothing runs`).toEqual([]);
      expect(this.flight).toBeUndefined();
    }
    if (this.state === 'running') expect(this.mayRun.size).toBe(this.size - this.absent.size);
    if (['starting', 'cancelling', 'stopping', 'trimming', 'filling', 'restoring', 'dropping'].includes(this.state))
      expect(this.flight).toBeDefined();
    if (['running', 'retrying', 'trimRetrying', 'dropRetrying', 'stopFailed'].includes(this.state))
      expect(this.flight).toBeUndefined();
    if (this.state.toLowerCase().endsWith('retrying')) expect(this.retryArmed, 'a retry is on its way').toBe(true);
  }
}

const plain = (...types: Exclude<GroupEvent['type'], 'stop' | 'change' | 'adoptPart' | 'restore'>[]): GroupEvent[] =>
  types.map((type) => ({ type }));
const change = (size: number, stops: number[], starts: number[], optional: number[] = []): GroupEvent => ({
  type: 'change',
  size,
  stops,
  starts,
  optional,
});
const stop = (after: AfterStop): GroupEvent => ({ type: 'stop', after });

function run(size: number, ...events: GroupEvent[]): ModelGroup {
  const group = new ModelGroup(size);
  for (const event of events) expect(group.send(event), event.type).toBe(true);
  return group;
}

describe('a group', () => {
  it('starts left to right and stops right to left', () => {
    const group = run(3, ...plain('start', 'done', 'done', 'done'), stop('offered'), ...plain('done', 'done', 'done'));
    expect(group.log.filter((line) => line.startsWith('run'))).toEqual([
      'runStart 0',
      'runStart 1',
      'runStart 2',
      'runStop 2',
      'runStop 1',
      'runStop 0',
    ]);
    expect(group.state).toBe('offered');
  });

  it('that fails to start stops the started resources, including the failed one, and ends as failed', () => {
    const group = run(3, ...plain('start', 'done', 'failed', 'done', 'done'));
    expect(group.log.filter((line) => line.startsWith('run')).slice(2)).toEqual(['runStop 1', 'runStop 0']);
    expect(group.state).toBe('failed');
  });

  it('whose start is cancelled awaits the result, and then stops from there whatever it was', () => {
    for (const answer of ['done', 'failed'] as const) {
      const group = run(3, ...plain('start', 'done'), stop('offered'));
      expect(group.state).toBe('cancelling');
      expect(group.flight).toEqual({ action: 'start', at: 1 });
      group.send({ type: answer });
      expect(group.flight).toEqual({ action: 'stop', at: 1 });
      group.send({ type: 'done' });
      group.send({ type: 'done' });
      expect(group.state).toBe('offered');
    }
  });

  it('ends in the state that the last stop request named, even if that came during the stop', () => {
    expect(run(1, ...plain('start'), stop('offered'), stop('stopped'), ...plain('done', 'done')).state).toBe('stopped');
    expect(run(1, ...plain('start', 'done'), stop('stopped'), stop('offered'), ...plain('done')).state).toBe('offered');
    const retrying = plain('start', 'done').concat(stop('stopped'), plain('failed'), stop('offered'), plain('retry'));
    expect(run(1, ...retrying, ...plain('done')).state).toBe('offered');
  });

  it('retries a failed stop up to the limit, counted for each resource', () => {
    const twice = plain('failed', 'retry', 'failed', 'retry');
    const group = run(2, ...plain('start', 'done', 'done'), stop('offered'), ...twice, ...plain('done'), ...twice);
    expect(group.state).toBe('stopping');
    group.send({ type: 'failed' });
    expect(group.state).toBe('stopFailed');
    expect(group.send({ type: 'retry' })).toBe(false);
    for (const type of ['start', 'adopt', 'offer', 'withdraw', 'suspect'] as const) group.send({ type });
    expect(group.state).toBe('stopFailed');
    group.send({ type: 'cleanup' });
    expect(group.flight).toEqual({ action: 'stop', at: 1 });
    group.send({ type: 'done' });
    group.send({ type: 'done' });
    expect(group.state).toBe('stopped');
  });

  it('that is being probed counts as held, and no operation runs until that is decided', () => {
    const group = run(3, ...plain('probe'));
    expect([group.state, group.flight]).toEqual(['found', undefined]);
    expect(run(3, ...plain('probe', 'absent')).state).toBe('stopped');
    expect(run(3, ...plain('probe'), stop('stopped')).flight).toEqual({ action: 'stop', at: 2 });
  });

  it('that partly runs starts only the rest, and all of it the next time', () => {
    const first: GroupEvent[] = [{ type: 'probe' }, { type: 'adoptPart', indexes: [0, 2] }, ...plain('start', 'done')];
    const group = run(3, ...first, stop('stopped'), ...plain('done', 'done', 'done', 'start', 'done', 'done'));
    expect(group.log.filter((line) => line.startsWith('runStart'))).toEqual([1, 0, 1, 2].map((at) => `runStart ${at}`));
  });

  it('that was found running and fails to start is stopped as a whole', () => {
    const failed = run(3, ...plain('probe', 'start', 'done', 'failed'));
    expect(failed.flight).toEqual({ action: 'stop', at: 2 });
    const cancelled = run(3, ...plain('probe', 'start'), stop('offered'), ...plain('done'));
    expect(cancelled.flight).toEqual({ action: 'stop', at: 2 });
  });

  it('with a lost operation may run, and is stopped as a whole before anything else', () => {
    const group = run(3, ...plain('start', 'lost'));
    expect(group.state).toBe('unknown');
    group.send({ type: 'start' });
    expect(group.state).toBe('unknown');
    group.send(stop('stopped'));
    expect(group.flight).toEqual({ action: 'stop', at: 2 });
  });

  it.each(['offered', 'failed'] as const)('that is %s is not started before that state is cleared', (after) => {
    const events = after === 'offered' ? plain('offer') : plain('start', 'failed', 'done');
    const group = run(1, ...events);
    expect(group.state).toBe(after);
    group.send({ type: 'start' });
    expect(group.state).toBe(after);
    group.send({ type: after === 'offered' ? 'withdraw' : 'cleanup' });
    group.send({ type: 'start' });
    expect(group.state).toBe('starting');
  });

  it('is changed in place with all stops before all starts, and stays held meanwhile', () => {
    const group = run(4, ...plain('start', 'done', 'done', 'done', 'done'), change(4, [3, 1], [1, 3]));
    expect(ownershipOfMachineState[group.state]).toBe('starting');
    for (const _ of Array.from({ length: 4 })) group.send({ type: 'done' });
    expect(group.log.filter((line) => line.startsWith('run')).slice(4)).toEqual([
      'runStop 3',
      'runStop 1',
      'runStart 1',
      'runStart 3',
    ]);
    expect(group.state).toBe('running');
  });

  it('continues without an optional resource that fails to start, stops it, and starts nothing after it', () => {
    const group = run(3, ...plain('start', 'done', 'done', 'done'), change(3, [2, 1], []), ...plain('done', 'done'));
    for (const event of [change(3, [], [1, 2], [1]), ...plain('failed')]) group.send(event);
    expect(group.flight).toEqual({ action: 'stop', at: 1 });
    group.send({ type: 'done' });
    expect([group.state, [...group.absent].sort()]).toEqual(['running', [1, 2]]);
  });

  it('retries a failed stop during a change, both of a removed resource and of one that failed to start', () => {
    const begun = plain('start', 'done', 'done');
    const trimmed = run(2, ...begun, change(2, [1], []), ...plain('failed', 'retry', 'done'));
    const dropped = run(2, ...begun, change(2, [1], [1], [1]), ...plain('done', 'failed', 'failed', 'retry', 'done'));
    expect([trimmed.state, dropped.state]).toEqual(['running', 'running']);
    expect([trimmed.log, dropped.log].map((log) => log.some((text) => text.endsWith('etrying')))).toEqual([true, true]);
  });

  it('is given up as a whole if a required resource fails to restart or to stop', () => {
    const begun = [...plain('start', 'done', 'done', 'done'), change(3, [1], [1])];
    const lost = run(3, ...begun, ...plain('done', 'failed'));
    expect([lost.state, lost.flight]).toEqual(['stopping', { action: 'stop', at: 2 }]);
    const failedStopCase = run(3, ...begun, ...plain('failed', 'retry', 'failed', 'retry', 'failed'));
    expect(failedStopCase.state).toBe('stopFailed');
  });

  it('that is asked to stop in the middle of a change stops as a whole', () => {
    const group = run(3, ...plain('start', 'done', 'done', 'done'), change(3, [1], [1]), stop('offered'));
    expect(group.flight).toEqual({ action: 'stop', at: 1 });
    group.send({ type: 'done' });
    expect([group.state, group.flight]).toEqual(['stopping', { action: 'stop', at: 2 }]);
    for (const _ of Array.from({ length: 3 })) group.send({ type: 'done' });
    expect(group.state).toBe('offered');
  });

  it('keeps order and bounds through any sequence of events', async () => {
    const event: fc.Arbitrary<GroupEvent> = fc.oneof(
      { weight: 6, arbitrary: fc.constant<GroupEvent>({ type: 'done' }) },
      { weight: 2, arbitrary: fc.constant<GroupEvent>({ type: 'failed' }) },
      { weight: 3, arbitrary: fc.constant<GroupEvent>({ type: 'retry' }) },
      { weight: 3, arbitrary: fc.constant<GroupEvent>({ type: 'start' }) },
      {
        weight: 3,
        arbitrary: fc.constantFrom<AfterStop>('stopped', 'offered', 'failed').map(stop),
      },
      {
        weight: 2,
        arbitrary: fc.constantFrom<GroupEvent>(
          ...plain('lost', 'adopt', 'suspect', 'restoreFailedStop', 'offer', 'withdraw', 'cleanup', 'probe', 'absent'),
        ),
      },
      {
        weight: 3,
        arbitrary: fc.constantFrom<GroupEvent>(...plain('migrate', 'leave', 'stay', 'moved', 'arrive'), {
          type: 'restore',
          starts: [0],
        }),
      },
    );
    /** Restarts the right part of a group, as after a failed monitor. The last resource may be optional. */
    const restart = (group: ModelGroup, from: number, optional: boolean): GroupEvent => {
      const starts = Array.from({ length: group.size }, (_, at) => at).filter((at) => at >= from % group.size);
      const stops = starts.filter((at) => group.mayRun.has(at)).reverse();
      return change(group.size, stops, starts, optional ? [group.size - 1] : []);
    };
    const restarts = fc.record({ from: fc.nat({ max: 3 }), optional: fc.boolean() });
    const seen = new Set<string>();
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 4 }),
        fc.array(fc.oneof({ weight: 6, arbitrary: event }, { weight: 2, arbitrary: restarts }), {
          minLength: 10,
          maxLength: 60,
        }),
        (size, events) => {
          const group = new ModelGroup(size);
          for (const each of events) {
            group.send('from' in each ? restart(group, each.from, each.optional) : each);
            seen.add(group.state);
          }
        },
      ),
      { numRuns: sized({ ci: 1500, full: 6000 }) },
    );
    const rare = ['dropRetrying', 'trimRetrying'];
    // The machine leaves `finishing` in the step that enters it.
    const lasting = Object.keys(ownershipOfMachineState).filter((state) => state !== 'finishing');
    expect([...new Set([...seen, ...rare])].sort()).toEqual(lasting.sort());
  });
});
