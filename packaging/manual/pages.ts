/**
 * The list of man pages, for the programs and for the files in /etc/ha.d. Their main text comes from docs/reference,
 * which tests compare with the programs. This file holds only what a man page adds: names, synopsis, files, examples
 * and related pages.
 */

import { commonOptions } from '../../src/cli/common/pacemaker/command.ts';
import { crmCommands } from '../../src/cli/pacemaker/all-crm-commands.ts';

export interface ManualPage {
  readonly names: readonly string[];
  readonly section: 1 | 5 | 8;
  readonly summary: string;
  /** Each line begins with the command's name. */
  readonly synopsis: readonly string[];
  /** A paragraph before the text from the reference. */
  readonly introduction?: string;
  readonly reference: { readonly page: string; readonly heading?: string };
  /** The heading for the reference's tables. Default: OPTIONS. */
  readonly tables?: string;
  /** A paragraph after the text from the reference. */
  readonly closingNote?: string;
  /** A heading in exit-codes.md, or else the text itself. */
  readonly exitStatus?: string;
  readonly files?: readonly (readonly [path: string, meaning: string])[];
  readonly examples: readonly (readonly [meaning: string, lines: string])[];
  readonly seeAlso: readonly string[];
}

const commands = (heading: string) => ({ page: 'commands.md', heading });
const doneOrNot = '0 on success, otherwise 1, with the reason on standard error.';
const configuration = [
  ['/etc/ha.d/ha.cf', 'nodes, timers and links'],
  ['/etc/ha.d/haresources', 'the resources and their preferred nodes'],
  ['/etc/ha.d/authkeys', 'the shared keys that authenticate packets'],
  ['/etc/ha.d/pairbeat.conf', 'settings that Heartbeat does not have; optional'],
] as const;

/** These pages are generated from the commands' option tables, like their reference page. */
const pagesOfCrmMode = Object.entries(crmCommands).map(
  ([name, { summary, synopsis, examples }]): ManualPage => ({
    names: [name],
    // Section 1 avoids a clash with Pacemaker's pages in section 8.
    section: 1,
    summary: summary.replace(/\.[\s\S]*$/, '').replace(/^\w/, (letter) => letter.toLowerCase()),
    synopsis: [`${name} ${synopsis}`],
    reference: { page: 'crm-commands.md', heading: name },
    closingNote: `Also: ${commonOptions.map(({ long, value }) => `\`--${long}${value === undefined ? '' : `=${value}`}\``).join(', ')}.`,
    exitStatus:
      'As in Pacemaker: 0 success, 64 wrong usage, 102 the cluster is not running, 105 no such object. `crm_error -X -l` lists all codes.',
    examples,
    seeAlso: ['crm(1)', 'crm_simulate(1)', 'pairbeat(8)'].filter((page) => !page.startsWith(`${name}(`)),
  }),
);

export const manualPages: readonly ManualPage[] = [
  ...pagesOfCrmMode,
  {
    names: ['heartbeat'],
    section: 8,
    summary: 'high-availability daemon for a pair of nodes',
    synopsis: [
      'heartbeat [-dfl] [--ha-dir DIR] [--state-dir DIR] [--run-dir DIR]',
      'heartbeat -k | -r | -R | -s | -t | -v | -V | -D [-W]',
    ],
    introduction:
      'Two nodes send each other signed keepalives. When one stops sending, its peer takes over the addresses and services listed in `haresources`, after fencing it if `ha.cf` names a fence device.',
    reference: commands('heartbeat'),
    exitStatus: 'heartbeat (LSB)',
    files: [
      ...configuration,
      ['/etc/default/heartbeat', 'environment variables for heartbeat.service; optional'],
      ['/var/lib/heartbeat', 'the identity of the node, and the journal of its decisions'],
      ['/run/heartbeat', 'the control sockets that the other commands use'],
    ],
    examples: [
      ['Check the files, then start:', 'heartbeat -t && systemctl start heartbeat'],
      ['Apply a changed ha.cf or haresources; unchanged resources keep running:', 'heartbeat -r'],
      ['Restart the daemon after an upgrade; the resources keep running:', 'heartbeat -R'],
    ],
    seeAlso: ['pairbeat(8)', 'cl_status(1)', 'hb_standby(8)', 'ha.cf(5)', 'haresources(5)', 'authkeys(5)'],
  },
  {
    names: ['pairbeat'],
    section: 8,
    summary: 'watch, check and operate a pair of nodes',
    synopsis: ['pairbeat SUBCOMMAND [options]', 'pairbeat help SUBCOMMAND [ACTION] | --all | topics | TOPIC | WORD...'],
    reference: commands('pairbeat'),
    exitStatus: "pairbeat (Pacemaker's crm_exit_t)",
    files: configuration,
    examples: [
      ['Show whether the pair would survive a failure:', 'pairbeat status'],
      ['Move all resources to node2:', 'pairbeat move node2'],
      ['Take this node out of service, and use it again:', 'pairbeat standby\npairbeat online'],
      ["Check the configuration, and compare it with the peer's:", 'pairbeat check\npairbeat check --peer'],
      ['Show the incidents since last night:', 'pairbeat timeline --since 22:00'],
    ],
    seeAlso: ['heartbeat(8)', 'hb_standby(8)', 'cl_status(1)', 'pairbeat.conf(5)'],
  },
  {
    names: ['cl_status'],
    section: 1,
    summary: 'query the state of the pair from scripts',
    synopsis: ['cl_status SUBCOMMAND [-m | -v | -p | -n] [NODE] [LINK | CLIENT | PARAMETER]'],
    reference: commands('cl_status'),
    exitStatus: 'cl_status, hb_standby, hb_takeover (as Heartbeat 3.0.6)',
    examples: [
      ['Check whether the peer is alive:', 'cl_status nodestatus node2'],
      ['Print which groups this node holds (all, local, foreign or none):', 'cl_status rscstatus'],
      ['Print the effective deadtime:', 'cl_status hbparameter -p deadtime'],
    ],
    seeAlso: ['pairbeat(8)', 'heartbeat(8)'],
  },
  {
    names: ['hb_standby', 'hb_takeover'],
    section: 8,
    summary: 'hand resource groups to the peer, or fetch them',
    synopsis: ['hb_standby [all|foreign|local|failback] [--wait]', 'hb_takeover [all|foreign|local|failback] [--wait]'],
    reference: commands('hb_standby, hb_takeover'),
    exitStatus: '0 when the daemon has accepted the request, or with `--wait` when the move is complete; otherwise 1.',
    examples: [
      ['Before maintenance, hand everything to the peer and wait:', 'hb_standby --wait'],
      ['Afterwards, fetch the groups that prefer this node:', 'hb_takeover local --wait'],
    ],
    seeAlso: ['heartbeat(8)', 'haresources(5)', 'ResourceManager(8)'],
  },
  {
    names: ['hb_setweight', 'hb_setsite', 'hb_addnode', 'hb_delnode'],
    section: 8,
    summary: 'change the stored facts about a node',
    synopsis: ['hb_setweight NODE WEIGHT', 'hb_setsite NODE SITE', 'hb_addnode NODE ...', 'hb_delnode NODE ...'],
    reference: commands('hb_setweight, hb_setsite, hb_addnode, hb_delnode'),
    exitStatus: doneOrNot,
    examples: [['Set the site of node2:', 'hb_setsite node2 cellar']],
    seeAlso: ['cl_status(1)', 'heartbeat(8)'],
  },
  {
    names: ['ResourceManager', 'req_resource', 'mach_down'],
    section: 8,
    summary: 'query and move single groups, like the scripts of Heartbeat',
    synopsis: ['ResourceManager ACTION [NODE | GROUP | RESOURCE]', 'req_resource RESOURCE', 'mach_down NODE'],
    reference: commands('ResourceManager, req_resource, mach_down'),
    tables: 'CALLS',
    exitStatus: `${doneOrNot} \`ResourceManager status\` exits with 0 if the resource runs here, and with 3 if not.`,
    files: [['/usr/share/heartbeat', 'the directory in which old scripts expect these commands']],
    examples: [['Hand one group to the peer:', 'ResourceManager givegroup 192.168.1.100/24/eth0']],
    seeAlso: ['hb_standby(8)', 'pairbeat(8)', 'haresources(5)'],
  },
  {
    names: ['cl_respawn', 'ha_logger'],
    section: 1,
    summary: 'keep a program running, or write a line to the log',
    synopsis: [
      'cl_respawn [-m CODE] [-i MS] [-w MS] [-p FILE] PROGRAM [ARGUMENT ...]',
      'ha_logger [-t TAG] [-D ha-log|ha-debug] MESSAGE ...',
    ],
    reference: commands('cl_respawn, ha_logger'),
    exitStatus:
      '0 on success; 1 if the program could not be started, or the line was not written. Wrong usage gives 2 for `cl_respawn`, and 1 for `ha_logger`.',
    examples: [
      ['Restart a program until it exits with 100:', 'cl_respawn -p /run/feed.pid /usr/local/bin/feed --verbose'],
      ['Log a message from a script in resource.d:', 'ha_logger -t backup "the disk is full"'],
    ],
    seeAlso: ['ha.cf(5)'],
  },
  {
    names: ['crm'],
    // Section 1 avoids a clash with crmsh's page in section 8.
    section: 1,
    summary: 'configure and operate crm mode, with the syntax of crmsh',
    synopsis: ['crm [-c FILE] [-f SCRIPT] [-F] [-w] [-n] [--json] [LEVEL] [COMMAND ...]'],
    reference: commands('crm'),
    exitStatus:
      '0 on success, 1 if a line was wrong or a commit was refused, 64 for wrong usage, 105 if an object does not exist, 124 if the cluster did not settle in time.',
    examples: [
      ['Add an IP address, and commit it:', 'crm configure primitive vip IPaddr2 params ip=192.0.2.10'],
      ['Show the configuration in a file:', 'crm -c cib.xml configure show'],
      ['Explain why a resource runs where it does:', 'crm explain vip'],
      ['Move a resource to the other node, without leaving a constraint:', 'crm move vip'],
    ],
    seeAlso: ['crm_simulate(1)', 'pairbeat(8)'],
  },
  {
    names: ['crm_simulate'],
    section: 1,
    summary: 'show what the scheduler would do with a CIB',
    synopsis: ['crm_simulate -x FILE|-p [-R|-S|-X] [options]'],
    reference: commands('crm_simulate'),
    exitStatus: 'As in Pacemaker; see above.',
    examples: [['Show what would happen if node2 failed:', 'crm_simulate -x cib.xml -S -f node2']],
    seeAlso: ['pairbeat(8)'],
  },
  {
    names: ['drbd-peer-outdater'],
    section: 8,
    summary: 'fence-peer handler of DRBD for a pair of nodes',
    synopsis: ['drbd-peer-outdater -r RESOURCE -p PEER [-t SECONDS] [--wait-for-fencing]'],
    reference: { page: '../migrate/drbd.md', heading: 'dopd' },
    exitStatus: 'These are the codes of DRBD, which `drbd-peer-outdater --help` lists.',
    examples: [
      [
        'In the resource section of drbd.conf:',
        'handlers {\n  fence-peer "/usr/lib/heartbeat/drbd-peer-outdater -t 300";\n}',
      ],
    ],
    seeAlso: ['ha.cf(5)', 'heartbeat(8)'],
  },
  {
    names: ['ha.cf'],
    section: 5,
    summary: 'nodes, timers and links of the pair',
    synopsis: ['/etc/ha.d/ha.cf'],
    reference: { page: 'ha.cf.md' },
    examples: [
      [
        'Two nodes with two links:',
        'logfile /var/log/ha-log\nkeepalive 100ms\ndeadtime 2\nwarntime 500ms\ninitdead 30\nbcast eth0\nbcast eth1\nauto_failback on\nnode node1 node2',
      ],
    ],
    seeAlso: ['heartbeat(8)', 'pairbeat.conf(5)', 'haresources(5)', 'authkeys(5)'],
  },
  {
    names: ['pairbeat.conf'],
    section: 5,
    summary: 'settings of Pairbeat that Heartbeat does not have',
    synopsis: ['/etc/ha.d/pairbeat.conf'],
    reference: { page: 'pairbeat.conf.md' },
    examples: [['Monitor nginx every two seconds:', 'monitor_interval_of nginx 2']],
    seeAlso: ['ha.cf(5)', 'heartbeat(8)'],
  },
  {
    names: ['haresources'],
    section: 5,
    summary: 'the resources of the pair and their preferred nodes',
    synopsis: ['/etc/ha.d/haresources'],
    reference: { page: 'haresources.md' },
    tables: 'RESOURCES',
    examples: [['An address and a web server that prefer node1:', 'node1 192.168.1.100/24/eth0 systemd::nginx']],
    seeAlso: ['ha.cf(5)', 'hb_standby(8)', 'pairbeat(8)'],
  },
  {
    names: ['authkeys'],
    section: 5,
    summary: 'the shared keys that authenticate packets',
    synopsis: ['/etc/ha.d/authkeys'],
    reference: { page: 'authkeys.md' },
    tables: 'METHODS',
    examples: [
      [
        'Generate the file, then copy it to the peer with its mode:',
        'pairbeat keygen --write\nscp -p /etc/ha.d/authkeys node2:/etc/ha.d/',
      ],
    ],
    seeAlso: ['ha.cf(5)', 'pairbeat(8)'],
  },
];
