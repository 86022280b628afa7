/**
 * Runs the packet fuzzer. Four fifths of the packets are unsigned, and the others have a valid signature. The run ends
 * at the first failure.
 */
import { readCorpus } from './corpus.ts';
import { Draw } from './draw.ts';
import { createVictim, inspectVictim, sendKeyholder, type Victim } from './keyholders.ts';
import { inspect, sendStranger, targetOf } from './strangers.ts';

export interface FuzzReport {
  readonly packets: number;
  readonly strangers: number;
  readonly keyholders: number;
  /** The mutated packets whose signed part was unchanged. They are not sent. */
  readonly stillValid: number;
  /** The signed packets that were accepted as messages of the peer. */
  readonly believed: number;
  readonly wrong?: string;
}

const roundPackets = 2000;
const keyholdersOf = 5;

/**
 * Runs the fuzzer. Each round of 2,000 packets has its own seed (`seed` plus the round's number), so it can be repeated
 * alone.
 */
export function fuzz(packets: number, seed: number, progress: (done: number) => void = () => {}): FuzzReport {
  const { families, messages } = readCorpus();
  const targets = families.map(targetOf);
  const report = { packets: 0, strangers: 0, keyholders: 0, stillValid: 0, believed: 0 };
  for (let round = 0; report.packets < packets; round++) {
    const draw = new Draw(seed + round);
    const victim = round % keyholdersOf === 0 ? createVictim(draw) : undefined;
    const target = targets[round % targets.length]!;
    for (let count = 0; count < roundPackets && report.packets < packets; count++) {
      report.packets++;
      const wrong = attempt(() => {
        if (victim !== undefined) return sendKeyholder(victim, draw, messages);
        const result = sendStranger(target, draw);
        if (result !== 'stillValid') return result;
        report.stillValid++;
        return undefined;
      });
      if (wrong !== undefined) return { ...report, wrong: `seed ${seed + round}, packet ${count + 1}: ${wrong}` };
    }
    if (victim === undefined) report.strangers += roundPackets;
    else finish(victim, report);
    const wrong = attempt(() => (victim === undefined ? inspect(target) : inspectVictim(victim)));
    if (wrong !== undefined) return { ...report, wrong: `seed ${seed + round}, after the round: ${wrong}` };
    progress(report.packets);
  }
  return report;
}

function finish({ engine }: Victim, report: { keyholders: number; believed: number }): void {
  report.keyholders += roundPackets;
  report.believed += engine.transport.accounts.counters.accepted ?? 0;
}

function attempt(act: () => string | undefined): string | undefined {
  try {
    return act();
  } catch (error) {
    return error instanceof Error ? (error.stack ?? error.message) : String(error);
  }
}
