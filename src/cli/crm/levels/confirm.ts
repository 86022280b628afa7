/**
 * A commit that is there for now. The cluster keeps the deadline itself, on both nodes. For a file there is a guard, a process of its own,
 * started before the commit: it does its work also when the terminal from which it came is gone.
 */
import { randomBytes } from 'node:crypto';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Cib } from '../../../core/cib/model.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { pause } from '../../common/pause.ts';
import type { Call } from '../desk/command.ts';
import type { Desk, Reading } from '../desk/desk.ts';

export interface Guard {
  readonly token: string;
  disarm(): void;
}

export function arm(desk: Desk, confirmMs: number): Guard {
  const token = randomBytes(8).toString('hex');
  const path = desk.undo.pendingPath(token);
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  writeFileSync(path, '', { mode: 0o600 });
  const file = desk.options.file === undefined ? [] : ['-c', desk.options.file];
  desk.around.leaveBehind([...file, 'undo', '--unconfirmed', token, String(confirmMs)]);
  return { token, disarm: () => rmSync(path, { force: true }) };
}

export function deadlineText(leftMs: number, onEitherNode: boolean): string {
  const at = new Date(Date.now() + leftMs).toTimeString().slice(0, 8);
  return `Committed for now. It is taken back at ${at} unless you say "crm confirm"${onEitherNode ? ', on either node' : ''}.\n`;
}

/** What "status" says while a deadline runs; empty without one. */
export function pendingText({ pending }: Pick<Reading, 'pending'>): string {
  if (pending === undefined) return '';
  const left = Math.max(1, Math.round(pending.leftMs / 1000));
  return `The configuration is there for now (by ${pending.who || 'somebody'}, with ${pending.tool}).
It is taken back in ${left} s unless somebody says "crm confirm".
`;
}

export async function confirm(call: Call): Promise<number> {
  const { desk } = call;
  const waiting = desk.undo.pending();
  const source = await desk.source();
  if (source.ok && source.value.confirm !== undefined) {
    const done = await source.value.confirm('crm confirm');
    if (done.ok) return call.answer({ version: done.value.version }, 'Confirmed: the change stays.\n');
    if (done.problem.code !== 'crm-nothing-to-confirm' || waiting.length === 0) return call.refuse(done.problem);
  }
  if (waiting.length === 0) return call.refuse({ code: 'crm-nothing-to-confirm', fields: {} });
  for (const token of waiting) rmSync(desk.undo.pendingPath(token), { force: true });
  return call.answer({ confirmed: waiting.length }, 'Confirmed: the change stays.\n');
}

/** The guard itself. */
export async function takeBackUnlessConfirmed(call: Call, token: string, afterMs: number): Promise<number> {
  const { undo, around } = call.desk;
  await pause(afterMs, around.terminal.interrupted);
  if (!undo.pending().includes(token)) return exitCodes.ok;
  rmSync(undo.pendingPath(token), { force: true });
  return takeBack(call, (kept) => kept.token === token);
}

/** Puts back what was before the commits from the last that is meant on. Refused where somebody has changed something since. */
export async function takeBack(
  call: Call,
  isMeant: (kept: { readonly token?: string }, fromEnd: number) => boolean,
): Promise<number> {
  const { desk } = call;
  const reading = await desk.read();
  if (!reading.ok) return call.refuse(reading.problem);
  const source = await desk.source();
  if (!source.ok) return call.refuse(source.problem);
  dropTakenBack(desk, source.value.name, reading.value.cib);
  const kept = desk.undo.list(source.value.name);
  const at = kept.findIndex((each, index) => isMeant(each, kept.length - index));
  const first = kept[at];
  if (first === undefined) return call.refuse({ code: 'crm-nothing-to-undo', fields: { source: source.value.name } });
  const [before, last] = [parseCib(first.before), parseCib(kept.at(-1)!.after)];
  if (!before.ok) return call.refuse(before.problem);
  const isOurs = last.ok && sameConfiguration(last.value.cib, reading.value.cib);
  if (!isOurs && !desk.options.force)
    return call.refuse({ code: 'crm-changed-since', fields: { source: source.value.name } });
  const restored = { ...reading.value.cib, configuration: before.value.cib.configuration };
  const done = await desk.commit(reading.value, restored, 'crm undo');
  if (!done.ok) return call.refuse(done.problem);
  if (!desk.options.dryRun) {
    // The undo itself is no step to go back to: the next one goes further back.
    desk.undo.drop(source.value.name, kept.length - at + 1);
    for (const { token } of kept.slice(at))
      if (token !== undefined) rmSync(desk.undo.pendingPath(token), { force: true });
    // Nothing is left to be taken back, and what is committed from now on is no part of it. If that is not heard, the cluster takes back
    // what is undone already.
    if (reading.value.pending?.before.startsWith(versionIn(before.value.cib)) === true)
      await source.value.confirm?.('crm undo');
  }
  const lines = done.value.difference.map((line) => `  ${line}\n`).join('');
  return call.answer({ ...done.value }, `${desk.options.dryRun ? 'This would be undone' : 'Undone'}:\n${lines}`);
}

/** Without the updates of its state, which no commit counts. */
const versionIn = ({ attributes: { admin_epoch: high = '0', epoch = '0' } }: Cib): string => `${high}.${epoch}.`;

/** What the cluster has taken back by itself is no step any more. */
function dropTakenBack(desk: Desk, source: string, now: Cib): void {
  for (let last = desk.undo.list(source).at(-1); last !== undefined; last = desk.undo.list(source).at(-1)) {
    const [before, after] = [parseCib(last.before), parseCib(last.after)];
    const isGone =
      before.ok && after.ok && sameConfiguration(before.value.cib, now) && !sameConfiguration(after.value.cib, now);
    if (!isGone) return;
    desk.undo.drop(source, 1);
  }
}

const sameConfiguration = (one: { configuration: unknown }, other: { configuration: unknown }): boolean =>
  JSON.stringify(one.configuration) === JSON.stringify(other.configuration);
