/**
 * Corrects `fence_pve`, which ignores a guest's lock. Proxmox reports a hibernated guest as stopped, and a start resumes
 * it with its resources. So it counts as off only once its saved memory is gone. A locked guest cannot be stopped.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { ProcessResult } from '../process/agent-process.ts';
import { type DeviceResult, exitCodeOf } from './fence-report.ts';
import type { FenceRun } from './fence-run.ts';
import { type AgentInput, type Guest, readGuests } from './proxmox-guest.ts';
import { parseInput } from './secret-arguments.ts';

const pollMs = 1000;
/** A power-off is safe without the reading, so it waits no longer for it. */
const readBeforeOffMs = 5000;
/** The power-on after a fencing is requested only once, so one failed reading must not end it. */
const readingsBeforeOn = 3;
const readingsOfLock = 4;
const cancelCheckMs = 100;

/** Returns why a fencing cannot switch this guest, with the remedy. */
export function obstacleOf({ id, isRunning, lock, hasSavedMemory }: Guest): string | undefined {
  if (isRunning && lock !== undefined)
    return `guest ${id} has the lock "${lock}", so Proxmox refuses to stop it. End that task on Proxmox, or run "qm unlock ${id}" there if none runs`;
  if (isRunning || !hasSavedMemory) return undefined;
  return `guest ${id} has saved memory, as after a hibernation, and would resume with its resources. Do not start it before you have run "qm set ${id} --delete vmstate" on Proxmox`;
}

const ended = (exitCode: number, text: string): ProcessResult => ({
  kind: 'exited',
  exitCode,
  output: '',
  errorOutput: text,
});

const held = (obstacle: string): DeviceResult => ({ ...ended(1, obstacle), mayResume: true });

/** Runs `callAgent` with the checks that its action needs. `text` is the agent's standard input. */
export async function callProxmoxAgent(
  text: string,
  run: FenceRun,
  callAgent: () => Promise<ProcessResult>,
): Promise<DeviceResult> {
  const input = parseInput(text);
  const action = input['action']?.toLowerCase() ?? '';
  if (/^(on|off|reboot|enable|disable)$/.test(action)) return (await refusal(input, action, run)) ?? callAgent();
  const end = await callAgent();
  const code = exitCodeOf(end);
  const isOff = action === 'status' && code === 2;
  // The periodic test shows beforehand if the guest cannot be read.
  if (!isOff && !(action === 'monitor' && code === 0)) return end;
  const guests = await tryReading(input, run, run.remainingMs(), false);
  if (typeof guests === 'string') return ended(1, guests);
  if (!isOff) return end;
  if (guests.some(({ isRunning }) => isRunning)) return ended(0, 'Status: ON');
  const [obstacle] = guests.flatMap((guest) => obstacleOf(guest) ?? []);
  return obstacle === undefined ? end : held(obstacle);
}

/** A lock is waited for only briefly, because the daemon must learn of it before it relies on the guest's lease. */
async function refusal(input: AgentInput, action: string, run: FenceRun): Promise<DeviceResult | undefined> {
  const [isOn, isOff] = [/^(on|enable)$/.test(action), /^(off|disable)$/.test(action)];
  let obstacle: string | undefined;
  for (let count = 1; ; count += 1) {
    const guests = await tryReading(input, run, isOff ? readBeforeOffMs : run.remainingMs(), !isOn);
    if (typeof guests === 'string') {
      // A reading that ran out of time leaves the previous one standing.
      if (obstacle !== undefined && run.remainingMs() < pollMs) return held(obstacle);
      if (!isOn || count >= readingsBeforeOn || run.isEnded()) return isOff ? undefined : ended(1, guests);
      await delay(pollMs);
      continue;
    }
    const blocked = guests.find((guest) => obstacleOf(guest) !== undefined && (!isOn || guest.hasSavedMemory));
    if (blocked === undefined) return undefined;
    obstacle = obstacleOf(blocked)!;
    const isOver = count >= readingsOfLock || run.isEnded() || run.remainingMs() < 2 * pollMs;
    if (isOn || !blocked.isRunning || isOver) return held(obstacle);
    await delay(pollMs);
  }
}

/** Returns the reason if the guests cannot be read. */
async function tryReading(
  input: AgentInput,
  run: FenceRun,
  withinMs: number,
  discards: boolean,
): Promise<Guest[] | string> {
  const stop = new AbortController();
  const leftMs = Math.max(0, run.remainingMs() - withinMs);
  const watch = setInterval(() => {
    if (run.isEnded() || run.remainingMs() <= leftMs) stop.abort();
  }, cancelCheckMs);
  try {
    return await readGuests(input, run, stop.signal, discards);
  } catch (error) {
    return `Proxmox does not tell whether the guest is hibernated: ${stop.signal.aborted ? 'no answer' : (error as Error).message}`;
  } finally {
    clearInterval(watch);
  }
}
