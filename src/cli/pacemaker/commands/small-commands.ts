/** The shorter commands: crm_error, crm_node, crmadmin, crm_verify, stonith_admin, pacemakerd. */
import { constants } from 'node:os';
import { getSystemErrorMap } from 'node:util';
import { commitTree, readTree, toMutableTree } from '../../../admin/cib-session.ts';
import { namedNodes, removeFormerNode } from '../../../admin/nodes.ts';
import { ask, connect } from '../../../client/connection.ts';
import { cibToTree } from '../../../core/cib/xml.ts';
import { directoriesFrom } from '../../../protocol/directories.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { type Call, type CrmCommand, featureSet, pacemakerVersion } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { exitCodeTexts } from '../../common/pacemaker/exit-code-texts.ts';

export const crmError: CrmCommand = {
  summary: 'What an exit code or an error number means.',
  synopsis: '[-X] [-n] [-l | CODE ...]',
  examples: [['What does exit code 105 mean?', 'crm_error -X 105']],
  optionTable: [
    { long: 'exit', short: 'X', help: 'exit codes of these commands' },
    { long: 'rc', short: 'r', help: 'error numbers of the system (unless told otherwise)' },
    { long: 'name', short: 'n', help: 'with its name' },
    { long: 'list', short: 'l', help: 'all of them' },
  ],
  takesWords: () => true,
  run({ options, terminal }) {
    const numbers = options.has('exit') ? exitCodeTexts : systemErrors();
    const codes = options.words.length === 0 || options.has('list') ? [...numbers.keys()] : options.words.map(Number);
    const isList = options.words.length === 0 || options.has('list');
    for (const code of codes) {
      const [name, words] = numbers.get(code) ?? ['Unknown', `Unknown error ${code}`];
      const text = isList
        ? `${String(code).padStart(5)}: ${options.has('name') ? `${name.padEnd(27)}${words}` : words}`
        : options.has('name')
          ? `${name} - ${words}`
          : words;
      terminal.out(`${text}\n`);
    }
    return Promise.resolve(exitCodes.ok);
  },
};

/** As strerror(3) has them: with a capital letter. */
function systemErrors(): Map<number, readonly [string, string]> {
  const words = new Map([...getSystemErrorMap()].map(([number, [name, text]]) => [name, [-number, text] as const]));
  const known = Object.entries(constants.errno).map(([name, number]): [number, readonly [string, string]] => {
    const text = words.get(name)?.[1] ?? name;
    return [number, [name, `${text.charAt(0).toUpperCase()}${text.slice(1)}`]];
  });
  return new Map([[0, ['OK', 'OK'] as const], ...known.sort(([first], [other]) => first - other)]);
}

async function statusOf(call: Call, what: string): Promise<StatusReport | number> {
  const status = await ask(call.runDir, 'status', {});
  if (status.ok) return status.value;
  call.printError(`error: Could not connect to ${what}: Connection refused`);
  return exitCodes.disconnected;
}

/** Ids of nodes as the configuration has them: scripts hand them on to other commands. */
async function idsOf(call: Call): Promise<ReadonlyMap<string, string>> {
  const source = await call.open();
  const tree = source.ok ? await readTree(source.value) : source;
  return new Map(tree.ok ? tree.value.cib.configuration.nodes.map(({ id, uname }) => [uname, id]) : []);
}

const isMember = ({ status }: StatusReport['nodes'][number]): boolean => status === 'active' || status === 'up';

export const crmNode: CrmCommand = {
  summary: 'Names, ids and membership of the nodes.',
  synopsis: '-n | -i | -l | -p | -q | -N ID',
  examples: [['Who is there?', 'crm_node -l']],
  optionTable: [
    { long: 'name', short: 'n', help: 'the name of this node' },
    { long: 'cluster-id', short: 'i', help: 'its id' },
    { long: 'list', short: 'l', help: 'all nodes: id, name, member or lost' },
    { long: 'partition', short: 'p', help: 'the members that this node sees' },
    { long: 'quorum', short: 'q', help: '1 with quorum, else 0' },
    { long: 'name-for-id', short: 'N', value: 'ID', help: 'the name of the node with that id' },
    {
      long: 'remove',
      short: 'R',
      value: 'NODE',
      help: 'remove a former node from the CIB, or forget a dead peer; needs --force',
    },
    { long: 'force', short: 'f', help: 'do it' },
    { long: 'quiet', short: 'Q', help: 'accepted' },
  ],
  async run(call) {
    const { options } = call;
    if (options.has('remove')) return removeNode(call);
    if (!options.has('name', 'cluster-id', 'list', 'partition', 'quorum', 'name-for-id')) {
      call.printError('crm_node: say what is asked: -n, -i, -l, -p, -q or -N ID (--help has the rest)');
      return exitCodes.usage;
    }
    const status = await statusOf(call, 'controller');
    if (typeof status === 'number') return status;
    const ids = await idsOf(call);
    const idOf = (name: string, at: number): string => ids.get(name) ?? String(at + 1);
    const nodes = [...status.nodes]
      .sort((first, other) => (first.name < other.name ? -1 : 1))
      .map((node, at) => ({ ...node, id: idOf(node.name, at) }));
    // As the command itself has it: the last one that was given counts.
    const asked = options.order.findLast(({ long }) => !['force', 'quiet', 'verbose'].includes(long))!;
    switch (asked.long) {
      case 'name':
        call.print(status.node);
        return exitCodes.ok;
      case 'cluster-id':
        call.print(nodes.find(({ name }) => name === status.node)?.id ?? '');
        return exitCodes.ok;
      case 'list':
        for (const node of nodes) call.print(`${node.id} ${node.name} ${isMember(node) ? 'member' : 'lost'}`);
        return exitCodes.ok;
      case 'partition':
        call.print(
          `${nodes
            .filter(isMember)
            .map(({ name }) => name)
            .join(' ')} `,
        );
        return exitCodes.ok;
      case 'quorum':
        call.print(status.quorum?.quorate === true ? '1' : '0');
        return exitCodes.ok;
      default: {
        const found = nodes.find(({ id }) => id === asked.value);
        if (found === undefined) return call.fail(exitCodes['no-such-object']);
        call.print(found.name);
        return exitCodes.ok;
      }
    }
  },
};

async function removeNode(call: Call): Promise<number> {
  if (!call.options.has('force')) {
    call.printError(
      'The supplied command is considered dangerous.  To prevent accidental destruction of the cluster, the --force flag is required in order to proceed.',
    );
    return exitCodes.usage;
  }
  const name = call.options.get('remove') ?? '';
  const source = await call.openRunning();
  const isFile = Boolean(call.terminal.environment['CIB_file']);
  const named = isFile ? [] : await namedNodes(directoriesFrom({}, call.terminal.environment));
  // For a node that ha.cf names, and in haresources mode, which has no CIB, the command does what hb_delnode does.
  if (named.includes(name) || (!source.ok && !isFile)) {
    const forgotten = await ask(call.runDir, 'deleteNode', { nodes: [name] });
    return forgotten.ok ? exitCodes.ok : call.failWithProblem(forgotten.problem);
  }
  const tree = source.ok ? await readTree(source.value) : source;
  if (!tree.ok) return call.failWithProblem(tree.problem);
  const removed = removeFormerNode(tree.value.cib, name, named);
  if (!removed.ok) return call.failWithProblem(removed.problem);
  const committed = await commitTree({ ...tree.value, root: toMutableTree(cibToTree(removed.value.cib)) }, call);
  return committed.ok ? exitCodes.ok : call.failWithProblem(committed.problem);
}

export const crmadmin: CrmCommand = {
  summary: 'Who coordinates, and which nodes there are.',
  synopsis: '-D | -S NODE | -N [-B] | -P',
  examples: [['Which node decides?', 'crmadmin -D']],
  optionTable: [
    { long: 'dc_lookup', short: 'D', help: 'the node that decides what runs where' },
    { long: 'status', short: 'S', value: 'NODE', help: 'what a node does' },
    { long: 'nodes', short: 'N', value: 'KIND', valueIsOptional: true, help: 'the nodes of the configuration' },
    { long: 'pacemakerd', short: 'P', help: 'whether the daemon is up' },
    { long: 'bash-export', short: 'B', help: 'with -N: lines for a shell' },
    { long: 'timeout', short: 't', value: 'TIME', help: 'accepted' },
    { long: 'quiet', short: 'q', help: 'the name alone' },
  ],
  async run(call) {
    const { options } = call;
    if (options.has('nodes')) return listNodes(call);
    if (!options.has('dc_lookup', 'status', 'pacemakerd')) {
      call.printError('error: Must specify a command option');
      return exitCodes.usage;
    }
    const status = await statusOf(call, options.has('pacemakerd') ? 'launcher' : 'controller');
    if (typeof status === 'number') {
      call.printError('error: Command failed: Connection refused');
      return status;
    }
    const dc = await coordinatorOf(call, status);
    if (options.has('dc_lookup')) {
      call.print(options.has('quiet') ? dc : `Designated Controller is: ${dc}`, element('dc', { node_name: dc }));
      return exitCodes.ok;
    }
    if (options.has('pacemakerd')) {
      call.print(options.has('quiet') ? 'running' : `Status of pacemakerd: 'Pacemaker is running'`);
      return exitCodes.ok;
    }
    const name = options.get('status') ?? '';
    const node = status.nodes.find((candidate) => candidate.name === name);
    if (node === undefined || !isMember(node)) {
      call.printError(`error: Command failed: ${node === undefined ? 'No such object' : 'Timeout occurred'}`);
      return node === undefined ? exitCodes['no-such-object'] : exitCodes.timeout;
    }
    const state = name === dc ? 'S_IDLE' : 'S_NOT_DC';
    call.print(
      options.has('quiet') ? state : `Status of crmd@${name}: ${state} (ok)`,
      element('crmd', { node_name: name, state, result: 'ok' }),
    );
    return exitCodes.ok;
  },
};

async function listNodes(call: Call): Promise<number> {
  const source = await call.open();
  const tree = source.ok ? await readTree(source.value) : source;
  if (!tree.ok) return call.failWithProblem(tree.problem);
  const { nodes } = tree.value.cib.configuration;
  const lines = nodes.map(({ id, uname }) =>
    call.options.has('bash-export') ? `export ${uname}=${id}` : `cluster node: ${uname} (${id})`,
  );
  const elements = nodes.map(({ id, uname }) => element('node', { type: 'cluster', name: uname, id }));
  if (lines.length > 0 || call.isXml) call.print(lines.join('\n'), element('nodes', {}, elements));
  return exitCodes.ok;
}

/** The status section of a running cluster names it. */
async function coordinatorOf(call: Call, status: StatusReport): Promise<string> {
  const source = await call.open();
  const tree = source.ok ? await readTree(source.value) : source;
  const { 'dc-uuid': id } = tree.ok ? tree.value.cib.attributes : {};
  const named = tree.ok ? tree.value.cib.configuration.nodes.find((node) => node.id === id)?.uname : undefined;
  return named ?? status.node;
}

export const pacemakerd: CrmCommand = {
  summary: 'For agents that ask which version of Pacemaker they run under. heartbeat(8) is the daemon.',
  synopsis: '-$ | --features',
  examples: [['As agents ask:', 'pacemakerd -$']],
  optionTable: [{ long: 'features', short: 'F', help: 'the version, and that of the rules' }],
  async run(call) {
    if (call.options.has('features')) {
      call.print(`Pacemaker ${pacemakerVersion} (Build: pairbeat)\n Supporting v${featureSet}: agent-manpages`);
      return exitCodes.ok;
    }
    const connection = await connect(call.runDir, 'read');
    if (connection.ok) connection.value.close();
    call.printError('pacemakerd: the daemon is called heartbeat here, and this command starts nothing');
    return exitCodes.usage;
  },
};
