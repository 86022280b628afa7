/**
 * Reads and checks the user's CIB for `pairbeat prove`, and boots a simulated pair with it once, without a failure. If
 * nothing starts, as in a recipe that has no fence device yet, the trials use the change that makes it start, and the
 * report says so.
 */

import { type Problem, success } from '../../core/base/result.ts';
import { maskText } from '../../core/base/secret.ts';
import { parseLimitedCib } from '../../core/cib/limits/limits.ts';
import { secretsInXmlText } from '../../core/cib/secret.ts';
import { type ConfiguredProtection, configuredProtection } from '../../core/config/check/protection.ts';
import { configuredEnforcement } from '../../core/config/check/witness-protection.ts';
import { describe } from '../../messages/catalogue.ts';
import { checkDocument, readDocument } from '../../planner/configuration-file.ts';
import type { CibAccess, ProvedCib } from '../../protocol/prove-report.ts';
import { labelOf } from '../crm-model.ts';
import type { UserPair } from '../user-pair.ts';
import { type BuiltPair, buildPair, type Views } from './build-pair.ts';
import { isPing } from './missing-constraints.ts';
import { notSimulated } from './not-simulated.ts';
import { type CrmRemedies, type CrmRemedy, remediesFor } from './remedies.ts';
import { tryBoot } from './trial.ts';
import { curesAmong, describeRemedies, statementsOf } from './try-remedies.ts';

export interface LoadedCib {
  readonly pair: UserPair;
  readonly protection: ConfiguredProtection;
  /** The files with the user's CIB, without any assumed change. */
  readonly views: Views;
  readonly summary: ProvedCib;
  readonly remedies: CrmRemedies;
  /** The values that the output must not contain. */
  readonly secrets: readonly string[];
}

type Answer =
  | { readonly ok: true; readonly value: LoadedCib }
  | { readonly ok: false; readonly problem: Problem; readonly findings: readonly string[] };

const refusal = (code: string, fields: Problem['fields']): Answer => ({
  ok: false,
  problem: { code, fields },
  findings: [],
});

/** Problem codes: prove-cib-invalid, prove-no-resources, prove-nothing-starts, prove-cib-unreadable. */
export async function loadCib(files: Views, access: CibAccess | undefined): Promise<Answer> {
  if (access === undefined) return refusal('prove-no-resources', { source: 'the files' });
  const reading = await access.read();
  if (!reading.ok && reading.problem.code === 'prove-cib-invalid') return { ...reading, findings: [] };
  if (!reading.ok) {
    // Many of these problems have the exit code 1, which for this command means that something ran twice.
    const { what, advice } = describe(reading.problem);
    return refusal('prove-cib-unreadable', { reason: `${what} ${advice}`.trim().replace(/\.$/, '') });
  }
  const { source, xml } = reading.value;
  const secrets = secretsInXmlText(xml);
  const clause = (sentence: string): string => maskText(sentence, secrets).replace(/\.$/, '');
  const parsed = parseLimitedCib(xml);
  const document = parsed.ok ? checkDocument(parsed.value) : parsed;
  if (!document.ok) {
    // For an invalid CIB, `first` is its first error.
    const reason = String(document.problem.fields['first'] ?? describe(document.problem).what);
    return refusal('prove-cib-invalid', { source, reason: clause(reason) });
  }
  const nowS = Math.floor(Date.now() / 1000);
  const own = buildPair(files, document.value, nowS);
  const { resources } = own.prepared.configuration;
  if (resources.length === 0) return refusal('prove-no-resources', { source });
  const withChanges = (remedies: readonly CrmRemedy[]): BuiltPair | undefined => {
    const statements = statementsOf(remedies);
    const changedXml = statements.length === 0 ? xml : access.changed(xml, statements);
    const changed = changedXml === undefined ? undefined : readDocument(changedXml);
    if (changed?.ok !== true) return undefined;
    const built = buildPair(files, changed.value, nowS);
    const witness = remedies.find(({ inFiles }) => inFiles !== undefined)?.inFiles?.setup.witness;
    return witness === undefined
      ? built
      : { ...built, pair: { ...built.pair, setup: { ...built.pair.setup, witness } } };
  };

  const { running, stopped } = tryBoot(own.pair);
  const startsMore = (remedies: readonly CrmRemedy[]): boolean => {
    const changed = withChanges(remedies);
    return changed !== undefined && tryBoot(changed.pair).running.length > running.length;
  };
  const starters =
    stopped.length === 0 ? [] : remediesFor(own).filter(({ against }) => against.includes('never-started'));
  const [starter] = curesAmong(starters, startsMore);
  const isAssumed = resources.every((resource) => isPing(resource) || !running.includes(resource.id));
  if (isAssumed && starter === undefined)
    return refusal('prove-nothing-starts', {
      source,
      why: clause(stopped[0]?.why ?? 'all have target-role=Stopped'),
    });
  const assumed = isAssumed ? starter! : [];
  const tried = isAssumed ? withChanges(assumed)! : own;
  // An unmanaged resource may well run in the real cluster, which has only been told to leave it alone.
  const unmanaged = isAssumed ? [] : resources.filter(({ isUnmanaged }) => isUnmanaged).map(({ id }) => labelOf(id));
  return success({
    pair: tried.pair,
    protection: protectionOf(own),
    views: own.views,
    summary: {
      source,
      neverStarted: stopped
        .filter(({ group }) => !unmanaged.includes(group))
        .map(({ group, why }) => ({ resource: group, why })),
      ...(starter === undefined ? {} : { startsWith: { ...describeRemedies(starter), isAssumed } }),
      notSimulated: notSimulated(tried),
    },
    remedies: { candidates: remediesFor(tried), apply: (remedies) => withChanges([...assumed, ...remedies])?.pair },
    secrets,
  });
}

function protectionOf({ views, cluster }: BuiltPair): ConfiguredProtection {
  const advice = 'add a stonith primitive for each node (docs/configure/fencing.md)';
  const configured = configuredProtection(views[0], true);
  // A witness whose lease is enforced needs no device, and any witness is better than a takeover on silence.
  const isEnforced = configuredEnforcement(views[0]).kind !== 'none';
  if (views[0].witness !== undefined && (isEnforced || !cluster.options.fencing)) return configured;
  if (!cluster.options.fencing)
    return {
      state: 'UNPROTECTED',
      reason:
        "stonith-enabled=false: after deadtime of silence, the peer's resources are started without proof that it has stopped",
      advice: `${advice}, and set stonith-enabled=true`,
    };
  const unarmed = views.find(({ fencing }) => (fencing?.devices.length ?? 0) === 0);
  if (unarmed === undefined) return configured;
  return {
    state: 'CANNOT FAIL OVER',
    reason: `fencing is required, but ${unarmed.localNode} has no device with which to fence its peer`,
    advice,
  };
}
