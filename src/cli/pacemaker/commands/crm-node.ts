/**
 * `crm_node`: prints the names, IDs, membership and quorum of the nodes as the daemon sees them, and removes a former
 * node (`-R`). Inside resource agents, src/commands/quick.sh answers the simple queries without this program.
 *
 * A former node is one that is still in the CIB although ha.cf no longer names it.
 */

import { readTree } from '../../../admin/cib-session.ts';
import { isNamedMember, readMemberNames, removeFormerNode } from '../../../admin/nodes.ts';
import { selectedCibFile } from '../../../admin/shadows.ts';
import { ask } from '../../../client/connection.ts';
import { directoriesFrom } from '../../../protocol/directories.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call, CrmCommand } from '../../common/pacemaker/command.ts';
import { commitEditedCib } from '../../common/pacemaker/commit.ts';
import { element } from '../../common/pacemaker/element.ts';
import { isMember, membershipOf } from './membership.ts';

/** Returns the CIB's node IDs by name. Scripts pass these IDs to other commands. */
async function idsOf(call: Call): Promise<ReadonlyMap<string, string>> {
  const source = await call.open();
  const tree = source.ok ? await readTree(source.value) : source;
  return new Map(tree.ok ? tree.value.cib.configuration.nodes.map(({ id, uname }) => [uname.toLowerCase(), id]) : []);
}

const queries = ['name', 'cluster-id', 'list', 'partition', 'quorum', 'name-for-id'];

export const crmNode: CrmCommand = {
  summary: 'Prints the names, IDs and membership of the nodes.',
  synopsis: '-n | -i | -l | -p | -q | -N ID | -R NODE --force',
  examples: [['List the nodes:', 'crm_node -l']],
  optionTable: [
    { long: 'name', short: 'n', help: 'print the name of this node' },
    { long: 'cluster-id', short: 'i', help: 'print the ID of this node' },
    { long: 'list', short: 'l', help: 'list all nodes: ID, name, and member or lost' },
    { long: 'partition', short: 'p', help: 'print the members that this node sees' },
    { long: 'quorum', short: 'q', help: 'print 1 if this node has quorum, otherwise 0' },
    { long: 'name-for-id', short: 'N', value: 'ID', help: 'print the name of the node with this ID' },
    {
      long: 'remove',
      short: 'R',
      value: 'NODE',
      help: 'remove a former node from the CIB, or forget a dead peer; needs --force',
    },
    { long: 'force', short: 'f', onlyWith: ['remove'], help: 'confirm --remove' },
    { long: 'quiet', short: 'Q', help: 'print only the result, which is the default' },
  ],
  async run(call) {
    const { options } = call;
    // As in Pacemaker, the last query counts.
    const query = options.order.findLast(({ long }) => queries.includes(long));
    const chosen = options.has('remove') ? 'remove' : query?.long;
    for (const name of queries)
      if (options.has(name) && name !== chosen) call.warn(`--${name} has no effect together with --${chosen}`);
    if (options.has('remove')) return removeNode(call);
    if (query === undefined) {
      call.printError('crm_node: Specify one of -n, -i, -l, -p, -q or -N ID. See crm_node --help.');
      return exitCodes.usage;
    }
    // `controller` is the Pacemaker component that the error message names.
    const status = await membershipOf(call, 'controller');
    // A number is the exit code after the daemon could not be reached.
    if (typeof status === 'number') return status;
    // Reading the CIB takes longer than all the rest, so it is skipped if the output has no ID.
    const printsIds = call.isXml || !['name', 'partition', 'quorum'].includes(query.long);
    const ids = printsIds ? await idsOf(call) : new Map<string, string>();
    // A node without an ID in the CIB, as in haresources mode, is numbered by its place in alphabetical order.
    const nodes = status.nodes
      .toSorted((first, second) => (first.name < second.name ? -1 : 1))
      .map((node, index) => ({
        name: node.name,
        id: ids.get(node.name) ?? String(index + 1),
        state: isMember(node) ? 'member' : 'lost',
      }));
    if (query.long === 'list' || query.long === 'partition') {
      const listed = nodes.filter(({ state }) => query.long === 'list' || state === 'member');
      const text =
        query.long === 'list'
          ? listed.map(({ id, name, state }) => `${id} ${name} ${state}`).join('\n')
          : `${listed.map(({ name }) => name).join(' ')} `;
      call.print(
        text,
        element(
          'nodes',
          {},
          listed.map((node) => element('node', node)),
        ),
      );
      return exitCodes.ok;
    }
    if (query.long === 'quorum') {
      const quorum = status.quorum?.quorate === true;
      call.print(quorum ? '1' : '0', element('cluster-info', { quorum }));
      return exitCodes.ok;
    }
    const found = nodes.find(({ id, name }) =>
      query.long === 'name-for-id' ? id === query.value : name === status.node,
    );
    if (found === undefined) return call.fail(exitCodes['no-such-object']);
    call.print(
      query.long === 'cluster-id' ? found.id : found.name,
      element('node-info', { nodeid: found.id, uname: found.name }),
    );
    return exitCodes.ok;
  },
};

async function removeNode(call: Call): Promise<number> {
  if (!call.options.has('force')) {
    call.printError('Nothing was changed, because this command is hard to undo. To confirm it, add --force.');
    return exitCodes.usage;
  }
  const name = call.options.get('remove') ?? '';
  const source = await call.openRunning();
  const isFile = Boolean(selectedCibFile(call.terminal.environment));
  // `members` are the nodes that the daemon and ha.cf name. They say nothing about a CIB in a file.
  const members = isFile ? undefined : await readMemberNames(directoriesFrom({}, call.terminal.environment));
  // A node that ha.cf still names cannot be removed, and haresources mode has no CIB to remove a node from. In both
  // cases the daemon only forgets the dead node's weight, site and UUID, as for `hb_delnode`.
  if (members !== undefined && (isNamedMember(members, name) || !source.ok)) {
    const forgotten = await ask(call.runDir, 'deleteNode', { nodes: [name.toLowerCase()] });
    return forgotten.ok ? exitCodes.ok : call.failWithProblem(forgotten.problem);
  }
  const tree = source.ok ? await readTree(source.value) : source;
  if (!tree.ok) return call.failWithProblem(tree.problem);
  const removed = removeFormerNode(tree.value.cib, name, members);
  if (!removed.ok) return call.failWithProblem(removed.problem);
  return commitEditedCib(call, tree.value, removed.value.cib);
}
