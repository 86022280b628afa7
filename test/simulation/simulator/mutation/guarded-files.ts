/**
 * Lists the safety-critical files whose conditions are mutated one by one: ownership, fencing, membership, the start
 * gate, promotion, probes and the lease.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot as root } from '../../../support/project-root.ts';
import { findGuards, type GuardMutant, type Site } from './guards.ts';
import { instrument } from './instrument.ts';

const files = [
  'src/core/node/ownership/gate.ts',
  'src/core/node/membership/membership.ts',
  'src/core/node/host-events.ts',
  'src/core/node/ownership/facts.ts',
  'src/core/node/groups/split-brain.ts',
  'src/core/node/groups/start-facts.ts',
  'src/core/node/groups/exclusive-roles.ts',
  'src/core/node/groups/roles.ts',
  'src/core/node/groups/probe-verdict.ts',
  'src/core/lease/takeover.ts',
  'src/core/lease/vote.ts',
  'src/core/lease/cession.ts',
];
const folders = ['src/core/node/fencing'];

export interface GuardedFile {
  readonly file: string;
  readonly sites: readonly Site[];
  readonly instrumented: string;
}

/** Returns the instrumented files whose path contains `part`. Mutant IDs are unique among the returned files. */
export function guardedFiles(part = ''): readonly GuardedFile[] {
  let firstId = 1;
  const guarded = listed()
    .filter((file) => file.includes(part))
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

function listed(): string[] {
  const inFolders = folders
    .filter((folder) => existsSync(join(root, folder)))
    .flatMap((folder) => readdirSync(join(root, folder)).map((name) => join(folder, name)));
  return [...files, ...inFolders.filter((file) => file.endsWith('.ts')).sort()];
}
