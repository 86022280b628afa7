/**
 * The part of the configuration store that settles a divergence, in which both nodes committed while they could not
 * reach each other. Their histories are then `apart`, which each node sees from the peer's head (a summary of its
 * history).
 *
 * Nothing is merged, because a mixture of two configurations is one that no administrator intended. The coordinator
 * (Pacemaker's DC) fetches the peer's current version and picks the winner (ancestry.ts). It then commits the winner's
 * content under a version number above both; that version is the settlement. The losing version is reported and kept on
 * both nodes, so it can be committed again. This is part of invariant S13 (no silent merge) in
 * docs/internals/invariants.md.
 */

import type { Problem } from '../../base/result.ts';
import { decideWinner, hasInChain, headOf, relationTo, settlementSince } from './ancestry.ts';
import { buildVersionFile, documentText } from './commit.ts';
import { inheritedConfirmation, isRollback } from './confirmation.ts';
import { lineDifference } from './line-difference.ts';
import type { LoadedVersion } from './load.ts';
import type { Head } from './messages.ts';
import { withRootVersion } from './root-element.ts';
import { coordinates, numberingOf, report, type StoreState, type StoreStep } from './state.ts';
import { abandonedChangeTool } from './temporary.ts';
import { verifiedVersion } from './verify.ts';
import { nextVersion, noVersion, versionText } from './version.ts';
import type { Digest, Settlement, VersionEntry } from './version-file.ts';
import { beginWriteJob } from './write-job.ts';

/** Settles the divergence once the peer's version has arrived. The caller ensures that no write job is running. */
export function settleIfComplete(step: StoreStep): void {
  const { state } = step;
  // `incoming.copy` is the peer's version that this node has requested (`wanted`). `coordinates` is true on the
  // coordinator, or on its peer while the coordinator cannot write to its disk.
  const bytes = state.incoming.copy?.completeFile;
  const { head } = state.peer;
  if (bytes === undefined || !coordinates(state) || head === undefined || relationTo(state, head) !== 'apart') return;
  delete state.incoming.copy;
  settle(step, bytes);
}

function settle(step: StoreStep, bytes: Uint8Array): void {
  const { state } = step;
  const { current, peer, options, wanted } = state;
  const file = verifiedVersion(bytes, options.sha256);
  state.wanted = undefined;
  if (file === undefined || current === undefined || peer.head?.current === undefined) return;
  // The copy must be the one that was requested, and the peer must not have committed again since.
  if (file.entry.digest !== wanted || file.entry.digest !== peer.head.current.digest) return;
  const peerSide: LoadedVersion = { ...file, bytes };
  const { winner, reason } = decideWinner(state, peer.head);
  const isOwnRollback = hasOnlyRolledBack(current.entry, peer.head);
  const isPeerRollback = hasOnlyRolledBack(file.entry, headOf(state));
  const ownWins = isOwnRollback === isPeerRollback ? winner === 'own' : isPeerRollback;
  const [won, lost] = ownWins ? [current, peerSide] : [peerSide, current];
  const cause = isOwnRollback || isPeerRollback ? ({ reason, isOnlyRollback: true } as const) : { reason };
  const next = buildSettlementVersion(state, won, lost, cause);
  if (next !== undefined) beginWriteJob(step, { kind: 'settle' }, next, [lost]);
}

/** Such a side must not displace the other side's commits. That side knows the unconfirmed commit, and resolves it too. */
const hasOnlyRolledBack = (entry: VersionEntry, other: Head): boolean =>
  (isRollback(entry) || entry.tool === abandonedChangeTool) && hasInChain(other, entry.parent);

/** Reports a settlement. Each node calls this once, when it has written the settling version to disk. */
export function reportSettlement(step: StoreStep, entry: VersionEntry, previous: Digest): void {
  // A node without a version only copies the peer's store, in which the settlement may be long past.
  const settled = previous === '' ? undefined : settlementSince(entry, previous);
  if (settled !== undefined && settled.isOnlyRollback !== true) report(step, settlementProblem(settled));
}

function settlementProblem({ winnerVersion, lostVersion, lost, reason }: Settlement): Problem {
  return {
    code: 'configuration-diverged',
    fields: { winner: versionText(winnerVersion), lost: versionText(lostVersion), digest: lost, reason },
  };
}

function buildSettlementVersion(
  state: StoreState,
  won: LoadedVersion,
  lost: LoadedVersion,
  cause: Pick<Settlement, 'reason' | 'isOnlyRollback'>,
): LoadedVersion | undefined {
  // `noVersion` means that no particular number is requested. `numberingOf` selects this node's even or odd epochs. The
  // result is undefined only if the version numbers are exhausted.
  const version = nextVersion([won.entry.version, lost.entry.version], noVersion, numberingOf(state));
  if (version === undefined) return undefined;
  const document = withRootVersion(documentText(won), version);
  const settlement: Settlement = {
    winner: won.entry.digest,
    winnerVersion: won.entry.version,
    lost: lost.entry.digest,
    lostVersion: lost.entry.version,
    ...cause,
  };
  return buildVersionFile(
    document,
    {
      version,
      parent: won.entry.digest,
      who: won.entry.who,
      when: won.entry.when,
      tool: 'settlement',
      node: state.options.node,
      difference: lineDifference(documentText(lost), document),
      settled: settlement,
      // If the winner still awaits `crm confirm`, so does the settlement. Otherwise it would never be rolled back.
      ...inheritedConfirmation(state.files, won.entry),
      ...(won.entry.temporary && { temporary: won.entry.temporary }),
    },
    state.options.sha256,
  );
}
