/** Asks the user before a subcommand disturbs the pair. */
import { createInterface } from 'node:readline/promises';

/** Returns false without a terminal. */
export async function isConfirmed(question: string, signal?: AbortSignal): Promise<boolean> {
  if (!process.stdin.isTTY) return false;
  const lines = createInterface({ input: process.stdin, output: process.stderr, signal });
  // Ctrl-C and Ctrl-D close the interface.
  const closed = new Promise<string>((resolve) => lines.once('close', () => resolve('')));
  const answer = await Promise.race([lines.question(`${question} [y/N] `).catch(() => ''), closed]);
  lines.close();
  return /^y(es)?$/i.test(answer.trim());
}
