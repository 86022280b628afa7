/**
 * The lists of subcommands, in 80 columns. `pairbeat --help` has those of daily life, in 24 lines. `pairbeat help --all`
 * has examples, and then all subcommands by task.
 */
import type { Command } from 'commander';
import { nearestWord } from '../../core/config/syntax/nearest.ts';

const tasks = {
  'Set up': [
    { name: 'init', summary: 'make two hosts a pair, and test a switchover' },
    { name: 'add', summary: 'add a service, address, PostgreSQL, files, fencing and more' },
    { name: 'remove', summary: 'remove what was added, or dissolve the pair' },
    { name: 'demo', summary: 'run a pair on this machine and watch it fail over' },
    { name: 'witness', summary: 'add, show or remove the witness' },
    { name: 'keygen', summary: 'generate an authkeys file with a random key' },
    { name: 'import', summary: 'convert haresources, Pacemaker or keepalived files' },
    { name: 'export', summary: 'convert this pair for Pacemaker' },
    { name: 'unit', summary: 'print or install a systemd unit' },
    { name: 'completion', summary: 'print a completion script for a shell' },
  ],
  Operate: [
    { name: 'status', summary: 'show the nodes, resources and protection' },
    { name: 'move', summary: 'move resources to the other node' },
    { name: 'standby', summary: 'move all resources off a node, and keep them off' },
    { name: 'online', summary: 'end the standby of a node' },
    { name: 'maintenance', summary: 'stop managing the resources while you work on them' },
    { name: 'patch', summary: 'update and reboot both hosts, one after the other' },
    { name: 'upgrade', summary: 'finish an upgrade of Pairbeat on both hosts' },
    { name: 'replace', summary: 'make a new or cloned host the peer' },
    { name: 'backup', summary: 'save the configuration and all settings in one file' },
    { name: 'restore', summary: 'make two new hosts the pair of a backup' },
    { name: 'resume', summary: 'continue or undo an interrupted command' },
    { name: 'cleanup', summary: 'clear failed starts and stops' },
    { name: 'unmanage', summary: 'stop managing one group or resource' },
    { name: 'manage', summary: 'manage a group or resource again' },
    { name: 'shares', summary: 'show or move the shares of a CLUSTERIP address' },
    { name: 'confirm-off', summary: 'confirm that the peer is powered off' },
    { name: 'postgresql', summary: 'promote a copy of a database that may be stale' },
    { name: 'volume', summary: 'show, grow or repair a replicated folder' },
    { name: 'acknowledge-split', summary: 'clear the record of a split brain' },
  ],
  'Change the configuration': [
    { name: 'check', summary: 'check the files, and summarize their effect' },
    { name: 'reload', summary: 'apply the changed files' },
    { name: 'push-config', summary: "compare the files with the peer's, and copy them" },
    { name: 'files', summary: 'show the copied files, choose in a conflict, or revert' },
    { name: 'add-address', summary: 'add an address to a running group' },
    { name: 'remove-address', summary: 'remove an address from a running group' },
    { name: 'guard-units', summary: 'let only the cluster start its systemd units' },
    { name: 'allow', summary: 'let a unit start on older data, or without protection' },
    { name: 'health-failover', summary: 'let a sick host give way to a healthy one' },
    { name: 'request', summary: 'monitor a unit with a request, as a client would' },
    { name: 'rotate-key', summary: 'replace the key of a running pair' },
    { name: 'reload-keys', summary: 'reload authkeys' },
  ],
  Test: [
    { name: 'readiness', summary: 'check now whether each node could serve' },
    { name: 'rehearse', summary: 'try the services in a sandbox on the passive host' },
    { name: 'drill', summary: 'move the resources and back, and measure the outage' },
    { name: 'prove', summary: 'test the configuration against simulated failures' },
    { name: 'simulate', summary: 'show what the scheduler would do with a CIB' },
    { name: 'link-test', summary: 'measure loss and delay on every link' },
    { name: 'fence-status', summary: 'check each fence device, without fencing' },
    { name: 'watchdog-test', summary: 'let the watchdog reset this idle node, and time it' },
    { name: 'ra', summary: 'list, describe, test or create resource agents' },
  ],
  Monitor: [
    { name: 'serve', summary: 'serve the web page, metrics and health checks' },
    { name: 'web-user', summary: 'add, remove or list the accounts of the web page' },
    { name: 'check-health', summary: 'run as a Nagios, Icinga or Centreon plugin' },
    { name: 'gmetric', summary: 'send the metrics to Ganglia' },
  ],
  Investigate: [
    { name: 'timeline', summary: 'show the last failovers and events' },
    { name: 'explain', summary: 'explain a message code or a log line' },
    { name: 'quorum', summary: 'show whether this node has quorum, and why' },
    { name: 'attributes', summary: 'show the transient attributes of both nodes' },
    { name: 'observe', summary: 'watch the packets of a running pair' },
    { name: 'replay', summary: 'repeat the decisions in a journal, and compare them' },
    { name: 'report', summary: 'archive the configuration, status and logs' },
  ],
} as const;

export type SubcommandName = (typeof tasks)[keyof typeof tasks][number]['name'];

export const subcommandNames: readonly SubcommandName[] = Object.values(tasks)
  .flat()
  .map(({ name }) => name);

const daily: readonly SubcommandName[] = [
  'init',
  'add',
  'remove',
  'witness',
  'status',
  'move',
  'standby',
  'online',
  'maintenance',
  'patch',
  'cleanup',
  'volume',
  'files',
  'readiness',
  'rehearse',
  'drill',
  'timeline',
  'explain',
  'report',
];

const head = `Usage: pairbeat COMMAND [options]

Examples:
    pairbeat init node2 --address 192.0.2.10 --service nginx
                               # set up this host and node2 as a pair
    pairbeat status            # show what runs where, and the protection
    pairbeat move node2        # move all resources to node2
    pairbeat standby           # keep all resources off this node
    pairbeat online            # end the standby
    pairbeat maintenance on    # work on the services by hand
    pairbeat drill             # test a failover, and measure the outage
`;

const tail = `Options:
  -V, --version      print the version
  -h, --help         print this help, or after COMMAND [ACTION] the help of that

Other programs: heartbeat (the daemon), crm (the shell of crm mode), and
Heartbeat's hb_standby, hb_takeover and cl_status.
See "pairbeat help topics", "man pairbeat" and docs/reference/exit-codes.md.
`;

/** Adds `--version` and `--help`. */
export function addOverview(program: Command, version: string): void {
  program.version(version, '-V, --version');
  program.helpInformation = overviewText;
}

function overviewText(): string {
  const commands = Object.values(tasks)
    .flat()
    .filter(({ name }) => daily.includes(name));
  return `Usage: pairbeat COMMAND [options], or pairbeat --version

${listOf(commands, 12)}
"pairbeat help --all" lists all commands; "pairbeat help COMMAND" explains one.
"pairbeat help topics" lists the manual; "pairbeat help WORD..." searches it.
`;
}

export function allCommandsText(): string {
  const sections = Object.entries(tasks).map(([task, commands]) => `${task}:\n${listOf(commands, 18)}`);
  return [head, ...sections, tail].join('\n');
}

const listOf = (commands: readonly { readonly name: string; readonly summary: string }[], width: number): string =>
  commands.map(({ name, summary }) => `  ${name.padEnd(width)} ${summary}\n`).join('');

export function unknownCommand(word: string): string {
  const nearest = nearestWord(word, subcommandNames);
  return `Unknown command '${word}'${nearest === undefined ? '.' : ` (Did you mean ${nearest}?)`}`;
}
