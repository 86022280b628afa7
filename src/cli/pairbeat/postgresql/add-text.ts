/** Formats the plan and the result of `pairbeat add postgresql`. */
import type { AddOutcome } from '../../../admin/procedures/postgresql/add.ts';
import { labelOf } from '../../../admin/procedures/postgresql/node/steps.ts';
import type { AddPlan } from '../../../admin/procedures/postgresql/plan.ts';
import { wrap } from '../../common/text.ts';

export const rollbackTexts = {
  none: 'Nothing was changed.',
  complete: 'The changes were undone on both nodes.',
  incomplete:
    'The undo is not complete, and PostgreSQL may be stopped. Repeat the command when both nodes are online: it finishes the undo first.',
  kept: 'The database stays configured, and the pair continues by itself. Watch "pairbeat status", or repeat the command to wait for the replica.',
} as const;

function addressText({ address: { ip, resource, state }, cluster }: AddPlan): string {
  const notes = {
    new: `as the new resource ${resource}`,
    attached: 'as before',
    existing: `in the resource ${resource}, which stops until PostgreSQL is promoted, and from then on runs only with the primary`,
  };
  return `${ip}, port ${cluster.port}, ${notes[state]}`;
}

function unitRows({ units, nodes }: AddPlan): [label: string, text: string][] {
  const rows: [string, string][] = [];
  if (units?.backups.length)
    rows.push([
      'backups',
      `Pairbeat keeps ${units.backups.join(', ')} running on ${nodes[0]}; enable the same on ${nodes[1]}`,
    ]);
  if (units?.others.length)
    rows.push([
      'warning',
      `${units.server} stops and stays inactive, so check the units that depend on it: ${units.others.join(', ')}`,
    ]);
  return rows;
}

export function planText(columns: number, plan: AddPlan, steps: readonly string[]): string {
  const { cluster, origin, nodes, hosts, access } = plan;
  const row = (label: string, text: string): string => wrap(text, columns, ' '.repeat(14), `  ${label}`.padEnd(14));
  const size = origin.kind === 'new' ? 'new' : `${Math.ceil(plan.bytes / 2 ** 20)} MB`;
  const added = access.clientNetworks
    .map((network) => `, and from ${network} with TLS and a password, but not as a superuser`)
    .join('');
  return [
    '\nPlan:\n',
    row('database', `PostgreSQL ${cluster.version}, cluster ${labelOf(cluster)} on ${nodes[0]} (${size})`),
    origin.kind === 'converted'
      ? row(
          'conversion',
          `${plan.resource} leaves the agent ${origin.former.agent}, and keeps its data, IDs and constraints`,
        )
      : '',
    row('replica', `synchronous, on ${nodes[1]} (${hosts[1].join(', ')})`),
    row(
      'if it fails',
      plan.isStrict ? 'writes wait until it is back' : 'the primary continues alone (with --strict, writes wait)',
    ),
    row('address', addressText(plan)),
    row('clients', `as ${plan.hbaFile} admits them${added}`),
    ...plan.openRules.map((rule) => row('warning', `the rule "${rule}" admits other hosts without a password`)),
    row(
      'restart',
      cluster.isRunning
        ? `PostgreSQL on ${nodes[0]} restarts once, which closes all connections`
        : 'none, because the server is not running',
    ),
    plan.unloggedTable === undefined
      ? ''
      : row('warning', `unlogged tables are emptied, such as ${plan.unloggedTable}`),
    ...unitRows(plan).map((cells) => row(...cells)),
    plan.localSlots.length === 0
      ? ''
      : row(
          'warning',
          `these replication slots ${cluster.isRunning ? 'do' : 'may'} not survive a move or failover: ${plan.localSlots.join(', ')}. Only logical slots with failover=true do, from PostgreSQL 17 on`,
        ),
    plan.isStrict ? row('note', 'writes also wait until the first replica is ready') : '',
    ...steps.map((step, at) => wrap(`${step}.`, columns, '     ', `  ${at + 1}. `)),
    wrap(
      `A failure before step ${steps.length}, or Ctrl-C before step ${steps.length - 1}, undoes the changes.`,
      columns,
      '',
    ),
    '\n',
  ].join('');
}

/** The definition of a former resource is left out, because its parameters may hold passwords. */
export const outcomeData = (result: AddOutcome): object => ({
  ...result,
  changed: result.outcome === 'set-up',
  ...('plan' in result && { plan: { ...result.plan, origin: result.plan.origin.kind } }),
});

export function outcomeText(columns: number, result: AddOutcome): string {
  const paragraph = (text: string): string => wrap(text, columns, '');
  if (result.outcome === 'dry-run') return 'This was a dry run. Nothing was changed.\n';
  if (result.outcome === 'unfinished')
    return paragraph('An earlier run was interrupted. Without --dry-run, the command undoes it first.');
  const opening = result.outcome === 'set-up' ? '\n' : 'PostgreSQL is already set up. Nothing was changed.\n';
  if (result.service === undefined) return opening;
  const { address, port, primary, replica } = result.service;
  const portOption = port === 5432 ? '' : ` -p ${port}`;
  const isEmpty = result.outcome === 'set-up' && result.plan.cluster.userData === undefined;
  const firstUser = `Create a user and a database on ${primary}:
  runuser -u postgres -- createuser${portOption} --pwprompt USER
  runuser -u postgres -- createdb${portOption} --owner USER DATABASE\n`;
  return `${opening}${paragraph(`PostgreSQL is primary on ${primary}, with a synchronous replica on ${replica}.`)}${isEmpty ? firstUser : ''}Connect with:
  psql -h ${address} -p ${port} -U USER DATABASE
systemctl no longer starts, restarts or reloads this server. Change settings and
access rules on both nodes, and apply them on each with:
  runuser -u postgres -- psql${portOption} -c 'SELECT pg_reload_conf()'
"pairbeat drill" tests a switchover.\n`;
}
