/**
 * Verifies the nodes, groups, programs and users that the `check`, `priority` and `notify` lines of pairbeat.conf name,
 * and selects the lines that apply to this node.
 */
import type { GroupConfiguration } from '../configuration.ts';
import type { Place, Reporter } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import type { ParsedDirectives, TrackingScope } from '../parse/parsed-directives.ts';
import { addressInArguments } from '../parse/resource-address.ts';
import { addressTypes } from '../resources/address-types.ts';
import { checksMax, defaultPriority, notificationsMax, type Program, type Tracking } from '../runtime/checks.ts';
import type { Word } from '../syntax/lexer.ts';
import { nearestWord } from '../syntax/nearest.ts';

export interface TrackingContext {
  readonly nodes: readonly string[];
  /** Undefined in crm mode, where the names are those of the CIB. */
  readonly groups: readonly GroupConfiguration[] | undefined;
  readonly host: HostFacts;
  readonly reporter: Reporter;
}

/** Returns undefined if the file has no such lines. */
export function trackingOf(parsed: ParsedDirectives, context: TrackingContext): Tracking | undefined {
  if (parsed.checks.length + parsed.priorities.length + parsed.notifications.length === 0) return undefined;
  const { host, reporter } = context;
  const checks = ownLines(parsed.checks, 'check', checksMax, context);
  const notifications = ownLines(parsed.notifications, 'notify', notificationsMax, context);
  for (const { place, value } of notifications) verifyProgram(value.program, place, context);
  for (const { place, value } of checks) {
    const { subject } = value;
    if ('file' in subject) verifyProgram(subject, place, context);
    else if (host.interfaces?.includes(subject.device) === false)
      reporter.report('check-device-missing', place, { device: subject.device });
  }
  reportRepeated(checks, ({ value }) => `check ${value.name}`, reporter);
  const priorities = parsed.priorities.map(({ group, nodes, preempts }) => {
    for (const { name, place } of nodes) verifyNode(name, place, context);
    const value = nodes.find(({ name }) => name === host.nodeName)?.value ?? defaultPriority;
    return { place: group, value: { group: keyOf(group, context), value, preempts } };
  });
  reportRepeated(priorities, ({ value }) => `priority ${value.group}`, reporter);
  return {
    checks: checks.map(({ value }) => value),
    priorities: priorities.map(({ value }) => value),
    notifications: notifications.map(({ value }) => value),
  };
}

/** Verifies all lines, and returns those of this node with the keys of their groups. */
function ownLines<Value>(
  lines: readonly (TrackingScope & { readonly value: Value })[],
  directive: string,
  limit: number,
  context: TrackingContext,
): { readonly place: Place; readonly value: Value }[] {
  const own = lines.flatMap(({ place, node, groups, value }) => {
    const keys = groups === undefined ? {} : { groups: [...new Set(groups.map((word) => keyOf(word, context)))] };
    if (node !== undefined) verifyNode(node.text.toLowerCase(), node, context);
    const isOwn = node === undefined || node.text.toLowerCase() === context.host.nodeName;
    return isOwn ? [{ place, value: { ...value, ...keys } }] : [];
  });
  if (own.length > limit) context.reporter.report('check-too-many', own[limit]!.place, { directive, limit });
  return own.slice(0, limit);
}

function verifyNode(name: string, place: Place, { nodes, reporter }: TrackingContext): void {
  if (nodes.length > 0 && !nodes.includes(name))
    reporter.report('check-node-unknown', place, { node: name, nodes: nodes.join(', ') });
}

/** Returns the key of the group that the word names: by that key, or by one of its addresses or other resources. */
function keyOf(word: Word, { groups, reporter }: TrackingContext): string {
  if (groups === undefined || groups.some(({ key }) => key === word.text)) return word.text;
  const address = addressInArguments([word.text]);
  const found = groups.filter(({ resources }) =>
    resources.some(
      ({ written, type, args }) =>
        written === word.text || (addressTypes.includes(type) && addressInArguments(args) === address),
    ),
  );
  if (found.length === 1) return found[0]!.key;
  const keys = groups.map(({ key }) => key);
  reporter.report('check-group-unknown', word, { group: word.text, nearest: nearestWord(word.text, keys) ?? '' });
  return word.text;
}

function verifyProgram({ file, user, group }: Program, place: Place, { host, reporter }: TrackingContext): void {
  const reason = host.whyNotRun?.(file, user);
  const fault = reason === undefined ? host.interpreterFault?.(file) : undefined;
  if (reason !== undefined) reporter.report('check-program-unusable', place, { file, reason });
  if (fault !== undefined) reporter.report('check-program-interpreter', place, { reason: fault });
  if (user !== undefined && host.userExists?.(user) === false)
    reporter.report('check-user-unknown', place, { kind: 'user', name: user });
  if (group !== undefined && host.groupExists?.(group) === false)
    reporter.report('check-user-unknown', place, { kind: 'group', name: group });
}

function reportRepeated<Line extends { readonly place: Place }>(
  lines: readonly Line[],
  nameOf: (line: Line) => string,
  reporter: Reporter,
): void {
  const firstLines = new Map<string, number>();
  for (const line of lines) {
    const first = firstLines.get(nameOf(line));
    if (first === undefined) firstLines.set(nameOf(line), line.place.line);
    else reporter.report('check-twice', line.place, { name: nameOf(line), line: first });
  }
}
