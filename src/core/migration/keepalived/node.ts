/** Reads the whole keepalived configuration of one node: its groups, and the settings of `global_defs`. */
import { withoutSuffix } from './addresses.ts';
import { type Context, type MachineFacts, userOf } from './commands.ts';
import { type Group, instanceOf, syncGroupOf } from './instances.ts';
import { type KeepalivedFiles, readLines } from './lines.ts';
import type { Place, Report } from './report.ts';
import { isOn, millisecondsOf, onlyValue, type Statement, statementsOf, wordsInBlock } from './statements.ts';
import type { TrackerContext } from './trackers.ts';
import { reportUntranslated } from './untranslated.ts';

export interface KeepalivedNode {
  readonly name: string;
  readonly groups: readonly Group[];
  /** The `alert_` lines for pairbeat.conf, each with the statement that it comes from. */
  readonly mail: readonly (Place & { readonly directive: string; readonly value: string })[];
  readonly routerId: string | undefined;
  readonly conditions: ReadonlyMap<string, Place>;
  /** keepalived has made devices, firewall rules or routing rules, which only its own stop removes. */
  readonly needsCleanStop: boolean;
}

const maxInstances = 255;
const mailAddress = /^[^\s@<>()[\],;:"'\\#$]+@[\w.-]+$/;

export function readNode(files: KeepalivedFiles, name: string, machine: MachineFacts, report: Report): KeepalivedNode {
  const { lines, conditions } = readLines(files, name, report);
  const top = statementsOf(lines, report);
  const blocks = (keyword: RegExp): Statement[] => top.filter((statement) => keyword.test(statement.keyword));
  const untranslated = blocks(/^(?!(global_defs|vrrp_(instance|script|sync_group|track_process))$)/);
  const globalStatements = blocks(/^global_defs$/).flatMap(({ block }) => block ?? []);
  const globals = readGlobals(globalStatements, { report, machine, untranslated });

  const security = globalStatements.find(({ keyword }) => keyword === 'enable_script_security');
  const hasUser = globals.scriptUser !== 'root' || globalStatements.some(({ keyword }) => keyword === 'script_user');
  const requiresUser = security !== undefined && !hasUser;
  if (requiresUser) report.remark('keepalived-no-script-user', security);

  const positions = new Map(top.map((block, at) => [block, at]));
  const definitions = new Map<string, Statement>();
  const instances = new Map<string, Group>();
  const context: TrackerContext = {
    report,
    machine,
    untranslated,
    scriptUser: globals.scriptUser,
    requiresUser,
    definitions,
    usedDefinitions: new Set(),
    precedes: (first, second) => (positions.get(first) ?? 0) < (positions.get(second) ?? 0),
  };
  for (const block of blocks(/^vrrp_(script|track_process)$/)) {
    const key = `${block.keyword} ${onlyValue(block, report)}`;
    if (block.values.length === 0)
      report.refuse('keepalived-missing', block, { block: block.keyword, keyword: 'name' });
    if (definitions.has(key)) report.ignore(block, 'repeated');
    else definitions.set(key, block);
  }
  for (const block of blocks(/^vrrp_instance$/)) {
    if (instances.size === maxInstances)
      report.refuse('keepalived-too-much', block, { limit: `${maxInstances} instances` });
    if (report.refusal !== undefined) break;
    const [instanceName = ''] = block.values;
    if (instances.has(instanceName)) report.ignore(block, 'repeated');
    else instances.set(instanceName, instanceOf(block, context));
  }
  const syncGroups = blocks(/^vrrp_sync_group$/).flatMap((block) => syncGroupOf(block, instances, context) ?? []);
  const groups = [...syncGroups, ...instances.values()];

  for (const [key, block] of definitions) {
    if (context.usedDefinitions.has(block)) continue;
    report.remark('keepalived-unused', block, { name: key });
    untranslated.push(...(block.block ?? []).filter(({ keyword }) => keyword.startsWith('vrrp_')));
  }
  const inEffect = untranslated.filter((statement) => statement.keyword !== 'strict_mode' || isOn(statement));
  reportUntranslated(inEffect, report);
  if (groups.length === 0) {
    const [balancer] = blocks(/^virtual_server$/);
    report.refuse(
      balancer === undefined ? 'keepalived-no-instance' : 'keepalived-only-lvs',
      balancer ?? { file: files.main, line: 1 },
    );
  }
  const seen = new Set<string>();
  for (const address of groups.flatMap(({ addresses }) => addresses)) {
    if (seen.has(address.ip)) report.refuse('keepalived-twice', address, { name: address.ip });
    seen.add(address.ip);
  }
  const recipient = globals.mail.find(({ directive }) => directive === 'alert_mail');
  if (recipient !== undefined) {
    const wasSent = globals.sendsMail || groups.some(({ sendsMail }) => sendsMail);
    report.remark(wasSent ? 'keepalived-mail' : 'keepalived-mail-new', recipient);
  }
  const hasVmacAddress = lines.some(({ words }) => words.some(({ bare }) => bare === 'use_vmac'));
  const needsCleanStop =
    hasVmacAddress ||
    inEffect.some(({ keyword }) =>
      /^(use_(vmac|ipvlan)|vrrp_strict|strict_mode|no_accept|virtual_rules)/.test(keyword),
    );
  return { name, groups, mail: globals.mail, routerId: globals.routerId, conditions, needsCleanStop };
}

interface Globals {
  scriptUser: string;
  routerId: string | undefined;
  sendsMail: boolean;
  readonly mail: KeepalivedNode['mail'][number][];
}

function readGlobals(statements: readonly Statement[], { report, machine, untranslated }: Context): Globals {
  const scriptUser = machine.userExists('keepalived_script') ? 'keepalived_script' : 'root';
  const globals: Globals = { scriptUser, routerId: undefined, sendsMail: false, mail: [] };
  const add = (place: Place, directive: string, written: string, form: RegExp): void => {
    // An address may be written with a name: `Ann <ann@example.com>`.
    const value = /<([^<>]+@[^<>]+)>$/.exec(written)?.[1] ?? written;
    if (form.test(value)) globals.mail.push({ file: place.file, line: place.line, directive, value });
    else report.remark('keepalived-mail-value', place, { value, directive });
  };
  for (const statement of statements) {
    const { keyword, values } = statement;
    if (keyword === 'router_id') globals.routerId = values[0]?.toLowerCase();
    if (keyword === 'script_user') globals.scriptUser = userOf(values, statement, report);
    else if (/^smtp_alert(_vrrp)?$/.test(keyword)) globals.sendsMail = isOn(statement);
    else if (keyword === 'notification_email')
      for (const word of wordsInBlock(statement)) add(word, 'alert_mail', word.text.replace(/,$/, ''), mailAddress);
    else if (keyword === 'notification_email_from') add(statement, 'alert_sender', values.join(' '), mailAddress);
    else if (keyword === 'smtp_connect_timeout')
      add(statement, 'alert_timeout', String(millisecondsOf(statement, report) / 1000), /^[1-9]\d*$/);
    else if (keyword === 'smtp_server') {
      const [host, port] = [withoutSuffix(values[0] ?? ''), values[1]];
      const server = host.split(':').length > 2 ? `[${host}]` : host;
      add(
        statement,
        'alert_smtp',
        port === undefined ? server : `${server}:${port}`,
        /^([\w.-]+|\[[\da-f:]+\])(:\d{1,5})?$/i,
      );
    } else untranslated.push(statement);
  }
  return globals;
}
