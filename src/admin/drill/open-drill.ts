/** Plans a drill on the running pair, and connects its steps to the daemon and, in crm mode, to the CIB. It changes nothing. */
import { liveCib } from '../../client/cluster-cib.ts';
import { ask } from '../../client/connection.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { ClusterModel } from '../../protocol/cluster-model.ts';
import type { StatusReport } from '../../protocol/status.ts';
import { setTransientAttribute } from '../attributes.ts';
import { type CrmAccess, crmSwitchover, needsBans, previewRound } from './crm-switchover.ts';
import { haresourcesSwitchover } from './haresources-switchover.ts';
import { type DrillPlan, notReady, planDrill, type Round } from './plan.ts';
import type { DrillParts } from './run-drill.ts';

/** In crm mode, `actions` are the scheduler's, and `usesBans` tells how resources that stay on the peer are brought back. */
export interface PreviewedPlan extends DrillPlan {
  readonly rounds: readonly (Round & { readonly actions?: readonly string[]; readonly usesBans?: boolean })[];
}

export interface DrillAccess extends Pick<DrillParts, 'readCluster' | 'switchoverOf'> {
  readonly plan: PreviewedPlan;
}

export async function openDrill(
  runDir: string,
  node: string | undefined,
  timeoutMs: number,
): Promise<Result<DrillAccess>> {
  const status = await ask(runDir, 'status', {});
  if (!status.ok) return status;
  const plan = planDrill(status.value, node);
  if (!plan.ok) return plan;
  const readCluster = (): Promise<Result<ClusterModel>> => readModel(runDir);
  if (plan.value.mode === 'haresources')
    return success({
      plan: plan.value,
      readCluster,
      switchoverOf: (context) => haresourcesSwitchover(runDir, context),
    });

  const source = await liveCib(runDir);
  if (!source.ok) return source;
  if (source.value === undefined) return failure('planner-gone');
  const rounds = [];
  for (const round of plan.value.rounds) {
    const actions = await previewRound(source.value, status.value.cluster!, round);
    if (!actions.ok) return actions;
    const usesBans = needsBans(status.value.cluster!, round);
    if ((usesBans || round.replicated !== undefined) && signsWithWeakKey(status.value))
      return notReady(
        'The way back needs a commit, and the key in authkeys is too weak for one: run "pairbeat rotate-key".',
      );
    rounds.push({ ...round, actions: actions.value, usesBans });
  }
  const access: CrmAccess = {
    source: source.value,
    setStandby: (name, value, lifetimeMs) => setStandby(runDir, name, value, lifetimeMs),
    banLifetimeMs: timeoutMs + 60_000,
  };
  return success({
    plan: { ...plan.value, rounds },
    readCluster,
    switchoverOf: (context) => crmSwitchover(access, context),
  });
}

export async function setStandby(
  runDir: string,
  node: string,
  value: string | undefined,
  lifetimeMs?: number,
): Promise<Result<unknown>> {
  const lifetime = lifetimeMs === undefined ? { endsLifetime: true } : { lifetimeMs };
  const set = await ask(runDir, 'attribute', {
    node,
    name: 'standby',
    ...(value !== undefined && { value }),
    ...lifetime,
  });
  // A daemon of release 1.0.0 knows no lifetime.
  if (set.ok || set.problem.code !== 'invalid-arguments') return set;
  return setTransientAttribute(runDir, node, 'standby', value);
}

/** With these methods, the configuration store refuses every commit while the peer is online. */
function signsWithWeakKey({ nodes }: StatusReport): boolean {
  const { signsWith, accepts = [] } = nodes.find(({ self }) => self)?.keys ?? {};
  return accepts.some(({ index, method }) => index === signsWith && ['crc', 'md5', 'sha1'].includes(method));
}

/** In crm mode, the status usually waits for the scheduler, which would count as outage. */
async function readModel(runDir: string): Promise<Result<ClusterModel>> {
  const status = await ask(runDir, 'status', { immediately: true });
  if (!status.ok) return status;
  return status.value.cluster === undefined ? failure('drill-daemon-too-old') : success(status.value.cluster);
}
