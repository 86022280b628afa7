/**
 * Asks the daemon whether it is holding resources back because they may still run on an absent peer. The scheduler
 * cannot see that in the CIB. `crm explain` reports it, and `crm --wait` uses it to avoid waiting for a fencing that
 * will not happen.
 */
import { ask } from '../../../client/connection.ts';
import type { ShellContext } from '../context/shell-context.ts';

export interface AbsentPeer {
  /** The text of the alarm: which resources may still run on the peer, and what to do. */
  readonly alarm: string;
  /** The peer was stopped cleanly, so it is not fenced automatically. */
  readonly hasLeft: boolean;
}

export async function absentPeer(context: ShellContext): Promise<AbsentPeer | undefined> {
  const source = await context.source();
  // A CIB in a file (not `isLive`) has no daemon to ask.
  if (!source.ok || !source.value.isLive) return undefined;
  const status = await ask(context.system.directories.runDir, 'status', {});
  if (!status.ok) return undefined;
  // `condition.troubles` are the current failures, which `pairbeat status` lists first.
  const { alarms, condition } = status.value;
  const alarm = alarms.find(({ code }) => code === 'may-run-on-absent-peer');
  if (alarm === undefined) return undefined;
  return {
    alarm: alarm.text,
    hasLeft: condition?.troubles.some(({ code }) => code === 'condition-peer-left') === true,
  };
}
