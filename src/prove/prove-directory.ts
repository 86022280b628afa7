/**
 * The entry point of `pairbeat prove`, which runs the simulator on a user's own configuration directory. It loads the
 * files, and applies the peer's copy of them if that differs. Then it either tries many simulated failures and returns
 * a report, or replays one seed and returns its timeline.
 */
import { success } from '../core/base/result.ts';
import { differenceOf } from '../core/node/membership/configuration-difference.ts';
import type { ProveAnswer, ProveQuestion } from '../protocol/prove-report.ts';
import { loadPair } from './load-pair.ts';
import { withPeerCopy } from './peer-copy.ts';
import { prove, traceSeed } from './prove.ts';

export async function proveDirectory(directory: string, question: ProveQuestion): Promise<ProveAnswer> {
  const loaded = await loadPair(directory);
  if (!loaded.ok) return loaded;
  // `story` is the single seed to replay, if any. `seeds` is the number of failures to try.
  const { peer, story, seeds, signal, onProgress } = question;
  // `meaning` holds the normalized configuration lines, and `onlyThere` those that only the peer has. `protection` says
  // whether the files allow a safe failover.
  const { meaning, protection } = loaded.value;
  // `peer` is the configuration that the running peer has sent to the local daemon, if there is one.
  const onlyThere = peer === undefined ? [] : differenceOf(meaning, peer.meaning).onlyThere;
  const pair = peer === undefined || onlyThere.length === 0 ? loaded.value.pair : withPeerCopy(loaded.value.pair, peer);
  if (story !== undefined) return success(traceSeed(pair, story));
  const results = await prove(pair, { seeds, firstSeed: 1, signal, onProgress });
  return success({ directory, nodes: pair.names, onlyThere, protection, ...results });
}
