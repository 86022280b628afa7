/** The shorter commands: crm_error, crm_node, crmadmin, crm_verify, stonith_admin, pacemakerd. */
import { constants } from 'node:os';
import { getSystemErrorMap } from 'node:util';
import { namedNodes, removeFormerNode } from '../../../admin/former-node.ts';
import { ask, connect } from '../../../client/connection.ts';
import { cibToTree } from '../../../core/cib/xml.ts';
import { directoriesFrom } from '../../../protocol/directories.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { element } from '../crm-simulate/element.ts';
import { commitTree, readTree, toMutableTree } from './cib-tree.ts';
import { type Call, type CrmCommand, featureSet, pacemakerVersion } from './command.ts';
import { exitWords } from './exit-words.ts';

export const crmError: CrmCommand = {
  summary: 'What an exit code or an error number means.',
  synopsis: '[-X] [-n] [-l | CODE ...]',
  examples: [['What does exit code 105 mean?', 'crm_error -X 105']],
  grammar: [
    { long: 'exit', short: 'X', help: 'exit codes of these commands' },
    { long: 'rc', short: 'r', help: 'error numbers of the system (unless told otherwise)' },
    { long: 'name', short: 'n', help: 'with its name' },
    { long: 'list', short: 'l', help: 'all of them' },
  ],
  run({ given, terminal }) {
    const numbers = given.has('exit') ? exitWords : systemErrors();
    const codes = given.words.length === 0 || given.has('list') ? [...numbers.keys()] : given.words.map(Number);
    const isList = given.words.length === 0 || given.has('list');
    for (const code of codes) {
      const [name, words] = numbers.get(code) ?? ['Unknown', `Unknown error ${code}`];
      const text = isList
        ? `${String(code).padStart(5)}: ${given.has('name') ? `${name.padEnd(27)}${words}` : words}`
        : given.has('name')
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
  return new Map([[0, ['OK', 'OK'] as const], ...known.sort(([one], [other]) => one - other)]);
}

async function statusOf(call: Call, what: string): Promise<StatusReport | number> {
  const status = await ask(call.runDir, 'status', {});
  if (status.ok) return status.value;
  call.complain(`error: Could not connect to ${what}: Connection refused`);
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
  grammar: [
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
    const { given } = call;
    if (given.has('remove')) return removeNode(call);
    if (!given.has('name', 'cluster-id', 'list', 'partition', 'quorum', 'name-for-id')) {
      call.complain('crm_node: say what is asked: -n, -i, -l, -p, -q or -N ID (--help has the rest)');
      return exitCodes.usage;
    }
    const status = await statusOf(call, 'controller');
    if (typeof status === 'number') return status;
    const ids = await idsOf(call);
    const idOf = (name: string, at: number): string => ids.get(name) ?? String(at + 1);
    const nodes = [...status.nodes]
      .sort((one, other) => (one.name < other.name ? -1 : 1))
      .map((node, at) => ({ ...node, id: idOf(node.name, at) }));
    // As the command itself has it: the last one that was given counts.
    const asked = given.order.findLast(({ long }) => !['force', 'quiet', 'verbose'].includes(long))!;
    switch (asked.long) {
      case 'name':
        call.say(status.node);
        return exitCodes.ok;
      case 'cluster-id':
        call.say(nodes.find(({ name }) => name === status.node)?.id ?? '');
        return exitCodes.ok;
      case 'list':
        for (const node of nodes) call.say(`${node.id} ${node.name} ${isMember(node) ? 'member' : 'lost'}`);
        return exitCodes.ok;
      case 'partition':
        call.say(
          `${nodes
            .filter(isMember)
            .map(({ name }) => name)
            .join(' ')} `,
        );
        return exitCodes.ok;
      case 'quorum':
        call.say(status.quorum?.quorate === true ? '1' : '0');
        return exitCodes.ok;
      default: {
        const found = nodes.find(({ id }) => id === asked.value);
        if (found === undefined) return call.fail(exitCodes['no-such-object']);
        call.say(found.name);
        return exitCodes.ok;
      }
    }
  },
};

async function removeNode(call: Call): Promise<number> {
  if (!call.given.has('force')) {
    call.complain(
      'The supplied command is considered dangerous.  To prevent accidental destruction of the cluster, the --force flag is required in order to proceed.',
    );
    return exitCodes.usage;
  }
  const name = call.given.get('remove') ?? '';
  const source = await call.openRunning();
  const isFile = Boolean(call.terminal.environment['CIB_file']);
  const named = isFile ? [] : await namedNodes(directoriesFrom({}, call.terminal.environment));
  // For a node that ha.cf names, and in haresources mode, which has no CIB, the command does what hb_delnode does.
  if (named.includes(name) || (!source.ok && !isFile)) {
    const forgotten = await ask(call.runDir, 'deleteNode', { nodes: [name] });
    return forgotten.ok ? exitCodes.ok : call.refuse(forgotten.problem);
  }
  const tree = source.ok ? await readTree(source.value) : source;
  if (!tree.ok) return call.refuse(tree.problem);
  const removed = removeFormerNode(tree.value.cib, name, named);
  if (!removed.ok) return call.refuse(removed.problem);
  const committed = await commitTree({ ...tree.value, root: toMutableTree(cibToTree(removed.value.cib)) }, call);
  return committed.ok ? exitCodes.ok : call.refuse(committed.problem);
}

export const crmadmin: CrmCommand = {
  summary: 'Who coordinates, and which nodes there are.',
  synopsis: '-D | -S NODE | -N [-B] | -P',
  examples: [['Which node decides?', 'crmadmin -D']],
  grammar: [
    { long: 'dc_lookup', short: 'D', help: 'the node that decides what runs where' },
    { long: 'status', short: 'S', value: 'NODE', help: 'what a node does' },
    { long: 'nodes', short: 'N', value: 'KIND', valueIsOptional: true, help: 'the nodes of the configuration' },
    { long: 'pacemakerd', short: 'P', help: 'whether the daemon is up' },
    { long: 'bash-export', short: 'B', help: 'with -N: lines for a shell' },
    { long: 'timeout', short: 't', value: 'TIME', help: 'accepted' },
    { long: 'quiet', short: 'q', help: 'the name alone' },
  ],
  async run(call) {
    const { given } = call;
    if (given.has('nodes')) return listNodes(call);
    if (!given.has('dc_lookup', 'status', 'pacemakerd')) {
      call.complain('error: Must specify a command option');
      return exitCodes.usage;
    }
    const status = await statusOf(call, given.has('pacemakerd') ? 'launcher' : 'controller');
    if (typeof status === 'number') {
      call.complain('error: Command failed: Connection refused');
      return status;
    }
    const dc = await coordinatorOf(call, status);
    if (given.has('dc_lookup')) {
      call.say(given.has('quiet') ? dc : `Designated Controller is: ${dc}`, element('dc', { node_name: dc }));
      return exitCodes.ok;
    }
    if (given.has('pacemakerd')) {
      call.say(given.has('quiet') ? 'running' : `Status of pacemakerd: 'Pacemaker is running'`);
      return exitCodes.ok;
    }
    const name = given.get('status') ?? '';
    const node = status.nodes.find((each) => each.name === name);
    if (node === undefined || !isMember(node)) {
      call.complain(`error: Command failed: ${node === undefined ? 'No such object' : 'Timeout occurred'}`);
      return node === undefined ? exitCodes['no-such-object'] : exitCodes.timeout;
    }
    const state = name === dc ? 'S_IDLE' : 'S_NOT_DC';
    call.say(
      given.has('quiet') ? state : `Status of crmd@${name}: ${state} (ok)`,
      element('crmd', { node_name: name, state, result: 'ok' }),
    );
    return exitCodes.ok;
  },
};

async function listNodes(call: Call): Promise<number> {
  const source = await call.open();
  const tree = source.ok ? await readTree(source.value) : source;
  if (!tree.ok) return call.refuse(tree.problem);
  const { nodes } = tree.value.cib.configuration;
  const lines = nodes.map(({ id, uname }) =>
    call.given.has('bash-export') ? `export ${uname}=${id}` : `cluster node: ${uname} (${id})`,
  );
  const elements = nodes.map(({ id, uname }) => element('node', { type: 'cluster', name: uname, id }));
  if (lines.length > 0 || call.isXml) call.say(lines.join('\n'), element('nodes', {}, elements));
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
  grammar: [{ long: 'features', short: 'F', help: 'the version, and that of the rules' }],
  async run(call) {
    if (call.given.has('features')) {
      call.say(`Pacemaker ${pacemakerVersion} (Build: pairbeat)\n Supporting v${featureSet}: agent-manpages`);
      return exitCodes.ok;
    }
    const connection = await connect(call.runDir, 'read');
    if (connection.ok) connection.value.close();
    call.complain('pacemakerd: the daemon is called heartbeat here, and this command starts nothing');
    return exitCodes.usage;
  },
};
