/**
 * Answers the request `versions` of cib.sock: the versions in the configuration store, and what one of them changed.
 * Secrets are masked for every user, root included, and no digest is revealed, with which passwords could be guessed.
 */
import { failure, type Result, success } from '../core/base/result.ts';
import { maskEmbeddedSecrets } from '../core/base/secret.ts';
import { configurationDifferences, type Difference, differenceLines } from '../core/cib/difference.ts';
import { emptyCibText } from '../core/cib/empty.ts';
import type { Cib } from '../core/cib/model.ts';
import type { KnownVersion } from '../core/cib/store/history.ts';
import { versionText } from '../core/cib/store/version.ts';
import type { Digest } from '../core/cib/store/version-file.ts';
import { parseCib } from '../core/cib/xml.ts';
import type { ConfigurationStore } from '../io/files/configuration-store.ts';
import type { CibVersions, ListedVersion } from '../protocol/cib-messages.ts';

export type VersionStore = Pick<ConfigurationStore, 'versions' | 'read'>;

const linesMax = 1000;
const lineLengthMax = 500;

export async function versionHistory(store: VersionStore, wanted: string | undefined): Promise<Result<CibVersions>> {
  const known = store.versions();
  const versions = known.map((version) => listed(version, known));
  if (wanted === undefined) return success({ versions });
  const entry = known[versions.findIndex(({ version }) => version === wanted)]?.entry;
  if (entry === undefined) return failure('version-not-listed', { version: wanted });
  const [before, after] = [await cibOf(store, entry.parent), await cibOf(store, entry.digest)];
  if (after === undefined) return failure('version-not-listed', { version: wanted });
  if (before === undefined) return failure('version-without-predecessor', { version: wanted });
  const lines = differenceLines(configurationDifferences(before, after).flatMap(asRemovalAndAddition), linesMax);
  const difference = lines.length === 0 ? ['  The configuration is the same as before.'] : lines.map(shownLine);
  return success({ versions, difference });
}

function listed(known: KnownVersion, all: readonly KnownVersion[]): ListedVersion {
  const { version, when, who, tool, node } = known.entry;
  const atMs = Date.parse(when);
  // Both sides of a split may have used the same number, so a lost version gets a suffix.
  const lostIndex = all
    .filter(({ place, entry }) => place === 'lost' && versionText(entry.version) === versionText(version))
    .indexOf(known);
  return {
    version: versionText(version) + (lostIndex < 0 ? '' : `-lost${lostIndex === 0 ? '' : lostIndex + 1}`),
    ...(Number.isNaN(atMs) ? {} : { atMs }),
    ...Object.fromEntries(Object.entries({ who, tool, node }).filter(([, value]) => value !== '')),
    ...(lostIndex < 0 ? {} : { isLost: true }),
  };
}

/** The first version has the empty digest as its parent. A failure is not passed on, because it would name the digest. */
async function cibOf(store: VersionStore, digest: Digest): Promise<Cib | undefined> {
  const file = digest === '' ? undefined : await store.read(digest);
  if (file?.ok === false) return undefined;
  const parsed = parseCib(file === undefined ? emptyCibText : new TextDecoder().decode(file.value.document));
  return parsed.ok ? parsed.value.cib : undefined;
}

function asRemovalAndAddition(difference: Difference): Difference[] {
  const { kind, before, after } = difference;
  if (kind === 'added' || kind === 'removed') return [difference];
  const path = kind === 'moved' ? [...difference.path, 'order'] : difference.path;
  return [
    ...(before === undefined ? [] : [{ kind: 'removed', path, before } as const]),
    ...(after === undefined ? [] : [{ kind: 'added', path, after } as const]),
  ];
}

function shownLine(line: string): string {
  const masked = maskEmbeddedSecrets(/^[+-]/.test(line) ? line : `  ${line}`);
  return masked.length > lineLengthMax ? `${masked.slice(0, lineLengthMax)} ...` : masked;
}
