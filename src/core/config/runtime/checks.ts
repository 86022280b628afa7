/**
 * The `check`, `priority` and `notify` lines of pairbeat.conf as they apply to this node (docs/configure/checks.md), and
 * how they are displayed. The arguments of a program are never displayed, because they may hold a password.
 */

export interface Program {
  readonly file: string;
  readonly args: readonly string[];
  /** Absent for the user of the agent host. */
  readonly user?: string;
  /** Absent for the user's primary group. */
  readonly group?: string;
}

export interface CheckConfiguration {
  readonly name: string;
  /** A program that must exit with 0, or a network device that must be up and have a carrier. */
  readonly subject: Program | { readonly device: string };
  readonly intervalMs: number;
  readonly timeoutMs: number;
  /** The number of successes in a row that end a failure. */
  readonly rise: number;
  /** The number of failures in a row that begin one. */
  readonly fall: number;
  /** How long a check must pass again before a group may come to this node. */
  readonly holdMs: number;
  /** With 0, a failure makes the node unfit. Any other weight only changes its priority. */
  readonly weight: number;
  readonly isReversed: boolean;
  /** Absent for all groups, or in crm mode for all addresses. */
  readonly groups?: readonly string[];
}

export interface PriorityConfiguration {
  readonly group: string;
  /** This node's priority. */
  readonly value: number;
  readonly preempts: boolean;
}

export const notifyStates = ['master', 'backup', 'fault', 'stop'] as const;
/** `split` is the end of a split for the node that stays `master`. It is not part of `all`. */
export type NotifyState = (typeof notifyStates)[number] | 'split';

export interface NotifyConfiguration {
  readonly states: readonly NotifyState[];
  readonly program: Program;
  /** Whether `TYPE NAME STATE PRIORITY` is appended to the arguments. */
  readonly hasArguments: boolean;
  readonly type: 'INSTANCE' | 'GROUP';
  /** Absent for the node's priority with its weights. */
  readonly priority?: number;
  /** Absent for the name of the group. */
  readonly name?: string;
  /** Absent for the timeout of a hook. */
  readonly timeoutMs?: number;
  readonly groups?: readonly string[];
}

export interface Tracking {
  readonly checks: readonly CheckConfiguration[];
  readonly priorities: readonly PriorityConfiguration[];
  readonly notifications: readonly NotifyConfiguration[];
}

export const defaultPriority = 100;
export const checksMax = 32;
export const notificationsMax = 256;
/** The longest `timeout` of a `notify` line: a day. */
export const notifyTimeoutMaxMs = 86_400_000;

/** Returns the lines with their defaults filled in. */
export function trackingLines(tracking: Tracking | undefined, node: string): string[] {
  if (tracking === undefined) return [];
  return [
    ...tracking.checks.map(checkLine),
    ...tracking.priorities.map(
      ({ group, value, preempts }) => `priority ${group} ${node}=${value}${preempts ? '' : ' preempt=no'}`,
    ),
    ...tracking.notifications.map(notifyLine),
  ];
}

/** Returns the arguments of all programs, so that a reload can tell that they have changed. */
export const trackingArguments = (tracking: Tracking | undefined): string =>
  JSON.stringify([
    tracking?.checks.map(({ subject }) => ('args' in subject ? subject.args : [])),
    tracking?.notifications.map(({ program }) => program.args),
  ]);

function checkLine(check: CheckConfiguration): string {
  const { name, subject, intervalMs, timeoutMs, rise, fall, holdMs, weight, isReversed, groups } = check;
  return [
    `check ${name} interval=${time(intervalMs)} timeout=${time(timeoutMs)} rise=${rise} fall=${fall} hold=${time(holdMs)}`,
    ...(weight === 0 ? [] : [`weight=${weight}`]),
    ...(isReversed ? ['reverse=yes'] : []),
    ...forOption(groups),
    'device' in subject ? `interface=${subject.device}` : programText(subject),
  ].join(' ');
}

function notifyLine({ states, program, hasArguments, type, name, groups, timeoutMs }: NotifyConfiguration): string {
  return [
    `notify ${states.join(',')}`,
    ...forOption(groups),
    ...(name === undefined ? [] : [`name=${name}`]),
    ...(timeoutMs === undefined ? [] : [`timeout=${time(timeoutMs)}`]),
    hasArguments ? `type=${type}` : 'arguments=no',
    programText(program),
  ].join(' ');
}

function programText({ file, args, user, group }: Program): string {
  const as = user === undefined ? '' : `user=${user}${group === undefined ? '' : `:${group}`} `;
  return `${as}${file}${args.length === 0 ? '' : ' ...'}`;
}

const forOption = (groups: readonly string[] | undefined): string[] =>
  groups === undefined ? [] : [`for=${groups.join(',')}`];

const time = (ms: number): string => (ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`);
