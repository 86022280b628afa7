/**
 * Lists a command line for every program, subcommand and command of the crm shell, for the search for planted secrets.
 * The names come from the product's own tables. A new command of the shell runs with arguments that are derived from its
 * usage. Any other new command fails `commandLines` until it has a row here.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { edits } from '../../../src/cli/crm/configure/edits.ts';
import { levels, root } from '../../../src/cli/crm/levels.ts';
import { clSubcommandNames } from '../../../src/cli/heartbeat/cl-status-text.ts';
import { subcommandNames } from '../../../src/cli/pairbeat/overview.ts';
import { projectRoot } from '../../support/project-root.ts';

/** The arguments of each run, separated by ` | `. `--help` stands for a command that would end the test or its machine. */
const argumentsOf: Readonly<Record<string, string>> = {
  'pairbeat status': ' | --json',
  'pairbeat attributes': ' | --json',
  'pairbeat check': ' | --json | --peer',
  'pairbeat check-health': '',
  // The test reads the routes of a running server, and unpacks a report.
  'pairbeat serve': '--help',
  'pairbeat report': '--help',
  'pairbeat web-user': 'list',
  'pairbeat gmetric': '--program /bin/echo',
  'pairbeat explain': 'start-failed',
  'pairbeat timeline': ' | --json',
  'pairbeat replay': '',
  'pairbeat cleanup': 'absent',
  'pairbeat move': 'absent',
  'pairbeat standby': 'absent',
  'pairbeat online': '',
  'pairbeat maintenance': 'status | status --json',
  'pairbeat add': 'postgresql --address 192.168.1.190 --dry-run',
  'pairbeat postgresql': 'promote --dry-run',
  'pairbeat remove': 'absent --dry-run',
  'pairbeat replace': '--help',
  'pairbeat backup': '--help',
  'pairbeat restore': '--help',
  'pairbeat resume': '',
  'pairbeat files': '',
  'pairbeat volume': '--json',
  'pairbeat init': '--help',
  'pairbeat patch': '--dry-run -- true',
  'pairbeat drill': '--dry-run',
  'pairbeat quorum': '',
  'pairbeat fence-status': '--json',
  'pairbeat confirm-off': 'node2',
  'pairbeat witness': 'status',
  'pairbeat readiness': '--help',
  'pairbeat rehearse': '--help',
  'pairbeat upgrade': '--help',
  'pairbeat guard-units': '--help',
  'pairbeat health-failover': '--help',
  'pairbeat allow': 'old-data absent',
  'pairbeat request': 'show',
  'pairbeat watchdog-test': '--help',
  'pairbeat unmanage': 'absent',
  'pairbeat manage': 'absent',
  'pairbeat acknowledge-split': '',
  'pairbeat keygen': '',
  'pairbeat reload': '--dry-run',
  'pairbeat push-config': '--dry-run',
  'pairbeat add-address': '192.168.1.209/24/eth0 --group OCF::Talker::one --dry-run',
  'pairbeat remove-address': '192.0.2.9 --dry-run',
  'pairbeat shares': '',
  'pairbeat reload-keys': '',
  'pairbeat rotate-key': '--dry-run',
  'pairbeat prove': '--seeds 1 --json',
  'pairbeat simulate': '--steps --json',
  'pairbeat import': 'haresources --output /run/imported.xml --json',
  'pairbeat export': 'pacemaker --output /run/exported',
  'pairbeat ra': 'list',
  'pairbeat observe': '--seconds 1',
  'pairbeat link-test': '--seconds 1',
  'pairbeat unit': '',
  'pairbeat demo': '--help',
  'pairbeat completion': '--names groups | --names resources',
  heartbeat: '-s | -t | -v',
  hb_standby: 'foreign',
  hb_takeover: 'local',
  hb_addnode: 'node3',
  hb_delnode: 'node3',
  hb_setweight: 'node1 100',
  hb_setsite: 'node1 north',
  ResourceManager: 'listkeys node1 | status OCF::Talker::one | verifyallidle',
  req_resource: 'absent',
  mach_down: 'node2',
  'drbd-peer-outdater': '-r absent -p node2',
  cl_respawn: '--help',
  ha_logger: 'hello',
  crm_simulate: '-L -A -s -S -O /run/simulated.xml -G /run/graph.xml',
  attrd_updater: '-Q -A -n api_token',
  cibadmin: '-Q',
  crm_attribute: '-N node1 -n ipmi_pwd -G',
  crm_diff: '-O <cib/> -N <cib/>',
  crm_error: '1',
  crm_failcount: '-r db -G',
  crm_master: '-r db -G',
  crm_mon: '-1 -r -f -o -A -L | -A --output-as=html | --output-as=xml',
  crm_node: '-l',
  crm_resource:
    '--list | -r db --force-start -V | -r db --why | -r spare -A | -r db -q | -r db -g password | -r db -N node1 --digests',
  crm_shadow: '--which',
  crm_standby: '-G',
  crm_verify: '-L -V',
  crmadmin: '-N',
  crm_rule: '-c -r off-r',
  crm_ticket: '-l',
  iso8601: '-n',
  'pacemaker-fenced': 'metadata',
  pacemakerd: '--features',
  stonith_admin: '-L | -Q strip | -H *',
  'cl_status hbparameter': '-p env',
  'cl_status hblinkstatus': 'node1 eth0',
  'crm status': 'full | full --json',
  'crm cib diff': 'other',
  'crm configure show': ' | xml',
  'crm history versions': '0.2.0',
  'crm configure get_property': 'repl_secret',
  'crm explain': 'db | spare',
  'crm cluster diff': '/etc/ha.d/ha.cf | /etc/ha.d/authkeys | /var/lib/heartbeat/crm/cib.xml',
  'crm cluster crash_test': '--help',
  'crm configure save': '-',
  'crm link observe': '--seconds 1',
  'crm link test': '--seconds 1',
  'crm node attribute': 'node1 show ipmi_pwd | node1 delete ipmi_pwd',
  'crm node status-attr': 'node1 show api_token',
  'crm resource param': 'db show password | db set password other',
  'crm resource secret': 'db show password | db check password | db delete password',
};

/** With these, root asks for XML, for keys to pass to another command, or for one value by its name. They are run as an operator instead. */
const clearTextForRoot =
  /^(?:cibadmin|crm_attribute|attrd_updater|crm_mon.*xml|ResourceManager listkeys|crm_resource -r db (?:-q|-g|.*--digests)|crm configure (?:save|get_property|show xml)|crm \S+ \S+ \S+ show \S+$)/;

/** In haresources mode, these print nothing of the configuration, or only start a command that is run anyway. */
const needsCib = /^(?:crm_(?!mon)|crm (?:configure (?!show)|cluster (?!diff)|link|cib|ra|script|options|maintenance))/;

const samples: Readonly<Record<string, string>> = { RESOURCE: 'db', ID: 'db', NODE: 'node1', FILE: '/run/file' };

/** Returns the required arguments of the first form in a usage line. */
function sampleArguments(usage: string): string {
  const [required = ''] = usage.replace(/\[(?:[^[\]]|\[[^\]]*\])*\]|\.{3}/g, '').split(' | ');
  return required
    .replace('set|delete|show', 'show')
    .replace(/\|\S+/g, '')
    .replace(/"?[A-Z]{2,}"?/g, (word) => samples[word] ?? 'true');
}

export interface CommandLine {
  readonly words: readonly string[];
  readonly user: 'root' | 'operator';
}

/** A slice has every command with a row, but only a quarter of those whose arguments are derived. */
export function commandLines(mode: 'haresources' | 'crm', isSlice: boolean): readonly CommandLine[] {
  const { bin } = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8'));
  const programs = Object.keys(bin).filter((name) => !['pairbeat', 'crm', 'cl_status'].includes(name));
  const commands = new Map<string, string | undefined>();
  for (const name of [...programs, ...subcommandNames.map((word) => `pairbeat ${word}`)]) commands.set(name, undefined);
  for (const name of clSubcommandNames) commands.set(`cl_status ${name}`, /^node|links$/.test(name) ? 'node1' : '');
  for (const level of [root, ...levels, { name: 'configure', commands: edits }])
    for (const { keyword, usage } of level.commands)
      commands.set(`crm ${level === root ? '' : `${level.name} `}${keyword}`, sampleArguments(usage));
  const unknown = Object.keys(argumentsOf).find((name) => !commands.has(name));
  if (unknown !== undefined) throw new Error(`There is no command "${unknown}".`);
  return [...commands]
    .flatMap(([name, derived], at) => {
      const runs = argumentsOf[name] ?? derived;
      if (runs === undefined) throw new Error(`"${name}" needs a row in every-command.ts.`);
      if (isSlice && argumentsOf[name] === undefined && at % 4 !== (mode === 'crm' ? 0 : 2)) return [];
      return runs.split(' | ').map((args) => `${name} ${args}`.trim());
    })
    .filter((line) => mode === 'crm' || !needsCib.test(line))
    .map((line) => ({
      // A dry run prints the change that it would make, and leaves the pair as it is for the next command.
      words: line.replace(/^crm /, 'crm --dry-run ').split(/ +/),
      user: clearTextForRoot.test(line) ? 'operator' : 'root',
    }));
}
