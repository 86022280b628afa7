/**
 * The usage text of `cl_status`, and its view of nodes and links. Heartbeat lists ping nodes together with cluster
 * nodes, and names a link after its device, so Pairbeat's status is converted to that form here.
 */
import { plainText } from '../../messages/plain-text.ts';
import type { NodeReport, StatusReport } from '../../protocol/status.ts';

export const clStatusUsage = `Usage: cl_status SUB-COMMAND [OPTIONS] [PARAMETERS]

  hbstatus [-v]                   is the daemon running; -v adds nodes and links
  listnodes [-p|-n] [-v]          list nodes; -p ping nodes, -n cluster nodes
  nodestatus NODE                 print active, up, init, dead or ping
  nodetype NODE                   print normal or ping
  nodeweight NODE                 print the weight from hb_setweight (or 100)
  nodesite NODE                   print the site from hb_setsite
  listhblinks NODE [-v]           list the links of a node; -v adds their state
  hblinkstatus NODE LINK          print up or dead
  clientstatus NODE CLIENT [MS]   is ipfail, dopd or pingd online or offline
  rscstatus                       print local, foreign, all, none or transition
  hbparameter -p NAME             print the value of a directive of ha.cf

  -m             print sentences instead of single words
  --run-dir DIR  run directory of the daemon (PAIRBEAT_RUN_DIR)

Exit codes: 0 yes, 1 no (dead, unset, or the daemon is not running), 11 wrong
sub-command or parameter, 12 timeout, 13 other error.\n`;

/** A cluster node or a ping node. */
export type ListedNode = Pick<NodeReport, 'name' | 'status' | 'self' | 'links' | 'weight' | 'site'> & {
  readonly type: 'normal' | 'ping';
};

/** Returns the cluster nodes, and then the ping nodes. A ping node has one link, which is named after it. */
export function listedNodes({ nodes, pingNodes = [] }: StatusReport): ListedNode[] {
  const links = (name: string, up: boolean): NodeReport['links'] => [{ link: name, device: name, up }];
  return [
    ...nodes.map((node) => ({ ...node, type: 'normal' as const })),
    ...pingNodes.map(({ name, status }) => ({
      name,
      status,
      self: false,
      type: 'ping' as const,
      links: links(name, status === 'ping'),
    })),
  ];
}

/** The subcommands in the order of the usage text, for shell completion. */
export const clSubcommandNames: readonly string[] = [
  ...['hbstatus', 'listnodes', 'nodestatus', 'nodetype', 'nodeweight', 'nodesite', 'listhblinks', 'hblinkstatus'],
  ...['clientstatus', 'rscstatus', 'hbparameter'],
];

export function nodeNamed(status: StatusReport, name: string): ListedNode | undefined {
  const nodes = listedNodes(status);
  return nodes.find((node) => node.name === name) ?? nodes.find((node) => node.name === name.toLowerCase());
}

export interface NamedLink {
  /** Heartbeat's name for the link, which is its device. */
  readonly name: string;
  /** Pairbeat's IDs of the links that use this device. */
  readonly ids: readonly string[];
  readonly state: 'up' | 'dead';
}

/** Returns one link per device, as Heartbeat does. It is up while any of Pairbeat's links on that device is. */
export function links(status: StatusReport, node: ListedNode): readonly NamedLink[] {
  const known = node.links.length > 0 ? node.links : ownLinks(status, node);
  const devices = [...new Set(known.map(({ device }) => device))];
  return devices.map((device) => {
    const paths = known.filter((link) => link.device === device);
    return { name: device, ids: paths.map(({ link }) => link), state: paths.some(({ up }) => up) ? 'up' : 'dead' };
  });
}

/** The status lists no links for this node itself, so the peer's are used: both nodes are wired alike. */
function ownLinks(status: StatusReport, node: ListedNode): NodeReport['links'] {
  return node.self ? (status.nodes.find((other) => !other.self)?.links ?? []) : [];
}

/** Formats a node and its links for `-v`. `human` is the option `-m`. */
export function nodeBlock(status: StatusReport, node: ListedNode, human: boolean): string {
  const lines = links(status, node).map(({ name, state }) => `\t${name}\t${state}\n`);
  const heading = human ? '\tthis node has the following heartbeat links:\n' : '';
  return `\n${node.name}\t${plainText(node.status)}\t(nodetype: ${node.type})\n${heading}${lines.join('')}`;
}
