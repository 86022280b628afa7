/** Times command lines, and prints them as ratios, for `npm run bench -- commands`. */
import { dirname } from 'node:path';
import { exec } from '../../src/demo/lab/processes.ts';
import { formatTable } from '../../src/demo/lab/table.ts';
import { summarize } from './statistics.ts';

/** The times of one command and of its yardstick. The same index is the same round. */
export interface Comparison {
  readonly name: string;
  readonly ownMs: readonly number[];
  readonly otherMs: readonly number[];
}

type Run = (argv: readonly string[]) => Promise<{ readonly stdout: string; readonly stderr: string }>;

/**
 * Runs each line once, and returns the times. Bash takes them, because starting a process from Node.js would add more than
 * the shortest commands need. The environment is empty, because a variable such as NODE_EXTRA_CA_CERTS can double
 * the start of Node.js. A line that fails is an error.
 */
export async function timeCommands(
  lines: readonly string[],
  path: string,
  run: Run = ([program = '', ...argv]) => exec(program, argv),
): Promise<number[]> {
  const script = lines.map((line) => `t=$EPOCHREALTIME; { ${line}; } >/dev/null || exit; echo "$t $EPOCHREALTIME"`);
  const { stdout, stderr } = await run(['/usr/bin/env', '-i', `PATH=${path}`, 'bash', '-c', script.join('\n')]);
  const times = [...stdout.matchAll(/^(\S+) (\S+)$/gm)].map(([, from, to]) => (Number(to) - Number(from)) * 1000);
  if (times.length < lines.length) throw new Error(`${lines[times.length]} failed: ${stderr}`);
  return times;
}

/** Runs each command line in turn with its yardstick. */
export async function compare(
  pairs: readonly { name: string; own: string; other: string }[],
  runs: number,
  run?: Run,
): Promise<Comparison[]> {
  const lines = pairs.flatMap(({ own, other }) => [own, other]);
  const rounds: number[][] = [];
  while (rounds.length < runs)
    rounds.push(await timeCommands(lines, `${dirname(process.execPath)}:/usr/bin:/bin`, run));
  const timesOf = (line: number): number[] => rounds.map((round) => round[line]!);
  return pairs.map(({ name }, index) => ({ name, ownMs: timesOf(2 * index), otherMs: timesOf(2 * index + 1) }));
}

export function printComparisons(title: string, other: string, comparisons: readonly Comparison[]): void {
  const rows = comparisons.map(({ name, ownMs, otherMs }) => {
    const ratios = ownMs.map((tookMs, round) => tookMs / otherMs[round]!).sort((left, right) => left - right);
    const shown = [ratios[ratios.length >> 1]!, ratios[0]!, ratios.at(-1)!].map((ratio) => ratio.toFixed(2));
    return [name, `${summarize(ownMs).medianMs}`, `${summarize(otherMs).medianMs}`, ...shown];
  });
  console.log(`${formatTable([title, 'median ms', `${other} ms`, 'median ratio', 'min', 'max'], rows)}\n`);
}
