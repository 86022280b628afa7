/** The crashes and moves of the volume's benchmark, and their table. */
import assert from 'node:assert/strict';
import type { KernelHost } from '../../system/hosts/kernels/host.ts';
import type { VolumePair } from '../../system/tasks/volume/pair.ts';
import { summarize } from '../statistics.ts';
import { handToPacemaker, settlePacemaker } from './pacemaker.ts';

export interface Manager {
  readonly name: string;
  /** The log line with which the survivor declares its peer dead. */
  readonly detection: RegExp;
  readonly moveTo: (host: KernelHost) => readonly string[];
  readonly settle: (pair: VolumePair) => Promise<unknown>;
}

type Times = Record<string, number>;

/** The deadtime of `initPair`. */
const tokenMs: number = 5000;

export const pairbeat: Manager = {
  name: 'Pairbeat',
  detection: /It is declared dead/,
  moveTo: ({ name }) => ['pairbeat', 'move', name],
  settle: (pair) => pair.recovers(),
};

export const pacemaker: Manager = {
  name: 'Pacemaker',
  detection: /A new membership .* Members left/,
  moveTo: ({ name }) => ['crm_resource', '--move', '--resource', 'service', '--node', name],
  settle: ({ site }) => settlePacemaker(site),
};

/** Runs the event, and returns the longest gap between acknowledged rows, and the times of the successor's log lines. */
export async function observe(
  pair: VolumePair,
  manager: Manager,
  event: (old: KernelHost, next: KernelHost) => Promise<unknown>,
) {
  await manager.settle(pair);
  await pair.serves();
  const [old] = pair.mounts.holders;
  const next = pair.site.peerOf(old!);
  const first = pair.writers.rows.length - 1;
  const at: { detectedMs?: number; mountedMs?: number } = {};
  const onLine = (line: string): void => {
    if (manager.detection.test(line)) at.detectedMs ??= performance.now();
    if (/drbd\d+\): mounted filesystem/.test(line)) at.mountedMs ??= performance.now();
  };
  next.on('line', onLine);
  await event(old!, next);
  await pair.serves(next);
  next.off('line', onLine);
  await pair.judge(next);
  const times = pair.writers.rows.slice(first).map(({ acknowledgedAtMs }) => acknowledgedAtMs);
  const gaps = times.slice(1).map((endMs, index) => ({ endMs, gapMs: endMs - times[index]! }));
  return { ...at, ...gaps.reduce((longest, gap) => (gap.gapMs > longest.gapMs ? gap : longest)) };
}

export async function measure(pair: VolumePair, manager: Manager, rounds: number): Promise<Times[]> {
  const results: Times[] = [];
  for (let round = 1; round <= rounds; round += 1) {
    const crash = await observe(pair, manager, (old) => old.powerOff());
    assert(
      crash.detectedMs !== undefined && crash.mountedMs !== undefined,
      'The log lacks the detection or the mount.',
    );
    const move = await observe(pair, manager, (old, next) => old.must(manager.moveTo(next)));
    const times: Times = {
      'Crash: outage': crash.gapMs,
      'Crash: from the detection to the mount': crash.mountedMs - crash.detectedMs,
      'Crash: from the detection to a write': crash.endMs - crash.detectedMs,
      'Move: outage': move.gapMs,
    };
    console.log(`${manager.name}, round ${round}: ${Object.values(times).map(seconds).join(', ')} s`);
    results.push(times);
  }
  return results;
}

const seconds = (ms: number): string => (ms / 1000).toFixed(1);

export async function compare(pair: VolumePair, rounds: number): Promise<void> {
  const ours = await measure(pair, pairbeat, rounds);
  await pair.recovers();
  await handToPacemaker(pair.site, tokenMs);
  const theirs = await measure(pair, pacemaker, rounds);
  console.log('\n| Median and range, in seconds | Pairbeat | Pacemaker | Ratio |\n|---|---|---|---|');
  for (const name of Object.keys(ours[0]!)) {
    const both = [ours, theirs].map((results) => summarize(results.map((times) => times[name]!)));
    const cells = both.map(
      ({ medianMs, minMs, maxMs }) => `${seconds(medianMs)} (${seconds(minMs)} to ${seconds(maxMs)})`,
    );
    console.log(`| ${name} | ${cells.join(' | ')} | ${(both[0]!.medianMs / both[1]!.medianMs).toFixed(2)} |`);
  }
}
