/**
 * `crm_ticket`: lists the tickets of a CIB, which `pcs status --full` asks for. A ticket is the permission for one of
 * several clusters to run certain resources. Pairbeat manages a single pair and grants none, so every option that would
 * change a ticket is refused. A CIB file from Pacemaker may still have granted ones.
 */
import { readTree } from '../../../admin/cib-session.ts';
import type { Cib, TicketState } from '../../../core/cib/model.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call, CrmCommand } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { ctime } from '../../common/pacemaker/operation-history.ts';
import { usageError } from './argument-checks.ts';

const refused = { help: 'not supported; exits with 3' } as const;
const refusedOptions = [
  { long: 'grant', short: 'g', ...refused },
  { long: 'revoke', short: 'r', ...refused },
  { long: 'standby', short: 's', ...refused },
  { long: 'activate', short: 'a', ...refused },
  { long: 'set-attr', short: 'S', value: 'NAME', ...refused },
  { long: 'attr-value', short: 'v', value: 'VALUE', ...refused },
  { long: 'delete-attr', short: 'D', value: 'NAME', ...refused },
  { long: 'cleanup', short: 'C', ...refused },
  { long: 'force', short: 'f', ...refused },
  { long: 'query-xml', short: 'q', ...refused },
  { long: 'constraints', short: 'c', ...refused },
];

export const crmTicket: CrmCommand = {
  summary: 'Lists tickets. Pairbeat does not support granting them.',
  synopsis: '-l | -L | -w | -G NAME [-t TICKET]',
  examples: [['List the tickets that constraints refer to:', 'crm_ticket --details']],
  optionTable: [
    { long: 'info', short: 'l', exclusive: 'action', help: 'list the tickets and their state' },
    { long: 'details', short: 'L', exclusive: 'action', help: 'list the tickets with all their attributes' },
    { long: 'raw', short: 'w', exclusive: 'action', help: 'list only the IDs' },
    { long: 'get-attr', short: 'G', value: 'NAME', exclusive: 'action', help: 'print an attribute of -t TICKET' },
    { long: 'ticket', short: 't', value: 'TICKET', help: 'use only this ticket' },
    {
      long: 'default',
      short: 'd',
      value: 'VALUE',
      onlyWith: ['get-attr'],
      help: 'print this if the attribute is not set',
    },
    { long: 'xml-file', short: 'x', value: 'FILE', help: 'read the CIB from FILE' },
    ...refusedOptions,
  ],
  async run(call) {
    const { options } = call;
    const unsupported = refusedOptions.find(({ long }) => options.has(long));
    if (unsupported !== undefined) return refuse(call, unsupported.long);
    if (!options.has('info', 'details', 'raw', 'get-attr'))
      return usageError(call, 'No action was given. See crm_ticket --help.');
    const [id, attribute] = [options.get('ticket'), options.get('get-attr')];
    if (attribute !== undefined && id === undefined) return usageError(call, 'Name the ticket with -t');
    const source = await call.open(options.get('xml-file'));
    const tree = source.ok ? await readTree(source.value) : source;
    if (!tree.ok) return call.failWithProblem(tree.problem);
    const tickets = ticketsIn(tree.value.cib).filter((ticket) => id === undefined || ticket.id === id);
    if (attribute !== undefined) {
      const value = tickets[0]?.attributes[attribute] ?? options.get('default');
      if (value === undefined) return call.fail(exitCodes['no-such-object']);
      const ticket = element('ticket', { id }, [element('attribute', { name: attribute, value })]);
      call.print(value, element('tickets', {}, [ticket]));
    } else if (id !== undefined && tickets.length === 0) {
      call.printError(`${call.name}: No such ticket '${id}'`);
      return exitCodes['no-such-object'];
    } else if (tickets.length > 0 || call.isXml)
      call.print(
        tickets.map((ticket) => lineOf(call, ticket)).join('\n'),
        element('tickets', {}, tickets.map(ticketElement)),
      );
    return exitCodes.ok;
  },
};

function refuse(call: Call, option: string): number {
  const advice = ['query-xml', 'constraints'].includes(option)
    ? `Use "cibadmin --query --xpath //${option === 'constraints' ? 'rsc_ticket' : 'ticket_state'}".`
    : 'Pairbeat manages one pair and grants no tickets. To let a third site decide between the nodes, use a witness ("pairbeat witness --help").';
  call.printError(`${call.name}: --${option} is not supported. ${advice}`);
  return exitCodes.unimplemented;
}

/** Returns the tickets that have a state, and then those that only constraints name. */
function ticketsIn({ status, configuration }: Cib): readonly TicketState[] {
  const named = new Set(configuration.constraints.flatMap((each) => (each.kind === 'ticket' ? [each.ticket] : [])));
  for (const { id } of status.tickets) named.delete(id);
  return [...status.tickets, ...[...named].map((id) => ({ id, attributes: {} }))];
}

/** Returns the attributes without the ID, and with the time of the last grant as a date. */
function shownAttributes({ attributes: { id: _, ...attributes } }: TicketState): Record<string, string> {
  const lastGranted = attributes['last-granted'];
  return /^\d+$/.test(lastGranted ?? '') ? { ...attributes, 'last-granted': ctime(Number(lastGranted)) } : attributes;
}

const statusOf = ({ attributes }: TicketState): string => (attributes['granted'] === 'true' ? 'granted' : 'revoked');
const isStandby = ({ attributes }: TicketState): boolean => attributes['standby'] === 'true';

const ticketElement = (ticket: TicketState) =>
  element('ticket', {
    id: ticket.id,
    status: statusOf(ticket),
    ...shownAttributes(ticket),
    standby: isStandby(ticket),
  });

function lineOf({ options }: Call, ticket: TicketState): string {
  if (options.has('raw')) return ticket.id;
  const head = `${ticket.id}\t${statusOf(ticket)} ${isStandby(ticket) ? '[standby]' : ''}`;
  const attributes = shownAttributes(ticket);
  const pairs = Object.entries(attributes).map((pair) => pair.join('='));
  if (options.has('details') && pairs.length > 0) return `${head}\t(${pairs.join(', ')})`;
  return attributes['last-granted'] === undefined ? head : `${head}last-granted="${attributes['last-granted']}"`;
}
