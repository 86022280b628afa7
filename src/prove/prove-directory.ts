/**
 * The entry point of `pairbeat prove`, which runs the simulator on a user's own configuration directory. It loads the
 * files, and in crm mode the CIB, and applies the peer's copy of them if that differs. Then it either tries many simulated failures and returns
 * a report, or replays one seed and returns its timeline.
 */

import { success } from '../core/base/result.ts';
import { maskText } from '../core/base/secret.ts';
import { withOwnSecrets } from '../core/config/masked-lines.ts';
import { differenceOf } from '../core/node/membership/configuration-difference.ts';
import type { ProveAnswer, ProveQuestion } from '../protocol/prove-report.ts';
import { loadCib } from './crm/load-cib.ts';
import { untried } from './crm/not-simulated.ts';
import { configuredGapText } from './gaps.ts';
import { loadPair } from './load-pair.ts';
import { withPeerCopy } from './peer-copy.ts';
import { prove, traceSeed } from './prove.ts';

/** The default numbers of failures. A trial in crm mode takes longer, because it runs the scheduler. */
const defaultSeeds = { haresources: 1000, crm: 300 };

export async function proveDirectory(directory: string, question: ProveQuestion): Promise<ProveAnswer> {
  const loaded = await loadPair(directory, question.stateDir);
  if (!loaded.ok) return loaded;
  // `story` is the single seed to replay, if any.
  const { peer, story, cib, signal, onProgress } = question;
  // `meaning` holds the normalized configuration lines.
  const { meaning, views } = loaded.value;
  const isCrm = views[0].resourceManager === 'crm';
  if (!isCrm && cib?.isNamed === true)
    return { ok: false, problem: { code: 'prove-not-crm-mode', fields: { directory } }, findings: [] };
  const withCib = isCrm ? await loadCib(views, cib) : undefined;
  if (withCib?.ok === false) return withCib;
  const crm = withCib?.value;
  // `protection` says whether the configuration allows a safe failover.
  const { pair: own, protection } = crm ?? loaded.value;
  // `peer` is the configuration that the running peer has sent to the local daemon, and `onlyThere` has the lines that
  // only the peer has.
  const copy = peer && { ...peer, meaning: withOwnSecrets(peer.meaning, meaning) };
  const onlyThere = copy === undefined ? [] : differenceOf(meaning, copy.meaning).onlyThere;
  const pair = copy === undefined || onlyThere.length === 0 ? own : withPeerCopy(own, copy);
  if (story !== undefined) return success(masked(traceSeed(pair, story), crm?.secrets));
  const seeds = question.seeds ?? (isCrm ? defaultSeeds.crm : defaultSeeds.haresources);
  const results = await prove(pair, {
    seeds,
    firstSeed: 1,
    signal,
    onProgress,
    ...(crm && { remedies: crm.remedies }),
  });
  const cibSummary = crm && { ...crm.summary, notSimulated: [...crm.summary.notSimulated, ...untried(pair, seeds)] };
  const fencingGap = configuredGapText((crm?.views ?? views)[0]);
  const report = {
    directory,
    nodes: pair.names,
    onlyThere,
    protection,
    ...(fencingGap && { fencingGap }),
    ...results,
    ...(cibSummary && { cib: cibSummary }),
  };
  return success(masked(report, crm?.secrets));
}

/** The fields that quote the scheduler, a daemon or an exception, any of which may quote a value of the CIB. */
const quotingFields: ReadonlySet<string> = new Set(['why', 'advice', 'story', 'text', 'fault']);

function masked<Value>(value: Value, secrets: readonly string[] | undefined): Value {
  if (secrets === undefined) return value;
  const visit = (part: unknown, isQuoting: boolean): unknown => {
    if (typeof part === 'string') return isQuoting ? maskText(part, secrets) : part;
    if (Array.isArray(part)) return part.map((item) => visit(item, isQuoting));
    if (typeof part !== 'object' || part === null) return part;
    return Object.fromEntries(
      Object.entries(part).map(([name, field]) => [name, visit(field, quotingFields.has(name))]),
    );
  };
  return visit(value, false) as Value;
}
