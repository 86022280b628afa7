/** Crashes and moves the primary of one contender under a writing client, and measures each outage and each repair. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Host } from '../../system/hosts/host.ts';
import type { Site } from '../../system/hosts/site.ts';
import { sql } from '../../system/postgresql/pair.ts';
import { boot, type Contender, type EventName, nowMs, until } from './contender.ts';
import { change, checkpoint, crashWithDivergedWal, growTo } from './data.ts';
import { divide, type Span, type Timing } from './phases.ts';
import { timeRedundancy } from './redundancy.ts';
import { type Acknowledgement, Writer } from './writer.ts';

export interface Trial {
  readonly event: EventName;
  readonly megabytes: number;
  /** The amount that the new primary updates before a crashed node returns. */
  readonly changedMegabytes: number;
}

export interface Measurement {
  readonly product: string;
  readonly trial: Trial;
  /** From the last write that the old primary acknowledged to the first one of the new primary. */
  readonly outage: Timing;
  /** It begins with the outage of a switchover, or when a crashed host has booted. */
  readonly redundancy: Timing;
  readonly acknowledged: number;
  /** The acknowledged writes that the new primary lacks. */
  readonly lost: number;
}

/** Lets the last agent calls end, and the logs reach the disk. */
const aftermathMs = 500;
/** The event happens at a random point of this time, so that it is not in step with the monitors. */
const spreadMs = 3000;

/** If calls overlap, the time goes to the one that the client is most likely waiting for. */
const ranks = [/^fencing/, /^database (promote|demote|stop)/, /^address (start|stop)/, /notify/, /./];
const rankOf = ({ name }: Span): number => ranks.findIndex((pattern) => pattern.test(name));

export function trialsOf(megabytes: number, rounds: number, largeRounds: number): Trial[] {
  const repeat = (count: number, ...trials: Trial[]): Trial[] => Array.from({ length: count }, () => trials).flat();
  const small: Trial = { event: 'crash', megabytes, changedMegabytes: megabytes / 10 };
  const large: Trial = { ...small, megabytes: 10 * megabytes };
  return [
    ...repeat(rounds, small, { event: 'switchover', megabytes, changedMegabytes: 0 }),
    ...repeat(largeRounds, large, { ...large, changedMegabytes: megabytes }),
  ];
}

/** Returns the last write of the old primary, and the first one of its successor. */
function bordersOf({ acknowledged }: Writer, old: Host): readonly [Acknowledgement, Acknowledgement] {
  const last = acknowledged.findLast(({ node }) => node === old.name)!;
  const first = acknowledged.find(({ node }) => node !== old.name)!;
  if (first.atMs < last.atMs) throw new Error('Both nodes acknowledged writes at the same time.');
  return [last, first];
}

function outageOf(contender: Contender, writer: Writer, old: Host, detectedAtMs: number | undefined): Timing {
  const [last, first] = bordersOf(writer, old);
  const calls = contender.agentCalls?.().sort((left, right) => rankOf(left) - rankOf(right));
  const detection = detectedAtMs === undefined ? [] : [{ name: 'detection', fromMs: last.atMs, toMs: detectedAtMs }];
  // The client is already connected to Patroni's replica when that is promoted.
  const spans: Span[] =
    calls === undefined
      ? [...detection, { name: 'not divided', fromMs: last.atMs, toMs: first.atMs }]
      : [{ name: 'login and write', fromMs: first.connectedAtMs, toMs: first.atMs }, ...detection, ...calls];
  return { ms: first.atMs - last.atMs, phases: divide(last.atMs, first.atMs, spans) };
}

async function measure(
  contender: Contender,
  trial: Trial,
  writer: Writer,
  old: Host,
  successor: Host,
): Promise<Measurement> {
  const { acknowledged } = writer;
  const acknowledges = (host: Host): Promise<void> =>
    until(`${host.name} acknowledges writes`, () => acknowledged.at(-1)?.node === host.name, 20);
  await acknowledges(old);
  await sleep(500 + Math.random() * spreadMs);
  if (!old.isUp || !successor.isUp) throw new Error('A node was fenced although it had not failed.');

  let detectedAtMs: number | undefined;
  const awaitRepair = async (causedAtMs: number): Promise<Timing> => {
    await acknowledges(successor);
    if (trial.event === 'crash') {
      await sleep(aftermathMs);
      detectedAtMs = await contender.detectedAtMs(successor);
      if ((detectedAtMs ?? 0) < causedAtMs) throw new Error(`${successor.name} did not log the crash.`);
      await change(successor, trial.changedMegabytes);
      await boot(old);
    }
    const fromMs = trial.event === 'crash' ? nowMs() : bordersOf(writer, old)[0].atMs;
    return (
      await Promise.all([timeRedundancy(contender, successor, old, fromMs), contender.rejoin(old, trial.event)])
    )[0];
  };
  // The command of a switchover may return later than the replica.
  const [redundancy] = await Promise.all([
    awaitRepair(nowMs()),
    trial.event === 'crash' ? crashWithDivergedWal(old) : contender.switchOver(old),
  ]);
  await sleep(aftermathMs);
  writer.stop();
  const stored = new Set((await sql(successor, 'select number from ledger')).split('\n').map(Number));
  return {
    product: contender.name,
    trial,
    outage: outageOf(contender, writer, old, detectedAtMs),
    redundancy,
    acknowledged: acknowledged.length,
    lost: acknowledged.filter(({ number }) => !stored.has(number)).length,
  };
}

export async function* play(site: Site, contender: Contender, trials: readonly Trial[]): AsyncGenerator<Measurement> {
  let primary = await contender.start();
  await site.syncSetUp();
  await timeRedundancy(contender, primary, site.peerOf(primary), nowMs());
  for (const trial of trials) {
    const replica = site.peerOf(primary);
    await contender.settle?.(primary);
    await growTo(primary, trial.megabytes);
    await sql(primary, 'drop table if exists ledger; create table ledger (number bigint)');
    await checkpoint(primary, replica);
    await until(`${replica.name} may take over`, () => contender.mayTakeOver(replica));
    const writer = new Writer(contender.addresses);
    yield await measure(contender, trial, writer, primary, replica).finally(() => writer.stop());
    primary = replica;
  }
}
