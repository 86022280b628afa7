/**
 * The life of one group on this node, as a diagram (docs/diagrams/group.md is generated from it). Resources start left to right
 * and stop right to left, one at a time. The machine only says which resource is next; the manager turns `runStart`
 * into an intent for the ownership gate and `runStop` into an operation.
 *
 * Part of a running group is stopped and started by `change`: what a reload adds or takes away, or a monitor found dead. First
 * all stops, from the right, then all starts, from the left; it counts as held throughout, and is otherwise as one that starts.
 */
import { assign, setup } from 'xstate';
import type { OwnershipState } from '../ownership/ownership-state.ts';

/** What a group becomes once everything in it is stopped. */
export type AfterStop = 'stopped' | 'offered' | 'failed';

export interface GroupContext {
  readonly size: number;
  /** Resource that is being started or stopped. */
  readonly at: number;
  readonly after: AfterStop;
  /** Failed attempts to stop the present resource. */
  readonly attempts: number;
  readonly stopRetryMax: number;
  /** The present start began with something that ran already. */
  readonly wasFound?: boolean;
  /** What a change has yet to stop and to start; the first of them is being done. */
  readonly stops: readonly number[];
  readonly starts: readonly number[];
  /** Of these a failed start is left out, instead of giving up the group. */
  readonly optional: readonly number[];
}

/** Indexes count in the list of `size` resources that holds while the change lasts. */
export interface GroupChange {
  readonly size: number;
  /** In this order: from the right. */
  readonly stops: readonly number[];
  /** In this order: from the left. */
  readonly starts: readonly number[];
  readonly optional: readonly number[];
}

export type GroupEvent =
  | { readonly type: 'start' }
  | { readonly type: 'stop'; readonly after: AfterStop }
  /** A part of what runs. Not an empty one. */
  | ({ readonly type: 'change' } & GroupChange)
  /** Outcome of the operation in flight. */
  | { readonly type: 'done' | 'failed' | 'lost' }
  | { readonly type: 'retry' }
  /** A host that outlived the daemon already runs all of it. */
  | { readonly type: 'adopt' }
  /** The daemon has just started, and nobody has watched it: held until everything is asked and decided. */
  | { readonly type: 'look' }
  /** Everything was asked, and nothing of it runs. */
  | { readonly type: 'absent' }
  /** Something of it may run: stop all before anything else. */
  | { readonly type: 'suspect' }
  | { readonly type: 'sticky' }
  /** This node will not start it: the peer may. */
  | { readonly type: 'offer' }
  | { readonly type: 'withdraw' }
  | { readonly type: 'cleanup' }
  /** It moves while it runs. `leave`: the other node has read that it comes; `stay`: that cannot take it any more, and nothing has
   * begun; `moved`: it has taken it in, or has said no. */
  | { readonly type: 'migrate' | 'leave' | 'stay' | 'moved' }
  /** It has come from the other node and runs. */
  | { readonly type: 'arrive' };

export const ownershipOfMachineState: Readonly<Record<string, OwnershipState>> = {
  stopped: 'stopped',
  offered: 'offered',
  failed: 'startFailed',
  starting: 'starting',
  running: 'running',
  trimming: 'starting',
  trimRetrying: 'starting',
  filling: 'starting',
  dropping: 'starting',
  dropRetrying: 'starting',
  cancelling: 'stopping',
  stopping: 'stopping',
  retrying: 'stopping',
  stopFailed: 'stopFailed',
  unknown: 'unknown',
  found: 'unknown',
  migrating: 'migrating',
  leaving: 'migrating',
  migrated: 'migrated',
  arriving: 'starting',
};

const machineSetup = setup({
  types: { context: {} as GroupContext, events: {} as GroupEvent, input: {} as { size: number; stopRetryMax: number } },
  actions: {
    runStart: (_, _params: { at: number }) => {},
    runStop: (_, _params: { at: number }) => {},
    runMigrateTo: () => {},
    runMigrateFrom: () => {},
    /** Ask for `retry` after the configured pause. */
    armRetry: () => {},
    started: () => {},
    stopped: () => {},
    startFailed: () => {},
    stopFailedForGood: () => {},
    changed: () => {},
    /** The start of an optional resource failed: the group goes on without it, and without what was to start behind it. */
    leftOut: (_, _params: { at: number; behind: readonly number[] }) => {},
  },
  guards: {
    isLast: ({ context }) => context.at + 1 >= context.size,
    isFirst: ({ context }) => context.at <= 0,
    mayRetry: ({ context }) => context.attempts + 1 < context.stopRetryMax,
    thenOffered: ({ context }) => context.after === 'offered',
    thenFailed: ({ context }) => context.after === 'failed',
    stopsSomething: ({ event }) => event.type === 'change' && event.stops.length > 0,
    startsSomething: ({ event }) => event.type === 'change' && event.starts.length > 0,
    moreStops: ({ context }) => context.stops.length > 1,
    anyStarts: ({ context }) => context.starts.length > 0,
    moreStarts: ({ context }) => context.starts.length > 1,
    isOptional: ({ context }) => context.optional.includes(context.at),
  },
});

const runStart = {
  type: 'runStart',
  params: ({ context }: { context: GroupContext }) => ({ at: context.at }),
} as const;
const runStop = { type: 'runStop', params: ({ context }: { context: GroupContext }) => ({ at: context.at }) } as const;
const rewind = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>({ at: 0, attempts: 0, wasFound: false });
const rewindFound = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>({
  at: 0,
  attempts: 0,
  wasFound: true,
});
/** What stands to the right of the present resource may run as well. */
const fromLastPossiblyRunning = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>({
  at: ({ context }) => (context.wasFound === true ? context.size - 1 : context.at),
});
const fromEnd = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>({
  at: ({ context }) => context.size - 1,
  attempts: 0,
});
const next = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>({ at: ({ context }) => context.at + 1 });
const previous = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>({
  at: ({ context }) => context.at - 1,
  attempts: 0,
});
const countAttempt = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>({
  attempts: ({ context }) => context.attempts + 1,
});
const clearAttempts = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>({ attempts: 0 });
const thenFail = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>({ after: 'failed', attempts: 0 });
const thenStop = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>({ after: 'stopped', attempts: 0 });
const rememberAfter = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>({
  after: ({ event, context }) => (event.type === 'stop' ? event.after : context.after),
});

const beginStops = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>(({ event, context }) =>
  event.type === 'change' ? { ...partsOf(event), at: event.stops[0] ?? context.at } : {},
);
const beginStarts = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>(({ event, context }) =>
  event.type === 'change' ? { ...partsOf(event), at: event.starts[0] ?? context.at } : {},
);
const nextStop = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>(({ context }) => ({
  stops: context.stops.slice(1),
  at: context.stops[1] ?? context.at,
  attempts: 0,
}));
const firstStart = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>(({ context }) => ({
  stops: [],
  at: context.starts[0] ?? context.at,
  attempts: 0,
}));
const nextStart = assign<GroupContext, GroupEvent, undefined, GroupEvent, never>(({ context }) => ({
  starts: context.starts.slice(1),
  at: context.starts[1] ?? context.at,
  attempts: 0,
}));
const leftOut = {
  type: 'leftOut',
  params: ({ context }: { context: GroupContext }) => ({ at: context.at, behind: context.starts.slice(1) }),
} as const;

function partsOf({ size, stops, starts, optional }: GroupChange): GroupChange & { readonly attempts: number } {
  return { size, stops, starts, optional, attempts: 0 };
}

export const groupMachine = machineSetup.createMachine({
  id: 'group',
  context: ({ input }) => ({
    size: input.size,
    at: 0,
    after: 'stopped',
    attempts: 0,
    stopRetryMax: input.stopRetryMax,
    stops: [],
    starts: [],
    optional: [],
  }),
  initial: 'stopped',
  states: {
    stopped: {
      on: {
        start: { target: 'starting', actions: [rewind, runStart] },
        offer: 'offered',
        adopt: 'running',
        suspect: 'unknown',
        sticky: 'stopFailed',
        look: 'found',
        arrive: { target: 'arriving', actions: [rewind, 'runMigrateFrom'] },
      },
    },
    offered: { on: { withdraw: 'stopped', suspect: 'unknown' } },
    failed: { on: { cleanup: 'stopped', suspect: 'unknown' } },
    starting: {
      on: {
        done: [
          { guard: 'isLast', target: 'running', actions: 'started' },
          { target: 'starting', actions: [next, runStart] },
        ],
        failed: { target: 'stopping', actions: ['startFailed', thenFail, fromLastPossiblyRunning, runStop] },
        lost: { target: 'unknown' },
        stop: { target: 'cancelling', actions: rememberAfter },
        suspect: 'unknown',
      },
    },
    /** A stop was asked for while a start is in flight: its answer first, then back from there. */
    cancelling: {
      on: {
        done: { target: 'stopping', actions: [clearAttempts, fromLastPossiblyRunning, runStop] },
        failed: { target: 'stopping', actions: [clearAttempts, fromLastPossiblyRunning, runStop] },
        lost: 'unknown',
        stop: { target: 'cancelling', actions: rememberAfter },
        suspect: 'unknown',
      },
    },
    running: {
      on: {
        stop: { target: 'stopping', actions: [fromEnd, rememberAfter, runStop] },
        change: [
          { guard: 'stopsSomething', target: 'trimming', actions: [beginStops, runStop] },
          { guard: 'startsSomething', target: 'filling', actions: [beginStarts, runStart] },
        ],
        suspect: 'unknown',
        look: 'found',
        migrate: 'migrating',
      },
    },
    /** Said, and not begun. */
    migrating: {
      on: {
        leave: { target: 'leaving', actions: 'runMigrateTo' },
        stay: 'running',
        stop: { target: 'stopping', actions: [fromEnd, rememberAfter, runStop] },
        suspect: 'unknown',
      },
    },
    /** After a failed `migrate_to` the resource may run on either node: both stop it, and there is no `migrate_from`. */
    leaving: { on: { done: 'migrated', failed: 'unknown', lost: 'unknown', suspect: 'unknown' } },
    migrated: {
      on: { moved: { target: 'stopping', actions: [thenStop, fromEnd, runStop] }, suspect: 'unknown' },
    },
    arriving: {
      on: {
        done: { target: 'running', actions: 'started' },
        failed: { target: 'stopping', actions: ['startFailed', thenFail, fromEnd, runStop] },
        lost: 'unknown',
        stop: { target: 'cancelling', actions: [rememberAfter, fromEnd] },
        suspect: 'unknown',
      },
    },
    /** A change stops a part of the group. */
    trimming: {
      on: {
        done: [
          { guard: 'moreStops', target: 'trimming', actions: [nextStop, runStop] },
          { guard: 'anyStarts', target: 'filling', actions: [firstStart, runStart] },
          { target: 'running', actions: 'changed' },
        ],
        failed: [
          { guard: 'mayRetry', target: 'trimRetrying', actions: [countAttempt, 'armRetry'] },
          { target: 'stopFailed', actions: 'stopFailedForGood' },
        ],
        lost: 'unknown',
        stop: { target: 'cancelling', actions: [rememberAfter, fromEnd] },
        suspect: 'unknown',
      },
    },
    trimRetrying: {
      on: {
        retry: { target: 'trimming', actions: runStop },
        stop: { target: 'stopping', actions: [rememberAfter, fromEnd, runStop] },
        suspect: 'unknown',
      },
    },
    /** A change starts a part of the group. */
    filling: {
      on: {
        done: [
          { guard: 'moreStarts', target: 'filling', actions: [nextStart, runStart] },
          { target: 'running', actions: 'changed' },
        ],
        failed: [
          { guard: 'isOptional', target: 'dropping', actions: [clearAttempts, leftOut, runStop] },
          { target: 'stopping', actions: ['startFailed', thenFail, fromEnd, runStop] },
        ],
        lost: 'unknown',
        stop: { target: 'cancelling', actions: [rememberAfter, fromEnd] },
        suspect: 'unknown',
      },
    },
    /** What did not start may have started by half. S10: nothing behind it is started. */
    dropping: {
      on: {
        done: { target: 'running', actions: 'changed' },
        failed: [
          { guard: 'mayRetry', target: 'dropRetrying', actions: [countAttempt, 'armRetry'] },
          { target: 'stopFailed', actions: 'stopFailedForGood' },
        ],
        lost: 'unknown',
        stop: { target: 'cancelling', actions: [rememberAfter, fromEnd] },
        suspect: 'unknown',
      },
    },
    dropRetrying: {
      on: {
        retry: { target: 'dropping', actions: runStop },
        stop: { target: 'stopping', actions: [rememberAfter, fromEnd, runStop] },
        suspect: 'unknown',
      },
    },
    stopping: {
      on: {
        done: [
          { guard: { type: 'isFirst' }, target: 'finishing' },
          { target: 'stopping', actions: [previous, runStop] },
        ],
        failed: [
          { guard: 'mayRetry', target: 'retrying', actions: [countAttempt, 'armRetry'] },
          { target: 'stopFailed', actions: 'stopFailedForGood' },
        ],
        lost: 'unknown',
        stop: { target: 'stopping', actions: rememberAfter },
        suspect: 'unknown',
      },
    },
    retrying: {
      on: {
        retry: { target: 'stopping', actions: runStop },
        stop: { target: 'retrying', actions: rememberAfter },
        suspect: 'unknown',
      },
    },
    finishing: {
      always: [
        { guard: 'thenOffered', target: 'offered', actions: 'stopped' },
        { guard: 'thenFailed', target: 'failed', actions: 'stopped' },
        { target: 'stopped', actions: 'stopped' },
      ],
    },
    /** Sticky: never started anywhere before an operator's cleanup, or a stop that succeeds. */
    stopFailed: {
      on: {
        cleanup: { target: 'stopping', actions: [fromEnd, thenStop, runStop] },
        look: 'found',
        suspect: 'stopFailed',
      },
    },
    /** Left by `stop` as soon as a host is there to run it. */
    unknown: {
      on: {
        stop: { target: 'stopping', actions: [fromEnd, rememberAfter, runStop] },
        sticky: 'stopFailed',
        adopt: 'running',
        look: 'found',
      },
    },
    /** When the daemon starts: what runs of it, and may it stay? */
    found: {
      on: {
        absent: 'stopped',
        /** It stays as it is, and nobody calls its agent. */
        adopt: 'running',
        /** All or some of it runs: agents do nothing to what does. */
        start: { target: 'starting', actions: [rewindFound, runStart] },
        stop: { target: 'stopping', actions: [fromEnd, rememberAfter, runStop] },
        suspect: 'unknown',
        sticky: 'stopFailed',
      },
    },
  },
});
