/** Writes the texts of ha.cf, haresources and pairbeat.conf for an imported keepalived pair. */
import { isLocalServer } from '../../config/check/alert-login.ts';
import { printTime } from '../../config/syntax/values.ts';
import { printCommand } from './commands.ts';
import type { KeepalivedNode } from './node.ts';
import type { Both, PairedGroup } from './pair.ts';
import type { Report } from './report.ts';
import { printDuration } from './trackers.ts';

const fileOf = (lines: readonly string[]): string =>
  ['# Written by "pairbeat import keepalived".', ...lines, ''].join('\n');

export function haCfText(
  groups: readonly PairedGroup[],
  nodes: Both<string>,
  links: readonly string[],
  report: Report,
): string {
  const sides = groups.flatMap((group) => group.sides);
  const keepaliveMs = Math.max(10, Math.min(...sides.map(({ advertMs }) => advertMs)));
  for (const side of sides) {
    if (side.advertMs !== keepaliveMs)
      report.remark('keepalived-advert', side, { name: side.name, keepalive: printTime(keepaliveMs) });
  }
  return fileOf([
    `node ${nodes.join(' ')}`,
    ...links,
    '# As in VRRP, the peer takes over after three missed intervals.',
    `keepalive ${printTime(keepaliveMs)}`,
    `deadtime ${printTime(3 * keepaliveMs)}`,
    `initdead ${printTime(Math.max(30_000, 6 * keepaliveMs))}`,
    `auto_failback ${groups.some(({ failsBack }) => failsBack) ? 'on' : 'off'}`,
  ]);
}

export function haresourcesText(groups: readonly PairedGroup[], nodes: Both<string>): string {
  return fileOf(
    groups.flatMap(({ sides, preferred, resources }) => [
      `# ${sides[0].name}`,
      `${nodes[preferred]} ${resources.join(resources.length > 3 ? ' \\\n  ' : ' ')}`,
    ]),
  );
}

export function pairbeatConfText(groups: readonly PairedGroup[], nodes: Both<KeepalivedNode>, report: Report): string {
  const names: Both<string> = [nodes[0].name, nodes[1].name];
  const priorities = groups.map(
    ({ resources, priorities: [first, second], preempts }) =>
      `priority ${resources[0]} ${names[0]}=${first} ${names[1]}=${second}${preempts ? '' : ' preempt=no'}`,
  );
  return fileOf([
    ...priorities,
    ...mergeNodes([checkLines(groups, 0), checkLines(groups, 1)], names),
    ...mergeNodes([notifyLines(groups, 0), notifyLines(groups, 1)], names),
    ...mailLines(nodes, report),
    '# "pairbeat check" fails if an address, route or script could not run on this machine.',
    'strict_check on',
  ]);
}

/** A line of one node, split at the point where `node=` may be inserted. */
type NodeLine = readonly [head: string, command: string];

/** Writes a line that both nodes have once, and restricts every other line to its node. */
function mergeNodes(lines: Both<readonly NodeLine[]>, nodes: Both<string>): string[] {
  const [first, second] = lines.map((own) => new Set(own.map((line) => line.join(' '))));
  return lines.flatMap((own, side) =>
    own.flatMap(([head, command]) => {
      const text = `${head} ${command}`;
      if (!first!.has(text) || !second!.has(text)) return [`${head} node=${nodes[side]} ${command}`.trim()];
      return side === 0 ? [text.trim()] : [];
    }),
  );
}

/** Groups that track a script in the same way share one check. Another weight needs another check, with a new name. */
function checkLines(groups: readonly PairedGroup[], side: 0 | 1): NodeLine[] {
  const variants = new Map<string, { name: string; options: string; command: string; keys: Set<string> }>();
  const names = new Set<string>();
  for (const { sides, resources } of groups) {
    const { preemptDelayMs } = sides[side];
    for (const check of sides[side].checks) {
      const options = [
        ...check.options,
        ...(check.weight === 0 ? [] : [`weight=${check.weight}`]),
        ...(check.isReversed ? ['reverse=yes'] : []),
        ...(preemptDelayMs === 0 ? [] : [`hold=${printDuration(preemptDelayMs)}`]),
      ].join(' ');
      const command = printCommand(check.command);
      const identity = [check.name, options, command].join('\n');
      if (!variants.has(identity)) {
        const stem = check.name.replace(/[^\w.-]/g, '_').slice(0, 56);
        let name = stem;
        for (let number = 2; names.has(name); number++) name = `${stem}-${number}`;
        names.add(name);
        variants.set(identity, { name, options, command, keys: new Set() });
      }
      variants.get(identity)!.keys.add(resources[0]!);
    }
  }
  return [...variants.values()].map(({ name, options, command, keys }) => [
    `check ${name} ${options} for=${[...keys].join(',')}`,
    command,
  ]);
}

function notifyLines(groups: readonly PairedGroup[], side: 0 | 1): NodeLine[] {
  return groups.flatMap(({ sides, resources }) =>
    sides[side].notifications.map(
      ({ states, options, command }): NodeLine => [
        `notify ${states} for=${resources[0]} ${options.join(' ')}`,
        printCommand(command),
      ],
    ),
  );
}

/** Mail goes to the recipients of both nodes. For the other settings, the first node's value applies. */
function mailLines(nodes: Both<KeepalivedNode>, report: Report): string[] {
  const recipients = new Set<string>();
  const settings = new Map<string, string>();
  for (const entry of nodes.flatMap(({ mail }) => mail)) {
    const { directive, value } = entry;
    if (directive === 'alert_mail') recipients.add(value);
    else if (!settings.has(directive)) settings.set(directive, value);
    else if (settings.get(directive) !== value)
      report.remark('keepalived-mail-differs', entry, { directive, value: settings.get(directive)! });
  }
  if (!isLocalServer(settings.get('alert_smtp') ?? 'localhost')) settings.set('alert_smtp_tls', 'verify');
  return [...[...recipients].map((to) => `alert_mail ${to}`), ...[...settings].map((setting) => setting.join(' '))];
}
