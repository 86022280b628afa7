/**
 * The format in which an agent reports the replication of its instance (docs/reference/agent-reports.md). A report is a
 * private transient attribute, so a change reaches the peer but not the scheduler.
 */
import { publicText } from '../base/public-text.ts';

/** From best to worst. Only the first two mean that the replica is as current as the service promises. */
export const replicationStates = [
  'synchronous',
  'asynchronous',
  'unknown',
  'catching-up',
  'disconnected',
  'rewinding',
  'copying',
  'waiting',
  'failed',
] as const;

export type ReplicationState = (typeof replicationStates)[number];

export interface ReplicationReport {
  readonly state: ReplicationState;
  /** With `failed`: nothing is wrong except that the pair has no protection, without which no replica is promoted. */
  readonly isUnprotected?: true;
  /** The role in which the agent made the report. The report is out of date once the instance has the other role. */
  readonly role?: 'primary' | 'replica';
  readonly lagBytes?: number;
  readonly lagSeconds?: number;
  /** Of a rewind or a copy, from 0 to 100. */
  readonly progressPercent?: number;
  /** Whether a former primary becomes a replica without a command after a planned move. The default is `automatic`. */
  readonly rejoin?: 'automatic' | 'manual';
  /** A sentence or two, which every user may read. */
  readonly detail?: string;
}

const attributePrefix = 'pairbeat-replication-';
const detailMax = 400;

/** `instance` is the name that the agent receives in `OCF_RESOURCE_INSTANCE`. */
export const replicationAttribute = (instance: string): string => `${attributePrefix}${instance}`;

export const isReplicationAttribute = (name: string): boolean => name.startsWith(attributePrefix);

export const isRedundant = (state: ReplicationState): boolean => state === 'synchronous' || state === 'asynchronous';

export function formatReplicationReport(report: ReplicationReport): string {
  const fields = {
    state: report.state,
    protection: report.isUnprotected && 'none',
    role: report.role,
    'lag-bytes': report.lagBytes?.toFixed(0),
    'lag-seconds': report.lagSeconds?.toFixed(3),
    progress: report.progressPercent?.toFixed(0),
    rejoin: report.rejoin,
    detail: report.detail && cleanDetail(report.detail),
  };
  return Object.entries(fields)
    .flatMap(([name, value]) => (value ? [`${name}=${value}`] : []))
    .join(' ');
}

/**
 * A report without a valid state never counts as healthy. Unknown fields are for later releases, and a number that
 * cannot be read is left out.
 */
export function parseReplicationReport(value: string, mask = (detail: string): string => detail): ReplicationReport {
  const [, head = value, text = ''] = /^(.*?)(?:^|\s)detail=(.*)$/s.exec(value) ?? [];
  const fields = new Map(head.split(/\s+/).map((field) => [field.split('=')[0], field.slice(field.indexOf('=') + 1)]));
  const state = replicationStates.find((known) => known === fields.get('state'));
  if (state === undefined) return { state: 'unknown', detail: 'The report of the agent has no valid state.' };
  const role = fields.get('role');
  const rejoin = fields.get('rejoin');
  const [lagBytes, lagSeconds, progress] = ['lag-bytes', 'lag-seconds', 'progress'].map((name) =>
    numberOf(fields.get(name)),
  );
  const detail = cleanDetail(mask(text));
  return {
    state,
    ...(state === 'failed' && fields.get('protection') === 'none' && { isUnprotected: true }),
    ...((role === 'primary' || role === 'replica') && { role }),
    ...(lagBytes !== undefined && { lagBytes }),
    ...(lagSeconds !== undefined && { lagSeconds }),
    ...(progress !== undefined && progress <= 100 && { progressPercent: progress }),
    ...(rejoin !== undefined && { rejoin: rejoin === 'automatic' ? rejoin : 'manual' }),
    ...(detail !== '' && { detail }),
  };
}

const numberOf = (text = ''): number | undefined => (/^\d{1,15}(\.\d{1,9})?$/.test(text) ? Number(text) : undefined);

const cleanDetail = (text: string): string => publicText(text, detailMax);
