/** Keeps the last result of each check of this node, and builds the node's report from them. */
import { publicText } from '../../core/base/public-text.ts';
import { findingLevels } from '../../core/findings/report.ts';
import {
  type CheckOutcomes,
  type CheckRequest,
  type CheckResult,
  findingCodes,
  quoting,
  type ReadinessFinding,
} from '../../protocol/readiness.ts';

export interface Report extends Pick<CheckResult, 'checked' | 'findings'> {
  readonly forPeer: CheckRequest['fromPeer'];
}

const findingsMax = 24;
const checkedMax = 200;
const textMax = 500;
/** Single failures are normal under load. */
const lastingMs = 120_000;

export class OwnReport {
  readonly #mask: (text: string) => string;
  #results = new Map<string, CheckResult>();
  #failure: { readonly sinceMs: number; readonly error: string } | undefined;

  constructor(mask: (text: string) => string) {
    this.#mask = mask;
  }

  get memories(): CheckRequest['memories'] {
    return Object.fromEntries([...this.#results].map(([name, { memory }]) => [name, memory]));
  }

  get rehearsal(): CheckResult['rehearsal'] {
    return this.#results.get('rehearsal')?.rehearsal;
  }

  get isComplete(): boolean {
    return this.#failure === undefined;
  }

  update(outcomes: CheckOutcomes, nowMs: number): Report {
    let error: string | undefined;
    for (const [name, outcome] of Object.entries(outcomes))
      if ('error' in outcome) error ??= `${name}: ${outcome.error}`;
      else this.#results.set(name, outcome);
    this.#failure = error === undefined ? undefined : (this.#failure ?? { sinceMs: nowMs, error });
    const shown = (text: string): string => publicText(this.#mask(text), textMax);
    const shownFinding = ({ output, summary, ...rest }: ReadinessFinding): ReadinessFinding => {
      const finding = { ...rest, text: shown(rest.text) };
      if (output === undefined) return finding;
      if (summary === undefined) return quoting(finding, shown(output));
      return { ...finding, output: shown(output), summary: shown(summary) };
    };
    return {
      checked: [...this.#results.values()]
        .flatMap(({ checked }) => checked)
        .slice(0, checkedMax)
        .map((one) => ({ ...one, what: shown(one.what) })),
      findings: [...this.#results]
        .flatMap(([code, { findings }]) => findings.map((finding): ReadinessFinding => ({ code, ...finding })))
        .concat(this.#lastingFailure(nowMs))
        .sort((left, right) => findingLevels.indexOf(left.level) - findingLevels.indexOf(right.level))
        .slice(0, findingsMax)
        .map(shownFinding),
      forPeer: Object.fromEntries([...this.#results].map(([name, { forPeer }]) => [name, forPeer])),
    };
  }

  #lastingFailure(nowMs: number): ReadinessFinding[] {
    if (this.#failure === undefined || nowMs - this.#failure.sinceMs < lastingMs) return [];
    const summary = 'A readiness check keeps failing, so the status may lack findings';
    const output = this.#failure.error;
    return [{ code: findingCodes.failingCheck, level: 'warning', text: `${summary} (${output}).`, output, summary }];
  }
}
