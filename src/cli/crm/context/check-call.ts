/**
 * The step between finding a command and running it. `shell.ts` passes every call through here, which enforces the
 * command's syntax, and keeps `--dry-run` from running a command that would act anyway.
 */
import type { Call, Command } from './command.ts';
import { printWarning } from './output.ts';
import { parseArguments } from './syntax.ts';

/** Returns the call with its arguments parsed, or the exit code if the command must not run. */
export function checkCall(command: Command, call: Call): Call | number {
  const parsed = parseArguments(command.usage, command.syntax, call.words);
  if ('mistake' in parsed) return call.misuse(parsed.mistake);
  for (const warning of parsed.warnings) printWarning(call.context, warning);
  if (command.hasNoDryRun && call.context.options.dryRun) {
    const line = [call.request, ...call.words].join(' ');
    return call.answer({ changed: false }, `Nothing was changed. Without --dry-run, this would run: ${line}\n`);
  }
  return { ...call, words: parsed.words, options: parsed.options };
}

/** Returns whether `--force` was given, before the command or among its arguments. */
export const isForced = ({ context, options }: Call): boolean => context.options.force || options.has('--force');
