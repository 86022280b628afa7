/**
 * The man pages of the programs and of the files in /etc/ha.d. What they describe stands in docs/reference, which tests hold against
 * the programs; here is only what a man page has besides: names, synopsis, examples, and where the rest is found.
 */

import { commonOptions } from '../../src/cli/common/pacemaker/command.ts';
import { crmCommands } from '../../src/cli/pacemaker/all-crm-commands.ts';

export interface ManualPage {
  readonly names: readonly string[];
  readonly section: 1 | 5 | 8;
  readonly summary: string;
  /** Each begins with the name that is typed. */
  readonly synopsis: readonly string[];
  /** Before what the reference says. */
  readonly introduction?: string;
  readonly reference: { readonly page: string; readonly heading?: string };
  /** The heading of the part that the tables of the reference make. */
  readonly tables?: string;
  /** Behind them. */
  readonly closingNote?: string;
  /** A heading of exit-codes.md, or the words. */
  readonly exitStatus?: string;
  readonly files?: readonly (readonly [path: string, meaning: string])[];
  readonly examples: readonly (readonly [meaning: string, lines: string])[];
  readonly seeAlso: readonly string[];
}

const commands = (heading: string) => ({ page: 'commands.md', heading });
const doneOrNot = '0 when it is done, else 1, with the reason on standard error.';
const configuration = [
  ['/etc/ha.d/ha.cf', 'nodes, times and links'],
  ['/etc/ha.d/haresources', 'what runs, and where it is at home'],
  ['/etc/ha.d/authkeys', 'the keys of the pair'],
  ['/etc/ha.d/pairbeat.conf', 'what Heartbeat does not know; may be missing'],
] as const;

/** Made from the tables of the commands, like their reference. */
const pagesOfCrmMode = Object.entries(crmCommands).map(
  ([name, { summary, synopsis, examples }]): ManualPage => ({
    names: [name],
    // Pacemaker has its pages in section 8.
    section: 1,
    summary: summary.replace(/\.[\s\S]*$/, '').replace(/^\w/, (letter) => letter.toLowerCase()),
    synopsis: [`${name} ${synopsis}`],
    reference: { page: 'crm-commands.md', heading: name },
    closingNote: `Also: ${commonOptions.map(({ long, value }) => `\`--${long}${value === undefined ? '' : `=${value}`}\``).join(', ')}.`,
    exitStatus:
      'As Pacemaker: 0; 64 wrong use; 102 no cluster runs here; 105 no such object; crm_error(1) has them all.',
    examples,
    seeAlso: ['crm(1)', 'crm_simulate(1)', 'pairbeat(8)'].filter((page) => !page.startsWith(`${name}(`)),
  }),
);

export const manualPages: readonly ManualPage[] = [
  ...pagesOfCrmMode,
  {
    names: ['heartbeat'],
    section: 8,
    summary: 'the daemon of a pair of nodes: keepalives, failover',
    synopsis: [
      'heartbeat [-dfl] [--ha-dir DIR] [--state-dir DIR] [--run-dir DIR]',
      'heartbeat -k | -r | -R | -s | -t | -v | -V | -D [-W]',
    ],
    introduction:
      'Two nodes send each other signed keepalives. When one falls silent, the other takes over the addresses and services that `haresources` names, after fencing it if `ha.cf` names a device.',
    reference: commands('heartbeat'),
    exitStatus: 'heartbeat (LSB)',
    files: [
      ...configuration,
      ['/etc/default/heartbeat', 'variables for heartbeat.service; may be missing'],
      ['/var/lib/heartbeat', 'identity of the node, and the journal of its decisions'],
      ['/run/heartbeat', 'the sockets for the other commands'],
    ],
    examples: [
      ['Check the files, then start:', 'heartbeat -t && systemctl start heartbeat'],
      ['Take up a changed ha.cf or haresources without stopping what stays:', 'heartbeat -r'],
      ['Replace the running daemon after an upgrade; services and addresses go on:', 'heartbeat -R'],
    ],
    seeAlso: ['pairbeat(8)', 'cl_status(1)', 'hb_standby(8)', 'ha.cf(5)', 'haresources(5)', 'authkeys(5)'],
  },
  {
    names: ['pairbeat'],
    section: 8,
    summary: 'watch, check and operate a pair of nodes',
    synopsis: ['pairbeat SUBCOMMAND [options]', 'pairbeat help SUBCOMMAND'],
    reference: commands('pairbeat'),
    exitStatus: "pairbeat (Pacemaker's crm_exit_t)",
    files: configuration,
    examples: [
      ['Would the pair survive a failure?', 'pairbeat status'],
      ['Is the configuration right, and the same on both nodes?', 'pairbeat check\npairbeat check --peer'],
      ['What happened last night, on both nodes:', 'pairbeat timeline --since 22:00'],
    ],
    seeAlso: ['heartbeat(8)', 'hb_standby(8)', 'cl_status(1)', 'pairbeat.conf(5)'],
  },
  {
    names: ['cl_status'],
    section: 1,
    summary: 'answers about the pair, for scripts',
    synopsis: ['cl_status SUBCOMMAND [-m | -v | -p | -n] [NODE] [LINK | CLIENT | PARAMETER]'],
    reference: commands('cl_status'),
    exitStatus: 'cl_status, hb_standby, hb_takeover (as Heartbeat 3.0.6)',
    examples: [
      ['Does the other node live?', 'cl_status nodestatus node2'],
      ['What does this node hold: all, local, foreign or none?', 'cl_status rscstatus'],
      ['The deadtime in effect:', 'cl_status hbparameter -p deadtime'],
    ],
    seeAlso: ['pairbeat(8)', 'heartbeat(8)'],
  },
  {
    names: ['hb_standby', 'hb_takeover'],
    section: 8,
    summary: 'hand groups over to the other node, fetch them',
    synopsis: ['hb_standby [all|foreign|local|failback] [--wait]', 'hb_takeover [all|foreign|local|failback] [--wait]'],
    reference: commands('hb_standby, hb_takeover'),
    exitStatus: '0 when the daemon has accepted the request, with `--wait` when it is done; else 1.',
    examples: [
      ['Before work on this node, give everything away and wait for it:', 'hb_standby --wait'],
      ['Afterwards, fetch what is at home here:', 'hb_takeover local --wait'],
    ],
    seeAlso: ['heartbeat(8)', 'haresources(5)', 'ResourceManager(8)'],
  },
  {
    names: ['hb_setweight', 'hb_setsite', 'hb_addnode', 'hb_delnode'],
    section: 8,
    summary: 'what is remembered of a node',
    synopsis: ['hb_setweight NODE WEIGHT', 'hb_setsite NODE SITE', 'hb_addnode NODE ...', 'hb_delnode NODE ...'],
    reference: commands('hb_setweight, hb_setsite, hb_addnode, hb_delnode'),
    exitStatus: doneOrNot,
    examples: [['A word for the place where node2 stands:', 'hb_setsite node2 cellar']],
    seeAlso: ['cl_status(1)', 'heartbeat(8)'],
  },
  {
    names: ['ResourceManager', 'req_resource', 'mach_down'],
    section: 8,
    summary: 'single groups, as the scripts of Heartbeat had them',
    synopsis: ['ResourceManager ACTION [NODE | GROUP | RESOURCE]', 'req_resource RESOURCE', 'mach_down NODE'],
    reference: commands('ResourceManager, req_resource, mach_down'),
    tables: 'CALLS',
    exitStatus: `${doneOrNot} \`ResourceManager status\`: 0 when it runs here, 3 when not.`,
    files: [['/usr/share/heartbeat', 'where scripts call these commands']],
    examples: [['Give one group to the other node:', 'ResourceManager givegroup 192.168.1.100/24/eth0']],
    seeAlso: ['hb_standby(8)', 'pairbeat(8)', 'haresources(5)'],
  },
  {
    names: ['cl_respawn', 'ha_logger'],
    section: 1,
    summary: 'keep a program running; write a line into the log',
    synopsis: [
      'cl_respawn [-m CODE] [-i MS] [-w MS] [-p FILE] PROGRAM [ARGUMENT ...]',
      'ha_logger [-t TAG] [-D ha-log|ha-debug] MESSAGE ...',
    ],
    reference: commands('cl_respawn, ha_logger'),
    exitStatus: '0; 1 when the program could not be started, or the line was not written; 2 for wrong use.',
    examples: [
      ['Until it ends with 100:', 'cl_respawn -p /run/feed.pid /usr/local/bin/feed --verbose'],
      ['In a script of resource.d:', 'ha_logger -t backup "the disk is full"'],
    ],
    seeAlso: ['ha.cf(5)'],
  },
  {
    names: ['crm'],
    // crmsh has its page in section 8.
    section: 1,
    summary: 'the shell of crm mode, in the words of crmsh',
    synopsis: ['crm [-c FILE] [-f SCRIPT] [-F] [-w] [-n] [--json] [LEVEL] [COMMAND ...]'],
    reference: commands('crm'),
    exitStatus:
      '0; 1 when a line was wrong or a commit was refused; 64 for wrong use; 105 for what does not exist; 124 when the cluster has not settled in time.',
    examples: [
      ['An address, checked and written at once:', 'crm configure primitive vip IPaddr2 params ip=192.0.2.10'],
      ['What is configured:', 'crm -c cib.xml configure show'],
      ['Why a resource is where it is:', 'crm explain vip'],
      ['To the other node, with nothing left behind:', 'crm move vip'],
    ],
    seeAlso: ['crm_simulate(1)', 'pairbeat(8)'],
  },
  {
    names: ['crm_simulate'],
    section: 1,
    summary: 'what the policy would do about a CIB',
    synopsis: ['crm_simulate -x FILE|-p [-R|-S|-X] [options]'],
    reference: commands('crm_simulate'),
    exitStatus: 'Those of Pacemaker, see above.',
    examples: [['What would be done if node2 failed:', 'crm_simulate -x cib.xml -S -f node2']],
    seeAlso: ['pairbeat(8)'],
  },
  {
    names: ['drbd-peer-outdater'],
    section: 8,
    summary: 'fence-peer handler of DRBD for a pair of nodes',
    synopsis: ['drbd-peer-outdater -r RESOURCE -p PEER [-t SECONDS]'],
    reference: { page: '../configure/drbd.md', heading: 'dopd' },
    tables: 'EXIT STATUS',
    examples: [
      ['In the resource of drbd.conf:', 'handlers {\n  fence-peer "/usr/lib/heartbeat/drbd-peer-outdater -t 5";\n}'],
    ],
    seeAlso: ['ha.cf(5)', 'heartbeat(8)'],
  },
  {
    names: ['ha.cf'],
    section: 5,
    summary: 'nodes, times and links of the pair',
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
    summary: 'what Heartbeat does not know',
    synopsis: ['/etc/ha.d/pairbeat.conf'],
    reference: { page: 'pairbeat.conf.md' },
    examples: [['Ask nginx every two seconds whether it runs:', 'monitor_interval_of nginx 2']],
    seeAlso: ['ha.cf(5)', 'heartbeat(8)'],
  },
  {
    names: ['haresources'],
    section: 5,
    summary: 'what the pair runs, and where it is at home',
    synopsis: ['/etc/ha.d/haresources'],
    reference: { page: 'haresources.md' },
    tables: 'RESOURCES',
    examples: [['An address and a web server, at home on node1:', 'node1 192.168.1.100/24/eth0 systemd::nginx']],
    seeAlso: ['ha.cf(5)', 'hb_standby(8)', 'pairbeat(8)'],
  },
  {
    names: ['authkeys'],
    section: 5,
    summary: 'the keys of the pair',
    synopsis: ['/etc/ha.d/authkeys'],
    reference: { page: 'authkeys.md' },
    tables: 'METHODS',
    examples: [
      ['Make one, then copy it with its mode:', 'pairbeat keygen --write\nscp -p /etc/ha.d/authkeys node2:/etc/ha.d/'],
    ],
    seeAlso: ['ha.cf(5)', 'pairbeat(8)'],
  },
];
