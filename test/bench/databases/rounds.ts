/** Crashes and moves the primary of one contender under a writing client, and measures each outage. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Host } from '../../system/hosts/host.ts';
import type { Site } from '../../system/hosts/site.ts';
import { agentCalls } from './agent-calls.ts';
import { type Contender, nowMs, query, until } from './contender.ts';
import { divide, type Span } from './phases.ts';
import { Writer } from './writer.ts';

export const events = ['crash', 'switchover'] as const;
export type EventName = (typeof events)[number];

export interface Outage {
  readonly product: string;
  readonly event: EventName;
  /** From the last write that the old primary acknowledged to the first one of the new primary. */
  readonly ms: number;
  readonly phases: ReadonlyMap<string, number>;
  readonly acknowledged: number;
  /** The acknowledged writes that the new primary lacks. */
  readonly lost: number;
}

/** Lets the last agent calls end, and the logs reach the disk. */
const aftermathMs = 1000;
/** The event happens at a random point of this time, so that it is not in step with the monitors. */
const spreadMs = 3000;

/** If calls overlap, the time goes to the one that the client is most likely waiting for. */
const ranks = [/^fencing/, /^pgsql (promote|demote|stop)/, /^IPaddr2 (start|stop)/, /notify/, /./];
const rankOf = ({ name }: Span): number => ranks.findIndex((pattern) => pattern.test(name));

async function measure(site: Site, contender: Contender, event: EventName, primary: Host): Promise<Outage> {
  const successor = site.peerOf(primary);
  await query(primary, 'drop table if exists ledger; create table ledger (number bigint)');
  const writer = new Writer(contender.addresses);
  const { acknowledged } = writer;
  const acknowledges = (host: Host): Promise<void> =>
    until(`${host.name} acknowledges writes`, () => acknowledged.at(-1)?.node === host.name, 50);
  let causedAtMs: number;
  try {
    await acknowledges(primary);
    await sleep(500 + Math.random() * spreadMs);
    if (!primary.isUp || !successor.isUp) throw new Error('A node was fenced although it had not failed.');
    causedAtMs = nowMs();
    await (event === 'crash' ? primary.powerOff() : contender.switchOver(primary));
    await acknowledges(successor);
    await sleep(aftermathMs);
  } finally {
    writer.stop();
  }
  const last = acknowledged.findLast(({ node }) => node === primary.name)!;
  const first = acknowledged.find(({ node }) => node === successor.name)!;
  if (first.atMs < last.atMs) throw new Error('Both nodes acknowledged writes at the same time.');

  const spans = agentCalls(site).sort((left, right) => rankOf(left) - rankOf(right));
  if (event === 'crash') {
    const toMs = await contender.detectedAtMs(successor);
    if (toMs === undefined || toMs < causedAtMs) throw new Error(`${successor.name} did not log the crash.`);
    spans.unshift({ name: 'detection', fromMs: last.atMs, toMs });
  }
  // The client is already connected to Patroni's replica when that is promoted.
  if (contender.hasAgents) spans.unshift({ name: 'login and write', fromMs: first.connectedAtMs, toMs: first.atMs });
  else spans.push({ name: 'not divided', fromMs: last.atMs, toMs: first.atMs });
  const stored = new Set((await query(successor, 'select number from ledger')).split('\n').map(Number));
  return {
    product: contender.name,
    event,
    ms: first.atMs - last.atMs,
    phases: divide(last.atMs, first.atMs, spans),
    acknowledged: acknowledged.length,
    lost: acknowledged.filter(({ number }) => !stored.has(number)).length,
  };
}

/** Each round has a crash and a switchover, so the same node crashes in every round. */
export async function* playRounds(site: Site, contender: Contender, rounds: number): AsyncGenerator<Outage> {
  let primary = await contender.start();
  const sequence = Array.from({ length: rounds }, () => events).flat();
  for (const [index, event] of sequence.entries()) {
    if (index > 0) await contender.rejoin(site.peerOf(primary));
    yield await measure(site, contender, event, primary);
    primary = site.peerOf(primary);
  }
}
