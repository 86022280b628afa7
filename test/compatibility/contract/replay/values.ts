/**
 * Reduces an answer to the values that a script can rely on: the exit code or HTTP status, each value of a JSON answer,
 * each series of the metrics with its labels, and each line of other output. Times, random IDs and sentences are left out.
 */
import type { Answer } from '../caller.ts';

const sentences = /\.(text|reason|reasons\[\]|advice|fix|because|detail|message)$/;
const measurements =
  /\.((uptime|lastHeard|peerStatement|age|took)Ms|time|last-rc-change|(exec|queue)-time|counters|lastFailover)$/;
const identities = /\.(pid|hostPid|uuid|generation|product\.version|upgrade\.builds\.\w+)$/;
/** The series whose values or labels depend on time. */
const measuredSeries = /^(\w+_seconds|pairbeat_events_total|pairbeat_build_info)\b/;
/** Either node may become the coordinator, depending on whose planner is ready first. */
const coordinator = /\.(coordinator|is_dc|owner|resourceStatus)=|\.current_dc\[|status="dc"/;

export function valuesOf({ outcome, body }: Answer): string[] {
  const values = [`outcome=${outcome}`, ...valuesInBody(body)];
  // In haresources mode, the owner is the node that the file names.
  return values.includes('.resourceManager="haresources"')
    ? values
    : values.filter((value) => !coordinator.test(value));
}

function valuesInBody(body: string): string[] {
  if (body.startsWith('{')) return valuesInJson(JSON.parse(body), '');
  const lines = body.split('\n').filter((line) => line !== '');
  if (!body.startsWith('# HELP')) return lines;
  return lines.filter((line) => !line.startsWith('#') && !measuredSeries.test(line)).map(withSortedLabels);
}

const withSortedLabels = (series: string): string =>
  series.replace(/\{.*\}/, (labels) => `{${(labels.match(/\w+="(?:[^"\\]|\\.)*"/g) ?? []).sort().join(',')}}`);

function valuesInJson(value: unknown, path: string): string[] {
  if ([sentences, measurements, identities].some((pattern) => pattern.test(path))) return [];
  // Of the line for Nagios, programs read the performance data.
  if (path === '.line') return (String(value).match(/'\w+'=\d+;\S*/g) ?? []).map((one) => `${path} ${one}`);
  if (typeof value !== 'object' || value === null) return [`${path}=${JSON.stringify(value)}`];
  if (!Array.isArray(value))
    return Object.entries(value).flatMap(([key, part]) => valuesInJson(part, `${path}.${key}`));
  return value.length === 0 ? [`${path}=[]`] : value.flatMap((one) => valuesInJson(one, `${path}[${nameOf(one)}]`));
}

/** The elements of a list are matched by name, so that a new element shifts no other. */
function nameOf(element: Readonly<Record<string, unknown>> | null): string {
  const names = ['id', 'key', 'name', 'code', 'link', 'resource', 'node'].map((key) => element?.[key]);
  // The instances of a clone have the same ID.
  return [names.find((name) => typeof name === 'string'), element?.['role']].filter(Boolean).join(' ');
}
