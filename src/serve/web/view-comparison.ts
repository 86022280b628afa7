/** Decides whether the page must show the views of both nodes (`PageView.areViewsApart`). */
import { modelOf } from '../../protocol/model-of-status.ts';
import type { StatusReport } from '../../protocol/status.ts';
import type { NodeView } from '../../protocol/web-api.ts';

/** The two views are read at different moments, so they differ briefly after every change. */
const toleranceMs = 3000;

export function viewComparison(): (own: NodeView, peer: NodeView | undefined, nowMs: number) => boolean {
  let differsSinceMs: number | undefined;
  return (own, peer, nowMs) => {
    const [here, there] = [own, peer].map((view) => (view?.problem === undefined ? view?.status : undefined));
    const differs = here !== undefined && there !== undefined && stateOf(here) !== stateOf(there);
    differsSinceMs = differs ? (differsSinceMs ?? nowMs) : undefined;
    if (here === undefined || there === undefined) return false;
    return !hears(here, there) || !hears(there, here) || nowMs - (differsSinceMs ?? nowMs) >= toleranceMs;
  };
}

const hears = (listener: StatusReport, { node }: StatusReport): boolean =>
  modelOf(listener).nodes.some(({ name, online }) => name === node && online);

/** Returns what both nodes should agree on. It has no IDs, because the public view shortens them. */
function stateOf(status: StatusReport): string {
  const { nodes, resources } = modelOf(status);
  return JSON.stringify([
    nodes.map(({ name, online, standby, maintenance }) => [name, online, standby, maintenance].join()).sort(),
    resources.map(({ key, servingOn }) => [key, ...[...servingOn].sort()].join()).sort(),
  ]);
}
