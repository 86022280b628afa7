/** What the status, the web page and the plans say about the rehearsal. */
import { modelOf } from './model-of-status.ts';
import type { StatusReport } from './status.ts';

export const rehearsalPlanText: string =
  'The pair will rehearse the takeover in a sandbox daily and after changes, which "pairbeat rehearse --automatic off" turns off.';

export interface RehearsalView {
  /** `atMs` is absent for a node that has never passed. */
  readonly passes: readonly { readonly node: string; readonly atMs: number | undefined }[];
}

/** Returns undefined for a pair that has nothing to rehearse. */
export function rehearsalViewOf(status: StatusReport): RehearsalView | undefined {
  const { rehearsal } = status;
  if (rehearsal === undefined) return undefined;
  const { nodes, resources } = modelOf(status);
  const hasUnit = resources.some(({ agent, clone }) => clone === undefined && /^(systemd|service|lsb):/.test(agent));
  if (!hasUnit && !rehearsal.isOn && rehearsal.lastMs === undefined) return undefined;
  return {
    passes: nodes
      .map(({ name }) => name)
      .sort()
      .map((node) => ({ node, atMs: rehearsal.passedMs[node] })),
  };
}
