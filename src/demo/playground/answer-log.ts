/** Keeps the client's answers of the last minute for the page's plot, and the length of the last outage. */
import type { DemoView } from '../../protocol/web-api.ts';
import type { Answer } from './controls.ts';

export const askEveryMs = 100;
const keptMs = 60_000;

export class AnswerLog {
  private readonly answers: Answer[] = [];
  private lastAnsweredMs: number | undefined;
  private lastOutageMs: number | undefined;

  add(answer: Answer): void {
    if (answer.node !== undefined) {
      const answeredMs = answer.atMs + (answer.delayMs ?? 0);
      const endsOutage = this.answers.at(-1)?.node === undefined;
      if (endsOutage && this.lastAnsweredMs !== undefined)
        this.lastOutageMs = Math.max(0, Math.round(answeredMs - this.lastAnsweredMs));
      this.lastAnsweredMs = answeredMs;
    }
    // The requests before the first answer belong to the start of the pair.
    if (this.lastAnsweredMs === undefined) return;
    this.answers.push(answer);
    while (this.answers.length > keptMs / askEveryMs || this.answers[0]!.atMs < answer.atMs - keptMs)
      this.answers.shift();
  }

  view(): Pick<DemoView, 'answers' | 'lastOutageMs'> {
    const { lastOutageMs } = this;
    return { answers: [...this.answers], ...(lastOutageMs === undefined ? {} : { lastOutageMs }) };
  }
}
