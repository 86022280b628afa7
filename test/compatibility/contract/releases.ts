/** The frozen releases, and their recordings in test/support/data. Only a recording writes those. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { productFile } from '../../../src/io/system/product-files.ts';
import { departures } from './departures.ts';
import { type Fact, parseFacts } from './facts.ts';

/** Oldest first. The first two had no version number of their own. */
export const releases = ['838c15b', '0373321f', '1.0.0', '1.1.0', '1.2.0', '1.3.0'] as const;
export type Release = (typeof releases)[number];

export const isAtLeast = (release: Release, first: Release): boolean =>
  releases.indexOf(release) >= releases.indexOf(first);

/** `part` is `tables` or the name of a scenario. The file has only the facts that no earlier release has. */
export const factsFile = (release: Release, part: string): string =>
  productFile(`test/support/data/release-${release}/${part}.facts`);

/** The archive has /etc/ha.d and /var/lib/heartbeat of both nodes, as NODE/ha.d and NODE/state. */
export const storedFilesArchive = (release: Release, scenario: string): string =>
  productFile(`test/support/data/release-${release}/${scenario}.tar.gz`);

export const recordedFacts = (release: Release, part: string): Fact[] =>
  parseFacts(readFileSync(factsFile(release, part), 'utf8'));

/** Returns the facts of a release that every later one must have. */
export const frozenFacts = (release: Release, part: string): Fact[] =>
  recordedFacts(release, part).filter((fact) => !departures.has(fact));

export function packStoredFiles(release: Release, scenario: string, folder: string): void {
  const archive = storedFilesArchive(release, scenario);
  mkdirSync(dirname(archive), { recursive: true });
  execFileSync('tar', ['-c', '-I', 'gzip -9', '--sort=name', '-f', archive, '-C', folder, '.']);
}

export function unpackStoredFiles(release: Release, scenario: string, folder: string): void {
  mkdirSync(folder, { recursive: true });
  execFileSync('tar', ['-xzpf', storedFilesArchive(release, scenario), '--no-same-owner', '-C', folder]);
}
