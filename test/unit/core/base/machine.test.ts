import { describe, expect, it } from 'vitest';
import { assign, setup } from 'xstate';
import { assert, BrokenInvariant, unreachable } from '../../../../src/core/base/assert.ts';
import { advance, begin, type StoredSnapshot } from '../../../../src/core/base/machine.ts';

interface Turns {
  readonly turns: number;
}

const gate = setup({
  types: { context: {} as Turns, input: {} as Turns, events: {} as { type: 'push' | 'lock' | 'noted' } },
  actions: { ring: (_, _params: { times: number }) => {} },
}).createMachine({
  id: 'gate',
  context: ({ input }) => ({ turns: input.turns }),
  initial: 'shut',
  states: {
    shut: {
      on: {
        push: {
          target: 'open',
          actions: [
            assign({ turns: ({ context }) => context.turns + 1 }),
            { type: 'ring', params: ({ context }) => ({ times: context.turns }) },
          ],
        },
        noted: { actions: { type: 'ring', params: { times: 0 } } },
      },
    },
    open: { always: { guard: ({ context }) => context.turns > 2, target: 'worn' }, on: { lock: 'shut' } },
    worn: {},
  },
});

const push = (stored: StoredSnapshot<typeof gate>) => advance(gate, stored, { type: 'push' });

describe('a life cycle as plain functions', () => {
  it('starts with the given input', () => {
    expect(begin(gate, { turns: 5 })).toEqual({ value: 'shut', context: { turns: 5 } });
  });

  it('makes a transition, and returns actions whose parameters see the new context', () => {
    const moved = push(begin(gate, { turns: 0 }));
    expect(moved.snapshot).toEqual({ value: 'open', context: { turns: 1 } });
    expect(moved.actions).toEqual([{ type: 'ring', params: { times: 1 } }]);
    expect(moved.changed).toBe(true);
  });

  it('changes nothing for an event that the present state does not know', () => {
    const open = push(begin(gate, { turns: 0 })).snapshot;
    expect(push(open)).toEqual({ snapshot: open, actions: [], changed: false });
  });

  it('distinguishes an action without a transition from no change', () => {
    const shut = begin(gate, { turns: 0 });
    const noted = advance(gate, shut, { type: 'noted' });
    expect(noted.snapshot).toEqual(shut);
    expect(noted.changed).toBe(true);
  });

  it('passes through a transient state', () => {
    expect(push(begin(gate, { turns: 2 })).snapshot.value).toBe('worn');
  });

  it('caches a transition, and distinguishes the same state with another context', () => {
    const values = [1, 2, 1, 2].map((turns) => push(begin(gate, { turns })).snapshot.value);
    expect(values).toEqual(['open', 'worn', 'open', 'worn']);
  });

  it('resumes from a serialized snapshot without changing it', () => {
    const stored = JSON.parse(JSON.stringify(begin(gate, { turns: 0 }))) as StoredSnapshot<typeof gate>;
    expect(push(stored).snapshot.context.turns).toBe(1);
    expect(stored).toEqual({ value: 'shut', context: { turns: 0 } });
  });
});

describe('assertions', () => {
  it('throw with the text of the broken invariant', () => {
    expect(() => assert(0, 'S2: nothing without evidence')).toThrow(BrokenInvariant);
    expect(() => assert(undefined, 'S2: nothing without evidence')).toThrow('S2: nothing without evidence');
    expect(() => assert('yes', 'unused')).not.toThrow();
  });

  it('name the value that a switch did not handle', () => {
    expect(() => unreachable({ type: 'new' } as never, 'step')).toThrow('step: impossible value {"type":"new"}');
  });
});
