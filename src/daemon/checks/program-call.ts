/** Builds the request with which the agent host runs the program of a `check` or `notify` line. */
import { existsSync } from 'node:fs';
import type { Program } from '../../core/config/runtime/checks.ts';
import { findUserId } from '../../io/system/users.ts';
import type { HookCall } from '../../ports/agents.ts';
import { whyNotRun } from '../hooks/hook-list.ts';

/** Returns why the program must not be run. The rules are those for hooks. */
export function refusalOf({ file, user }: Pick<Program, 'file' | 'user'>): string | undefined {
  const reason = whyNotRun(file, user === undefined ? undefined : findUserId(user));
  if (reason !== '') return reason;
  return existsSync(file) ? 'it is not an executable file' : 'there is no such executable';
}

export function callOf({ file, args, user, group }: Program, queue: string, timeoutMs: number): HookCall {
  const runAs = user === undefined ? {} : { runAs: { user, ...(group === undefined ? {} : { group }) } };
  return { file, args, environment: {}, timeoutMs, queue, ...runAs };
}
