/**
 * The words of every finding, how grave it is for us, and what Heartbeat 3.0.6 does with the same file (tried out on
 * the packaged 3.0.6, see test/core/config/heartbeat-verdicts.ts). Codes are stable; docs/reference/findings.md is
 * made from this table.
 */

import type { Fields, Severity } from '../findings.ts';
import { authkeysTexts } from './findings/authkeys.ts';
import { fencingTexts } from './findings/fencing.ts';
import { haCfTexts } from './findings/ha-cf.ts';
import { haresourcesTexts } from './findings/haresources.ts';
import { linkTexts } from './findings/links.ts';
import { monitoringTexts } from './findings/monitoring.ts';
import { pingTexts } from './findings/ping.ts';
import { programTexts } from './findings/programs.ts';
import { valueTexts } from './findings/values.ts';

export interface FindingText {
  readonly severity: Severity;
  /**
   * refuses: 3.0.6 does not start. accepts: it says nothing. warns: it starts and says something. misreads: it starts
   * and does something else than the text says. ignores: it never looks.
   */
  readonly heartbeat: 'refuses' | 'accepts' | 'warns' | 'misreads' | 'ignores';
  /** Shown only by `check --as-heartbeat`: nothing is wrong with it here. */
  readonly onlyAsHeartbeat?: true;
  /** What is wrong, and what that means. */
  readonly problem: (fields: Fields) => string;
  /** What to do. */
  readonly advice?: (fields: Fields) => string;
}

const texts = {
  ...valueTexts,
  ...haCfTexts,
  ...linkTexts,
  ...pingTexts,
  ...programTexts,
  ...fencingTexts,
  ...authkeysTexts,
  ...haresourcesTexts,
  ...monitoringTexts,
} as const;

export type FindingCode = keyof typeof texts;

export const findingCodes = Object.keys(texts) as FindingCode[];

export function findingText(code: FindingCode): FindingText {
  return texts[code];
}
