import { expect, it, vi } from 'vitest';
import { createProcessSlots } from '../../../../src/agent-host/runners/process-slots.ts';

/** Acquires a slot, and records when it is granted. */
function taking(slots: ReturnType<typeof createProcessSlots>, begun: string[]) {
  return async (name: string, canWait = false) => {
    const end = await slots.acquire(() => canWait);
    begun.push(name);
    return end;
  };
}

it('grants a few slots, and the next when one is released', async () => {
  const begun: string[] = [];
  const take = taking(createProcessSlots(2, 3_600_000), begun);
  const end = await take('a');
  await take('b');
  const third = take('c');
  await Promise.resolve();
  expect(begun).toEqual(['a', 'b']);
  end();
  end();
  await third;
  void take('d');
  await Promise.resolve();
  expect(begun).toEqual(['a', 'b', 'c']);
});

it('lets a status wait until everything else has begun', async () => {
  const begun: string[] = [];
  const take = taking(createProcessSlots(1, 3_600_000), begun);
  const end = await take('a');
  const others = [take('status', true), take('start'), take('stop')];
  end();
  (await others[1]!)();
  (await others[2]!)();
  await others[0];
  expect(begun).toEqual(['a', 'start', 'stop', 'status']);
});

it('serves a waiting status next when another operation waits for its end', async () => {
  const begun: string[] = [];
  const slots = createProcessSlots(1, 3_600_000);
  const take = taking(slots, begun);
  const end = await take('a');
  let isOvertaken = false;
  const others = [
    take('status', true),
    slots.acquire(() => !isOvertaken).then((over) => begun.push('overtaken') && over()),
  ];
  const stop = take('stop');
  isOvertaken = true;
  end();
  await others[1];
  (await stop)();
  await others[0];
  expect(begun).toEqual(['a', 'overtaken', 'stop', 'status']);
});

it('takes the slot away from an agent that runs for long', async () => {
  vi.useFakeTimers();
  try {
    const begun: string[] = [];
    const take = taking(createProcessSlots(2, 1000), begun);
    const hanging = [await take('dead server'), await take('dead server')];
    const stop = take('stop of a database');
    await vi.advanceTimersByTimeAsync(999);
    expect(begun).toHaveLength(2);
    await vi.advanceTimersByTimeAsync(1);
    await stop;
    for (const end of hanging) end();
    expect(begun.at(-1)).toBe('stop of a database');
  } finally {
    vi.useRealTimers();
  }
});
