/**
 * `pairbeat check-health`: a monitoring plugin for Nagios, Icinga and Centreon. It prints one line, `CLUSTER STATE:
 * message | performance data`, from the daemon's status, and exits with one of the four plugin codes.
 */
import type { Command } from 'commander';
import { ask } from '../../../client/connection.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { ClusterResource } from '../../../protocol/cluster-model.ts';
import { contactCauseOf } from '../../../protocol/contact.ts';
import { type Health, healthOf } from '../../../protocol/health.ts';
import { modelOf } from '../../../protocol/model-of-status.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { type CommonOptions, directoriesOf, type QuerySession, withCommonOptions } from '../session.ts';

/** The exit codes from the Monitoring Plugins guidelines. */
const plugin = { ok: 0, warning: 1, critical: 2, unknown: 3 } as const;

const verdicts: Readonly<Record<Health['state'], readonly [label: string, code: number]>> = {
  ok: ['OK', plugin.ok],
  degraded: ['WARNING', plugin.warning],
  down: ['CRITICAL', plugin.critical],
};

export function addCheckHealth(program: Command, session: QuerySession): void {
  const command = program
    .command('check-health')
    .description('run as a Nagios, Icinga or Centreon plugin; exit with 0 OK, 1 WARNING, 2 CRITICAL or 3 UNKNOWN')
    .option('--timeout <seconds>', 'how long to wait for the daemon', '5');
  withCommonOptions(command).action(async (options: CommonOptions & { readonly timeout: string }) => {
    const { terminal } = session;
    const seconds = Number(options.timeout);
    if (!(seconds > 0 && seconds <= 3600)) {
      terminal.out(`CLUSTER UNKNOWN: --timeout takes seconds, not '${options.timeout}'\n`);
      return session.finish(plugin.unknown);
    }
    const { runDir } = directoriesOf(session, options);
    const answer = await ask(runDir, 'status', {}, { timeoutMs: seconds * 1000 });
    const [line, code] = answer.ok ? resultOfStatus(answer.value) : resultWithoutStatus(answer.problem);
    terminal.out(options.json ? `${JSON.stringify({ apiVersion: '1', line, status: { code } })}\n` : `${line}\n`);
    session.finish(code);
  });
}

function resultWithoutStatus(problem: Parameters<typeof describe>[0]): [line: string, code: number] {
  // A stopped daemon is critical, because this node cannot take over. Any other error leaves the cluster's state
  // unknown.
  const isDown = problem.code === 'daemon-not-running';
  return [
    `CLUSTER ${isDown ? 'CRITICAL' : 'UNKNOWN'}: ${oneLine(describe(problem).what)}`,
    isDown ? plugin.critical : plugin.unknown,
  ];
}

function resultOfStatus(status: StatusReport): [line: string, code: number] {
  const health = healthOf(status);
  const [label, code] = verdicts[health.state];
  const { nodes, resources } = modelOf(status);
  const online = nodes.filter((node) => node.online).length;
  // The resources of one haresources line have the same key. In crm mode each resource has its own.
  const all = new Set(resources.map(({ key }) => key)).size;
  const here = new Set(resources.filter(({ on }) => on[status.node]?.state === 'running').map(({ key }) => key)).size;
  const noun = status.resourceManager === 'crm' ? 'resources' : 'groups';
  const summary = `${online} of ${nodes.length} nodes online, ${here} of ${all} ${noun} here, ${status.protection.state}`;
  const replications = resources.flatMap((resource) =>
    resource.replication === undefined ? [] : [`replication of ${labelOf(resource)} ${resource.replication.state}`],
  );
  const cause = contactCauseOf(status);
  const reasons = health.reasons.flatMap((reason) => (reason === cause?.text ? [reason, cause.advice] : [reason]));
  const message =
    reasons.length === 0
      ? [summary, ...replications].join(', ')
      : reasons.map(oneLine).join('; ').replaceAll('.; ', '; ');
  // Performance data has the format 'label'=value;warning;critical;minimum;maximum.
  const data = [
    ['nodes_online', online, status.nodes.length],
    ['groups_here', here, all],
    ['alarms', status.alarms.length, undefined],
    ...lastHeard(status),
    ...resources.flatMap(replicationLags),
  ].map(([name, value, most]) => `'${name}'=${value};;;0;${most ?? ''}`);
  return [`CLUSTER ${label}: ${message} | ${data.join(' ')}`, code];
}

/** Returns the time since the last packet from the peer, on any link. */
function lastHeard({ nodes }: StatusReport): [string, string, undefined][] {
  const ages = nodes.flatMap(({ self, links }) => (self ? [] : links.flatMap(({ lastHeardMs }) => lastHeardMs ?? [])));
  return ages.length === 0 ? [] : [['last_heard', `${Math.min(...ages) / 1000}s`, undefined]];
}

/** An entry of haresources may have characters that a label must not, and secrets in its later arguments. */
const labelOf = ({ id }: ClusterResource): string =>
  id
    .split('::', id.startsWith('OCF::') ? 3 : 2)
    .join('_')
    .replace(/[^\w.:-]/g, '_');

function replicationLags(resource: ClusterResource): [string, string, undefined][] {
  const { lagBytes, lagSeconds } = resource.replication ?? {};
  const lags = [
    ['bytes', lagBytes, 'B'],
    ['seconds', lagSeconds, 's'],
  ] as const;
  return lags
    .filter(([, value]) => value !== undefined)
    .map(([name, value, unit]) => [`${labelOf(resource)}_lag_${name}`, `${value}${unit}`, undefined]);
}

/** Removes `|` and line breaks, which would begin the performance data and the long output. */
const oneLine = (text: string): string => text.replaceAll('|', '/').replace(/\s+/g, ' ').trim().slice(0, 300);
