/** Formats the plan and the result of `pairbeat init`. */
import type { Move } from '../../../admin/drill/run-drill.ts';
import { clusterPort, type HostNetworks } from '../../../admin/procedures/init/host.ts';
import { linkText, linkToAddress } from '../../../admin/procedures/init/networks.ts';
import { filesOf, type InitPlan, placementsOf } from '../../../admin/procedures/init/plan.ts';
import type { InitOutcome } from '../../../admin/procedures/init/run-init.ts';
import { securingText } from '../../../admin/procedures/witness/secure-server.ts';
import { rehearsalPlanText } from '../../../protocol/rehearsal-view.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { wrap } from '../../common/text.ts';
import { protectionText } from '../witness/witness-text.ts';
import type { Arguments } from './request.ts';

export const rollbackTexts = {
  none: 'Nothing was changed.',
  complete: 'Both hosts are as they were.',
  incomplete:
    'The undo is not confirmed on both hosts. A host that loses the connection undoes its changes by itself, but a service that ran on only one host stays stopped. Repeat the command, or run "pairbeat init --undo" on each host.',
} as const;

const unprotected =
  'If all links fail while both hosts run, each takes the other for dead. Both then run the addresses and the servers without data until they meet again.';

const serviceText = (plan: InitPlan): string =>
  placementsOf(plan)
    .map(({ address: { ip, prefix } }) => (prefix === undefined ? ip : `${ip}/${prefix}`))
    .concat(plan.purpose.units)
    .join(', ');

function requestTexts({ requests }: InitPlan): string[] {
  if (requests?.length === 0) return ['chosen from the ports once the service runs (see --url and --no-request)'];
  return requests?.map(({ unit, url }) => `${url} monitors ${unit} (see --url and --no-request)`) ?? [];
}

export function planText(columns: number, plan: InitPlan, steps: readonly string[]): string {
  const { nodes, links, timers, purpose } = plan;
  const row = (label: string, text: string): string => wrap(text, columns, ' '.repeat(14), `  ${label}`.padEnd(14));
  return [
    '\nPlan:\n',
    row('nodes', `${nodes.join(' and ')}, in ${purpose.mode} mode`),
    row('service', `${serviceText(plan)}; first on ${plan.firstNode}`),
    ...requestTexts(plan).map((text) => row('request', text)),
    ...links.map((link) => row('link', `${linkText(link)}, unicast`)),
    row('deadtime', `${timers.deadtimeMs / 1000} s, with a keepalive every ${timers.keepaliveMs} ms`),
    row('recovery', 'restart a failed resource, move at the third failure, and do not move back'),
    ...(plan.rehearses ? [row('rehearsal', rehearsalPlanText)] : []),
    ...(purpose.witness === '' ? [row('protection', 'none: if all links fail, both hosts take the address')] : []),
    ...plan.warnings.concat(plan.securesWitness ? securingText : []).map((warning) => row('warning', warning)),
    ...steps.map((step, at) => wrap(`${step}.`, columns, '     ', `  ${at + 1}. `)),
    'A failure or Ctrl-C undoes these steps.\n\n',
  ].join('');
}

export function joinText({ peer, address }: Arguments, here: HostNetworks, code: string): string {
  return `Run this as root on ${peer}:
  pairbeat init --join ${linkToAddress(here, address.ip)?.[0].ip ?? here.name}
It asks for this code, which works once:
  ${code}
Waiting on TCP port ${clusterPort} ...\n`;
}

export function outcomeText(
  columns: number,
  result: InitOutcome,
  moves: readonly Move[],
  usesSudo: boolean,
  status?: StatusReport,
): string {
  const paragraph = (text: string): string => wrap(text, columns, '');
  if (!('plan' in result)) {
    const nodes = result.nodes.join(' and ');
    if (result.outcome === 'unfinished')
      return paragraph(
        `An earlier run was interrupted on ${nodes}. Without --dry-run, it is undone or completed first. Nothing was changed.`,
      );
    return paragraph(`${nodes} are already set up. Nothing was changed.`) + verdictText(columns, usesSudo, status);
  }
  const { plan } = result;
  if (result.outcome === 'dry-run') {
    const files = Object.entries(filesOf(plan)).filter(([name]) => name !== 'cib.xml');
    return `${files.map(([name, text]) => `/etc/ha.d/${name}:\n${text.replace(/^(?=.)/gm, '  ')}\n`).join('')}Nothing was changed.\n`;
  }
  const active = status?.cluster?.resources[0]?.servingOn[0];
  const request = moves[0]?.addresses.find((one) => one.request !== undefined)?.request;
  const method =
    request === undefined
      ? `on ${plan.nodes[0]}, from the first stop to the end of the last start, so clients may see less`
      : `with ${request}, from the other host`;
  const wait =
    plan.purpose.witness === '' ? `the deadtime of ${plan.timers.deadtimeMs / 1000} s` : 'the failover time below';
  return [
    '\n',
    paragraph(`The pair is set up.${active === undefined ? '' : ` ${active} serves ${serviceText(plan)}.`}`),
    ...moves.map(({ from, to, outageMs }) => `  Switchover from ${from} to ${to}: outage ${outageMs} ms\n`),
    paragraph(
      moves.length === 0
        ? 'No switchover was tested. "pairbeat drill" does that.'
        : `The drill passed${status?.lastDrill?.outcome === 'failed' ? ' only without requests, and is recorded as failed' : ''}. It measured planned moves ${method}. After a crash or a power cut, the other node first waits for ${wait}.`,
    ),
    ...(plan.links.length === 1
      ? [paragraph('The nodes have only one link, so one network fault can separate them.')]
      : []),
    verdictText(columns, usesSudo, status),
  ].join('');
}

function verdictText(columns: number, usesSudo: boolean, status: StatusReport | undefined): string {
  if (status === undefined) return 'This node does not answer. Start it with "systemctl start heartbeat".\n';
  const { protection, witness, fencing, cluster } = status;
  if (
    protection.state !== 'UNPROTECTED' ||
    witness !== undefined ||
    fencing !== undefined ||
    cluster?.verdict.state !== 'ok'
  )
    return `\n${protectionText(status, columns)}Next: "pairbeat status" shows the state of the pair at any time.\n`;
  const note =
    'It also sets up a watchdog if the services need one. To have a certificate signed, it logs in to HOST with ssh as root. For a user whose sudo needs no password there, add "--ssh USER@HOST" (docs/configure/witness.md).';
  return [
    '\n',
    wrap(unprotected, columns, '  ', 'UNPROTECTED: '),
    wrap('To become PROTECTED, install corosync-qnetd on a third machine, and run:', columns, '  ', 'Next: '),
    `    ${usesSudo ? 'sudo ' : ''}pairbeat add witness qnetd HOST\n`,
    wrap(note, columns, '  '),
    wrap(
      'Or add a fence device for each node ("pairbeat add fencing" in crm mode; docs/configure/fencing.md). Either turns the protection on as soon as it works.',
      columns,
      '  ',
    ),
  ].join('');
}
