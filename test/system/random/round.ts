/** Plays one round, from a healthy pair to a healthy pair. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { Actions } from './actions.ts';
import type { Card } from './cards.ts';
import { constraintsOf, Judge, type Violation } from './judge.ts';
import { Observer } from './observer.ts';
import { activeHost, peerOf, type RandomPair } from './pair.ts';
import type { Round } from './plan.ts';

export interface Played {
  readonly violations: readonly Violation[];
  readonly notes: readonly string[];
  readonly longestOutageMs: number;
  /** Whether another round can follow. */
  readonly hasRecovered: boolean;
}

const longestMs: number = 20 * 60_000;

export async function playRound(
  pair: RandomPair,
  { number, actions: drawn, hasTrial }: Round,
  table: Readonly<Record<string, Card>>,
  isVerbose: boolean = false,
): Promise<Played> {
  const active = await activeHost(pair);
  const hosts = { active, passive: peerOf(pair, active) };
  // An empty ledger makes the round independent of the earlier ones.
  await active.must(['pairbeat', 'cleanup']);
  const constraints = await constraintsOf(pair);
  const observer = new Observer(pair, isVerbose);
  const actions = new Actions(pair, observer, number);
  const judge = new Judge(pair, observer, actions);
  async function play(): Promise<boolean> {
    await Promise.all(drawn.map((action) => actions.play(table[action.card]!, action, hosts[action.on])));
    await judge.awaitServices();
    judge.judgeMoves();
    if (hasTrial) await judge.tryProtection();
    await actions.repair();
    if (!(await judge.awaitRecovery())) return false;
    await judge.examine(constraints);
    return true;
  }
  const overdue = once(AbortSignal.timeout(longestMs * pair.slowness), 'abort').then(() =>
    assert.fail('The round does not end.'),
  );
  const hasRecovered = await Promise.race([play(), overdue]).catch((error: Error) => {
    judge.violations.push({ rule: 'test', text: error.stack ?? error.message });
    return false;
  });
  observer.end();
  judge.judgeObservations();
  const { notes, longestOutageMs } = observer;
  return { violations: judge.violations, notes, longestOutageMs, hasRecovered };
}
