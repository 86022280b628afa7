/**
 * The table of all findings, whose entries are in `findings/`. A finding is an error, warning or note about a
 * configuration file. Each entry has the text, the severity, and the reaction of the packaged Heartbeat 3.0.6 to the
 * same file, which `test/unit/core/config/heartbeat-verdicts.json` records. The codes and the names of their fields are
 * stable. docs/reference/findings.md is generated from this table.
 */

import type { Fields, Severity } from '../findings.ts';
import { authkeysTexts } from './findings/authkeys.ts';
import { checkTexts } from './findings/checks.ts';
import { fencingTexts } from './findings/fencing.ts';
import { haCfTexts } from './findings/ha-cf.ts';
import { haresourcesTexts } from './findings/haresources.ts';
import { linkTexts } from './findings/links.ts';
import { monitoringTexts } from './findings/monitoring.ts';
import { pingTexts } from './findings/ping.ts';
import { programTexts } from './findings/programs.ts';
import { valueTexts } from './findings/values.ts';
import { witnessTexts } from './findings/witness.ts';

export interface FindingText {
  readonly severity: Severity;
  /**
   * The reaction of Heartbeat 3.0.6. `refuses`: it does not start. `accepts`: it starts silently. `warns`: it starts
   * with a warning. `misreads`: it starts, but behaves differently from the text. `ignores`: it never reads the text.
   */
  readonly heartbeat: 'refuses' | 'accepts' | 'warns' | 'misreads' | 'ignores';
  /** Present if the finding concerns only Heartbeat, so that only `check --as-heartbeat` shows it. */
  readonly onlyAsHeartbeat?: true;
  /** Returns what is wrong, and its consequence. */
  readonly problem: (fields: Fields) => string;
  /** Returns what the user should do. */
  readonly advice?: (fields: Fields) => string;
}

const texts = {
  ...valueTexts,
  ...haCfTexts,
  ...linkTexts,
  ...pingTexts,
  ...programTexts,
  ...fencingTexts,
  ...witnessTexts,
  ...authkeysTexts,
  ...haresourcesTexts,
  ...monitoringTexts,
  ...checkTexts,
} as const;

export type FindingCode = keyof typeof texts;

export const findingCodes = Object.keys(texts) as FindingCode[];

export function findingText(code: FindingCode): FindingText {
  return texts[code];
}
