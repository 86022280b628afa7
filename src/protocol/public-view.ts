/**
 * Removes confidential details from the answers to users who are not operators, which any local user can request on
 * status.sock. Such users see what runs where, and whether the pair is healthy. They do not see resource arguments or
 * agents' output, which may contain passwords, or lines of the configuration.
 *
 * Secrets are masked for every reader, root included, because answers end up in metrics, tickets and reports.
 */
import { maskData } from '../core/base/secret.ts';
import type { ConfigurationReport, TimelineReport } from './schemas.ts';
import type { FailoverReport, StatusReport } from './status.ts';

interface Reader {
  readonly isOperator: boolean;
}

const withheld = 'for root and the group haclient only';

/** Matches the sentence about a failing check. Its output follows the name of the node. */
const checkOutput = /(\bcheck [\w.-]+ fails on [\w.-]+)(?:: | \().*/s;

/** Matches the path and the query of a URL, such as that of a request, which may contain a token. */
const urlPath = /(\bhttps?:\/\/[^\s/?]+[/?])\S+/gi;

/** Matches the sentence about an undelivered alert, which goes on with the recipient and its answer. */
const alertRecipient = /(\balert of \S+ was not delivered): .*/s;

/** Matches a finding of release 1.2.0 that goes on with an output or with names of files. Later ones have `summary`. */
const findingDetails =
  /((?:"[^"]+"|\bThe test .+?|\breload of \S+) fails(?: on \S+?| there with .+?)?(?=: )|^The hosts differ for \S+(?=: )|\b(?:cannot be loaded|does not find it|may lack findings)(?= \()).*/s;

export function statusFor({ isOperator }: Reader, complete: StatusReport): StatusReport {
  const status = maskData(complete);
  if (isOperator) return status;
  // `configurationDifference` quotes the configuration lines in which the two nodes differ.
  const { configurationDifference: _files, earlierFailures: _errors, readiness: _findings, ...rest } = status;
  const { requests: _urls, alertRecipients: _recipients, ...open } = rest;
  const visible = withPublicFindings(open);
  const { witness } = status;
  return {
    ...visible,
    ...publicModel(visible),
    ...(status.lastFailover && { lastFailover: publicFailover(status.lastFailover) }),
    groups: status.groups.map((group) => ({
      ...group,
      resources: group.resources.map(withoutArguments),
      ...(group.lastFailure === undefined ? {} : { lastFailure: withheld }),
      ...(group.checks && {
        checks: Object.fromEntries(
          Object.entries(group.checks).map(([node, text]) => [node, text.replace(checkOutput, '$1')]),
        ),
      }),
      ...(group.monitoring === undefined
        ? {}
        : {
            monitoring: {
              ...group.monitoring,
              resources: group.monitoring.resources.map((monitored) => ({
                ...monitored,
                resource: withoutArguments(monitored.resource),
              })),
            },
          }),
    })),
    // The witness's refusal may name its user, or a file with credentials.
    ...(witness?.problem && { witness: { ...witness, problem: { ...witness.problem, text: withheld } } }),
    alarms: status.alarms.map((alarm) => ({ ...alarm, text: firstSentence(alarm.text) })),
  };
}

function withPublicFindings({ publicModel: open, ...status }: StatusReport): StatusReport {
  if (open === undefined || status.cluster === undefined) return status;
  const { verdict, condition, protection } = open;
  const texts = new Map<unknown, string>(open.resourceTexts);
  const replaced = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(replaced);
    if (typeof value !== 'object' || value === null) return texts.get(value) ?? value;
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, replaced(part)]));
  };
  const resources = replaced(status.cluster.resources) as typeof status.cluster.resources;
  return { ...status, cluster: { ...status.cluster, resources, verdict }, condition, protection };
}

/** The model and its reasons name resources as they are written, and quote the agents' last failures. */
function publicModel(status: StatusReport): Pick<StatusReport, 'cluster' | 'condition' | 'protection'> {
  const { cluster, condition, protection, groups } = status;
  const hidden = groups.flatMap(({ key, resources, lastFailure }) => [
    ...(lastFailure === undefined ? [] : [[lastFailure.replace(/\.$/, ''), withheld] as const]),
    // A key is shown in any case, and the model refers to its group by it.
    ...resources.filter((written) => written !== key).map((written) => [written, withoutArguments(written)] as const),
  ]);
  // A line that runs in part has further resources in the model.
  for (const { id, key } of cluster?.resources ?? []) if (id !== key) hidden.push([id, withoutArguments(id)]);
  // The longest goes first, because one text may contain another.
  const changed = hidden
    .filter(([text, shown]) => text !== shown && text !== '')
    .sort(([a], [b]) => b.length - a.length);
  const hide = (value: unknown, name = ''): unknown => {
    if (Array.isArray(value)) return value.map((item) => hide(item));
    if (typeof value === 'object' && value !== null)
      return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, hide(part, key)]));
    const isText = typeof value === 'string' && ['id', 'subject', 'text', 'reason'].includes(name);
    const rest = isText ? changed.reduce((left, [text, shown]) => left.replaceAll(text, shown), value) : value;
    return typeof rest === 'string'
      ? rest
          .replace(checkOutput, '$1')
          .replace(urlPath, '$1...')
          .replace(findingDetails, `$1 (details ${withheld}).`)
          .replace(alertRecipient, '$1.')
      : rest;
  };
  return hide({ ...(cluster && { cluster }), ...(condition && { condition }), protection }) as StatusReport;
}

export function configurationFor({ isOperator }: Reader, complete: ConfigurationReport): ConfigurationReport {
  const report = maskData(complete);
  if (isOperator) return report;
  const { peer, ...own } = report;
  // `meaning` holds the normalized lines of a node's configuration. Only their digest stays.
  const { meaning: _theirs, ...theirs } = peer ?? { node: '', digest: '' };
  return { ...own, meaning: [], ...(peer === undefined ? {} : { peer: theirs }) };
}

export function timelineFor({ isOperator }: Reader, complete: TimelineReport): TimelineReport {
  const report = maskData(complete);
  if (isOperator) return report;
  const entries = report.entries.map((entry) => ({ ...entry, text: firstSentence(entry.text) }));
  return { ...report, entries, failovers: report.failovers.map(publicFailover) };
}

/** Only the cause of a sick host quotes no output and no URL. */
function publicFailover(failover: FailoverReport): FailoverReport {
  const { cause, source = 'service', from } = failover;
  return cause === undefined || source === 'host' ? failover : { ...failover, cause: `a ${source} failed on ${from}` };
}

/** Hides a resource's arguments, except for addresses and systemd units, which every user can see anyway. */
function withoutArguments(resource: string): string {
  const [type = '', ...rest] = resource.split('::');
  const isPublic = rest.length === 0 || /^(?:IPaddr2?|IPv6addr|IPsrcaddr|systemd)$/.test(type);
  if (isPublic) return resource;
  // In `OCF::agent::arguments`, the second part names the agent and so stays visible.
  return type === 'OCF' ? `OCF::${rest[0]}::...` : `${type}::...`;
}

/**
 * Returns the text up to the first colon, after which the output of a program may follow. If no space follows that
 * colon, as in `IPaddr2::10.0.0.1`, the whole text is withheld.
 */
const firstSentence = (text: string): string => (/^[^:]*?(?=: |$)/.exec(text)?.[0] ?? '').slice(0, 200);
