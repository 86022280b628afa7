/**
 * Collects what `pairbeat import keepalived` has to tell the user, each item with its file and line. A refusal ends the
 * import before anything is written. A remark names something that was assumed, left out, or will behave differently.
 * The texts are in src/messages/import-keepalived.ts.
 */
import type { Problem } from '../../base/result.ts';

export interface Place {
  readonly file: string;
  readonly line: number;
}

export class Report {
  /** The first refusal. Later ones are often its consequences, so they are not kept. */
  refusal: Problem | undefined;
  readonly #remarks = new Map<string, Problem>();

  refuse(code: string, place: Place, fields: Problem['fields'] = {}): undefined {
    this.refusal ??= { code, fields: { file: place.file, line: place.line, ...fields } };
    return undefined;
  }

  /** Adds a remark, unless it is there already: one file may be read for both nodes. */
  remark(code: string, place: Place | undefined, fields: Problem['fields'] = {}): void {
    const remark = { code, fields: { ...(place && { file: place.file, line: place.line }), ...fields } };
    this.#remarks.set(JSON.stringify(remark), remark);
  }

  /** Names a line that had no effect in keepalived, and is therefore left out. */
  ignore(place: Place, reason: string): undefined {
    this.remark('keepalived-ignored', place, { reason });
    return undefined;
  }

  get remarks(): readonly Problem[] {
    return [...this.#remarks.values()];
  }
}
