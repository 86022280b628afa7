/**
 * `crmadmin`: lists the configured nodes, and prints the coordinator or the state of a node. It uses Pacemaker's
 * wording, in which the coordinator is the "Designated Controller" (DC).
 */
import { readTree } from '../../../admin/cib-session.ts';
import { parseMilliseconds } from '../../../core/base/duration.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { oneOf } from '../../common/options.ts';
import { type Call, type CrmCommand, duration } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { isHeardAgain, isMember, statusOf } from './membership.ts';

const defaultTimeoutMs = 30_000;

export const crmadmin: CrmCommand = {
  summary: 'Shows the coordinator, the state of a node, or the list of nodes.',
  synopsis: '-D | -S NODE | -N [-B] | -P',
  examples: [['Print the coordinator:', 'crmadmin -D']],
  optionTable: [
    {
      long: 'dc_lookup',
      short: 'D',
      exclusive: 'action',
      help: 'print the coordinator, the node that decides where resources run',
    },
    { long: 'status', short: 'S', value: 'NODE', exclusive: 'action', help: 'print the state of a node' },
    {
      long: 'nodes',
      short: 'N',
      value: 'KIND',
      valueIsOptional: true,
      exclusive: 'action',
      check: oneOf('all', 'cluster', 'member', 'guest', 'remote'),
      help: 'list the configured nodes; a pair has no guest or remote nodes',
    },
    { long: 'pacemakerd', short: 'P', exclusive: 'action', help: 'print whether the daemon is running' },
    { long: 'bash-export', short: 'B', onlyWith: ['nodes'], help: 'with -N: print shell export statements' },
    {
      long: 'timeout',
      short: 't',
      value: 'TIME',
      check: duration,
      help: 'with -S: how long to wait for the peer (default: 30s)',
    },
    { long: 'quiet', short: 'q', help: 'print only the name or state' },
  ],
  async run(call) {
    const { options } = call;
    if (options.has('nodes')) return listNodes(call);
    if (!options.has('dc_lookup', 'status', 'pacemakerd')) {
      call.printError('error: No action was given. See crmadmin --help.');
      return exitCodes.usage;
    }
    // The second argument is the Pacemaker component that the error message names.
    const status = await statusOf(call, options.has('pacemakerd') ? 'launcher' : 'controller');
    // A number is the exit code after the daemon could not be reached.
    if (typeof status === 'number') {
      call.printError('error: Command failed: Connection refused');
      return status;
    }
    const isQuiet = options.has('quiet');
    if (options.has('pacemakerd')) {
      call.print(
        isQuiet ? 'running' : `Status of pacemakerd: 'Pacemaker is running'`,
        element('pacemakerd', { state: 'running' }),
      );
      return exitCodes.ok;
    }
    const dc = await coordinatorOf(call, status);
    if (options.has('dc_lookup')) {
      call.print(isQuiet ? dc : `Designated Controller is: ${dc}`, element('dc', { node_name: dc }));
      return exitCodes.ok;
    }
    const name = (options.get('status') ?? '').toLowerCase();
    const node = status.nodes.find((candidate) => candidate.name === name);
    // Pacemaker would wait in vain for the answer of a node that is down, so that is reported as a timeout.
    const timeoutMs = parseMilliseconds(options.get('timeout') ?? '') ?? defaultTimeoutMs;
    if (node === undefined || !isMember(node) || !(node.self || (await isHeardAgain(call, status, timeoutMs)))) {
      call.printError(`error: Command failed: ${node === undefined ? 'No such object' : 'Timeout occurred'}`);
      return node === undefined ? exitCodes['no-such-object'] : exitCodes.timeout;
    }
    // These are the states of Pacemaker's controller at rest, on the coordinator and on any other node.
    const state = name === dc.toLowerCase() ? 'S_IDLE' : 'S_NOT_DC';
    call.print(
      isQuiet ? state : `Status of crmd@${name}: ${state} (ok)`,
      element('crmd', { node_name: name, state, result: 'ok' }),
    );
    return exitCodes.ok;
  },
};

/**
 * Lists the nodes of the CIB. `call.print` takes the text and its XML form, and prints the one that was asked for. XML
 * is printed even for an empty list.
 */
async function listNodes(call: Call): Promise<number> {
  const { options } = call;
  const source = await call.open();
  const tree = source.ok ? await readTree(source.value) : source;
  if (!tree.ok) return call.failWithProblem(tree.problem);
  const nodes = ['guest', 'remote'].includes(options.get('nodes') ?? '') ? [] : tree.value.cib.configuration.nodes;
  const lines = nodes.map(({ id, uname }) => {
    if (options.has('bash-export')) return `export ${uname}=${id}`;
    return options.has('quiet') ? uname : `cluster node: ${uname} (${id})`;
  });
  const elements = nodes.map(({ id, uname }) => element('node', { type: 'cluster', name: uname, id }));
  if (lines.length > 0 || call.isXml) call.print(lines.join('\n'), element('nodes', {}, elements));
  return exitCodes.ok;
}

/** Returns the node that the CIB's `dc-uuid` names, or this node if there is none. */
async function coordinatorOf(call: Call, status: StatusReport): Promise<string> {
  const source = await call.open();
  const tree = source.ok ? await readTree(source.value) : source;
  const { 'dc-uuid': id } = tree.ok ? tree.value.cib.attributes : {};
  const named = tree.ok ? tree.value.cib.configuration.nodes.find((node) => node.id === id)?.uname : undefined;
  return named ?? status.node;
}
