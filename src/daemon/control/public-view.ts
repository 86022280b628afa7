/**
 * What users of the machine who do not operate the cluster may read on the public socket: who runs what and whether all is
 * well. Arguments of resources and words of agents may hold passwords, and the files of ha.d are not theirs to read either.
 */
import type { ConfigurationReport, TimelineReport } from '../../protocol/schemas.ts';
import type { StatusReport } from '../../protocol/status.ts';

interface Reader {
  readonly isOperator: boolean;
}

const withheld = 'for root and the group haclient only';

export function statusFor({ isOperator }: Reader, status: StatusReport): StatusReport {
  if (isOperator) return status;
  const { configurationDifference: _files, ...open } = status;
  return {
    ...open,
    groups: status.groups.map((group) => ({
      ...group,
      resources: group.resources.map(withoutArguments),
      ...(group.lastFailure === undefined ? {} : { lastFailure: withheld }),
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
    alarms: status.alarms.map((alarm) => ({ ...alarm, text: firstSentence(alarm.text) })),
  };
}

export function configurationFor({ isOperator }: Reader, report: ConfigurationReport): ConfigurationReport {
  if (isOperator) return report;
  const { peer, ...own } = report;
  const { meaning: _theirs, ...theirs } = peer ?? { node: '', digest: '' };
  return { ...own, meaning: [], ...(peer === undefined ? {} : { peer: theirs }) };
}

export function timelineFor({ isOperator }: Reader, report: TimelineReport): TimelineReport {
  if (isOperator) return report;
  return { ...report, entries: report.entries.map((entry) => ({ ...entry, text: firstSentence(entry.text) })) };
}

/** Addresses are no secret: everybody sees them on the devices. */
function withoutArguments(resource: string): string {
  const [type = '', ...rest] = resource.split('::');
  const isOpen = rest.length === 0 || /^(?:IPaddr2?|IPv6addr|IPsrcaddr|systemd)$/.test(type);
  if (isOpen) return resource;
  return type === 'OCF' ? `OCF::${rest[0]}::...` : `${type}::...`;
}

/** What happened; behind a colon follow the words of a program. */
const firstSentence = (text: string): string => (/^[^:]*?(?=: |$)/.exec(text)?.[0] ?? '').slice(0, 200);
