/** Runs the events one after the other, and collects the verdict on each. */
import type { WeekEvent } from './events.ts';
import { describeEvent } from './events.ts';
import { tryFailover } from './failover-trial.ts';
import type { Violation } from './judge.ts';
import { Overdue, type Pair } from './pair.ts';
import { play } from './play.ts';
import { Disturbed, Scene } from './scene.ts';

export interface Verdict {
  /** The position among the events of the seed, from 1. */
  readonly number: number;
  readonly event: string;
  readonly target: string;
  readonly began: string;
  readonly seconds: number;
  readonly violations: readonly Violation[];
  /** Commands that failed and were repeated. They are no violation. */
  readonly refusals: readonly string[];
  /** An overload struck a further node, so only the recovery was judged. */
  readonly wasCutShort: boolean;
  /** The pair said after the event that it could fail over, and a power cut has confirmed that. */
  readonly hasFailedOver: boolean;
  /** If false, the run cannot go on. */
  readonly hasRecovered: boolean;
}

const attemptsMax = 3;

/** `withTrial` adds a power cut after the event, if the pair then says that it can fail over. */
export async function runEvent(pair: Pair, number: number, event: WeekEvent, withTrial: boolean): Promise<Verdict> {
  for (let attempt = 1; ; attempt++) {
    const verdict = await attemptEvent(pair, number, event, withTrial);
    const { violations, hasRecovered } = verdict;
    const isDoubtful = violations.length > 0 && violations.every((violation) => violation.needsRepeat);
    if (!isDoubtful || !hasRecovered || attempt === attemptsMax) return verdict;
  }
}

async function attemptEvent(pair: Pair, number: number, event: WeekEvent, withTrial: boolean): Promise<Verdict> {
  const began = new Date();
  const overdue: Violation[] = [];
  let wasCutShort = false;
  let hasFailedOver = false;
  const succeeds = async (stage: string, step: () => Promise<void>): Promise<boolean> => {
    try {
      await step();
      return true;
    } catch (error) {
      if (error instanceof Disturbed) wasCutShort = true;
      else if (error instanceof Overdue) overdue.push({ check: error.check, text: `${stage}: ${error.message}` });
      else throw error;
      return false;
    }
  };
  const scene = new Scene(pair, event.target);
  pair.refusals = [];
  pair.observer.note(scene.target, `event ${number} ${began.toISOString()} ${describeEvent(event)}`);
  await succeeds('During the event', async () => {
    await play(scene, event);
    await pair.expectHonestClaims();
    if (withTrial) hasFailedOver = await tryFailover(scene);
  });
  const hasRecovered = await succeeds('After the repair', () => scene.repair().then(() => pair.settle()));
  if (hasRecovered) await succeeds('After the repair', () => pair.expectNoAlarm());
  const seen = new Map(pair.observer.takeViolations().map((violation) => [violation.text, violation]));
  return {
    number,
    event: describeEvent(event),
    target: scene.target.name,
    began: began.toISOString(),
    seconds: (Date.now() - began.getTime()) / 1000,
    violations: [...seen.values(), ...overdue],
    refusals: pair.refusals,
    wasCutShort,
    hasFailedOver,
    hasRecovered,
  };
}
