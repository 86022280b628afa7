/** Puts the replication of a resource (cluster-model.ts) into words, for the status, the web page and messages. */
import type { Replication } from './cluster-model.ts';

const stateText = ({ state, isUnprotected }: Replication): string =>
  isUnprotected ? 'unprotected' : state === 'failed' ? 'broken' : state.replace('-', ' ');

/** For example "catching up, lag 1.5 MiB". */
export function replicationSummary(replication: Replication): string {
  const { lagBytes, lagSeconds, progressPercent } = replication;
  const lags = [
    ...(lagBytes === undefined ? [] : [sizeText(lagBytes)]),
    ...(lagSeconds === undefined ? [] : [`${lagSeconds} s`]),
  ];
  return [
    stateText(replication),
    ...(progressPercent === undefined ? [] : [`${progressPercent}% done`]),
    ...(lags.length === 0 ? [] : [`lag ${lags.join(' and ')}`]),
  ].join(', ');
}

/** Returns the reason for the state as a sentence, or an empty text. */
export function replicationDetail({ detail, reportedBy }: Replication): string {
  if (detail === undefined) return '';
  return `${reportedBy === undefined ? '' : `${reportedBy} reports: `}${detail}${/[.!?]$/.test(detail) ? '' : '.'}`;
}

export const replicationText = (replication: Replication): string =>
  `${replicationSummary(replication)}. ${replicationDetail(replication)}`.trim();

/** The fields of a message. They omit the lag, so that a reason stays the same while only the lag changes. */
export const replicationFields = (replication: Replication): Record<'state' | 'reporter' | 'detail', string> => ({
  state: stateText(replication),
  reporter: replication.detail === undefined ? '' : (replication.reportedBy ?? ''),
  detail: replication.detail ?? '',
});

function sizeText(bytes: number): string {
  const units = ['KiB', 'MiB', 'GiB', 'TiB'];
  const power = units.filter((_, index) => bytes >= 1024 ** (index + 1)).length;
  return power === 0 ? `${bytes} B` : `${(bytes / 1024 ** power).toFixed(1)} ${units[power - 1]}`;
}
