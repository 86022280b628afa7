/**
 * The pages of `pairbeat serve`: `/metrics` for Prometheus, `/health` for monitoring, and `/primary` for load balancers.
 * Each is a function of the daemon's status, which is undefined if the daemon does not answer. server.ts speaks HTTP.
 */

import { healthOf } from '../protocol/health.ts';
import { modelOf } from '../protocol/model-of-status.ts';
import type { MetricSettings } from '../protocol/serve-options.ts';
import type { StatusReport } from '../protocol/status.ts';
import { metricsText, metricsType } from './metrics.ts';
import { primaryOf } from './primary.ts';

export interface PageRequest extends MetricSettings {
  readonly status: StatusReport | undefined;
  /** The time taken to read the status. */
  readonly seconds: number;
  readonly query: URLSearchParams;
  /** Such a client of a private page gets no reasons, and no keys, which may be addresses. */
  readonly isStranger?: boolean;
}

export interface PageResponse {
  readonly code: number;
  readonly type: string;
  readonly body: string;
}

export const pages: Readonly<Record<string, (request: PageRequest) => PageResponse | Promise<PageResponse>>> = {
  '/metrics': async ({ status, seconds, metricLabels }) => ({
    code: 200,
    type: metricsType,
    body: await metricsText(status, seconds, { metricLabels }),
  }),
  '/health': healthPage,
  '/primary': primaryPage,
};

/** Returns 200 as long as clients are served. Warnings appear only in the body. */
function healthPage({ status, isStranger }: PageRequest): PageResponse {
  if (status === undefined) {
    const reasons = isStranger ? [] : ['the heartbeat daemon on this node does not respond'];
    return jsonResponse(503, { state: 'down', reasons, canFailOver: false });
  }
  const health = { ...healthOf(status), ...(isStranger && { reasons: [] }) };
  const { canFailOver } = modelOf(status).verdict;
  return jsonResponse(health.state === 'down' ? 503 : 200, { node: status.node, ...health, canFailOver });
}

function primaryPage({ status, query, isStranger }: PageRequest): PageResponse {
  const instance = query.get('instance') ?? 'promoted';
  if (instance !== 'promoted' && instance !== 'any')
    return jsonResponse(400, { error: 'instance must be promoted or any' });
  if (status === undefined) return jsonResponse(503, { primary: false, groups: [] });
  const answer = primaryOf(status, query.get('group') ?? undefined, instance);
  return jsonResponse(answer.primary ? 200 : 503, { node: status.node, ...answer, ...(isStranger && { groups: [] }) });
}

export function jsonResponse(code: number, body: object): PageResponse {
  return { code, type: 'application/json; charset=utf-8', body: `${JSON.stringify(body)}\n` };
}
