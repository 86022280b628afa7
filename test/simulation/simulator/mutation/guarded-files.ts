/**
 * Lists the safety-critical files whose conditions are mutated one by one: ownership, fencing, membership, the start
 * gate, promotion, probes, the lease, sick hosts and volumes.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot as root } from '../../../support/project-root.ts';
import { findGuards, type GuardMutant, type Site } from './guards.ts';
import { instrument } from './instrument.ts';

/** A file with one of these words in its path is guarded from its first commit, unless `unguardedFiles` lists it. */
const criticalPath = /^src\/core\/(lease\/|node\/.*(\blease|fenc|device|ownership|membership))/;

/** The simulator does not contain these critical files, so only unit tests can catch their mutants. */
export const unsimulatedFiles: readonly string[] = ['src/core/volume/rules.ts'];

export const otherCriticalFiles: readonly string[] = [
  ...unsimulatedFiles,
  'src/core/node/host-events.ts',
  'src/core/node/recovery/arbiter.ts',
  'src/core/node/groups/split-brain.ts',
  'src/core/node/groups/start-facts.ts',
  'src/core/node/groups/exclusive-roles.ts',
  'src/core/node/groups/roles.ts',
  'src/core/node/groups/probe-verdict.ts',
];

/** The critical files that are not mutated, by reason. */
export const unguardedFiles: Readonly<Record<string, readonly string[]>> = {
  'It only encodes and decodes': [
    'src/core/lease/message.ts',
    'src/core/lease/record.ts',
    'src/core/lease/source-statement.ts',
    'src/core/lease/terms.ts',
    'src/core/node/ownership/crm-report.ts',
    'src/core/node/ownership/network-report.ts',
    'src/core/node/ownership/notification-fields.ts',
    'src/core/node/ownership/report.ts',
    'src/core/node/ownership/report-state.ts',
  ],
  'It only feeds the log and the status': [
    'src/core/node/membership/configuration-difference.ts',
    'src/core/node/status/disk-fencing.ts',
  ],
  'It should be guarded, but its mutants have not been judged': [
    'src/core/lease/state.ts',
    'src/core/lease/step.ts',
    'src/core/lease/witness-request.ts',
    'src/core/node/crm/fence-live-peer.ts',
    'src/core/node/crm/fenced-plan.ts',
    'src/core/node/groups/group-driver.ts',
    'src/core/node/groups/lease-terms.ts',
    'src/core/node/lease-facts.ts',
    'src/core/node/leave.ts',
    'src/core/node/membership/one-way-link.ts',
    'src/core/node/membership/stale-incarnation.ts',
    'src/core/node/ownership/ownership-record.ts',
    'src/core/node/ownership/ownership-state.ts',
    'src/core/node/ownership/peer-guardian.ts',
    'src/core/node/ownership/unmanaged-at-peer.ts',
  ],
};

export interface GuardedFile {
  readonly file: string;
  readonly sites: readonly Site[];
  readonly instrumented: string;
}

/** Returns the instrumented files whose path contains one of the comma-separated `parts`, with unique mutant IDs. */
export function guardedFiles(parts = ''): readonly GuardedFile[] {
  let firstId = 1;
  const guarded = sourceFiles()
    .filter(isGuarded)
    .filter((file) => parts.split(',').some((part) => file.includes(part)))
    .map((file) => {
      const text = readFileSync(join(root, file), 'utf8');
      const sites = findGuards(file, text, firstId);
      firstId += sites.reduce((sum, site) => sum + site.mutants.length, 0);
      return { file, sites, instrumented: instrument(text, sites) };
    });
  return guarded.filter(({ sites }) => sites.length > 0);
}

export function mutantsOf(guarded: readonly GuardedFile[]): readonly GuardMutant[] {
  return guarded.flatMap(({ sites }) => sites.flatMap(({ mutants }) => mutants));
}

export function isGuarded(file: string): boolean {
  const isCritical = criticalPath.test(file) || otherCriticalFiles.includes(file);
  return isCritical && !Object.values(unguardedFiles).flat().includes(file);
}

export function sourceFiles(): string[] {
  return readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => join('src', name))
    .sort();
}
