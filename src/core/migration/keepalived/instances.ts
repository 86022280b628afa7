/**
 * Reads the `vrrp_instance` and `vrrp_sync_group` blocks of one node as groups. A group is what moves as a whole, and
 * becomes one line of haresources: a sync group with its members, or an instance that is in none.
 */
import { checksMax } from '../../config/runtime/checks.ts';
import { type Address, addressOf, hostIpOf } from './addresses.ts';
import type { Place, Report } from './report.ts';
import { type Route, routeOf } from './routes.ts';
import {
  deviceOf,
  integerOf,
  isOn,
  millisecondsOf,
  onlyValue,
  refuseValue,
  type Statement,
  wordsInBlock,
} from './statements.ts';
import { type Check, checksOf, type Notification, notificationOf, type TrackerContext } from './trackers.ts';
import { isPlaceholder } from './words.ts';

/** How an instance sends its adverts. It becomes a heartbeat link. */
export interface Link extends Place {
  readonly device: string;
  readonly isIPv6: boolean;
  readonly source: string | undefined;
  /** The entries of `unicast_peer`. There are none with multicast. */
  readonly peers: readonly (Place & { readonly ip: string })[];
}

export interface Group extends Place {
  readonly name: string;
  readonly addresses: readonly Address[];
  readonly routes: readonly Route[];
  readonly links: readonly Link[];
  readonly checks: readonly Check[];
  readonly notifications: readonly Notification[];
  readonly priority: number;
  readonly startsAsMaster: boolean;
  readonly preempts: boolean;
  /** A `nopreempt` that keepalived ignored. */
  readonly idleNopreempt: Place | undefined;
  readonly routerId: string | undefined;
  readonly preemptDelayMs: number;
  readonly advertMs: number;
  readonly sendsMail: boolean;
}

/** What instances and sync groups have in common. */
interface Tracking {
  checks: Check[];
  notifications: Notification[];
  sendsMail: boolean;
}

function readTracking(tracking: Tracking, statement: Statement, owner: Statement, context: TrackerContext): void {
  const { keyword } = statement;
  const { report } = context;
  if (/^track_(script|process|interface)$/.test(keyword)) {
    for (const check of checksOf(statement, owner, context)) {
      if (tracking.checks.length > checksMax)
        report.refuse('keepalived-too-much', check, { limit: `${checksMax} checks` });
      else if (tracking.checks.some(({ subject }) => subject === check.subject)) report.ignore(check, 'repeated');
      else tracking.checks.push(check);
    }
  } else if (/^notify(_(master|master_rx_lower_pri|backup|fault|stop))?$/.test(keyword)) {
    if (statement.values.join('').trim() === '') return report.ignore(statement, 'no-command');
    const notification = notificationOf(statement, owner, context);
    const earlier = tracking.notifications.filter(({ states }) => states === notification.states);
    if (earlier.some(({ wasSkipped }) => !wasSkipped || notification.wasSkipped)) report.ignore(statement, 'repeated');
    else tracking.notifications.push(notification);
    // keepalived starts `notify` after the script of the state.
    tracking.notifications.sort((left, right) => Number(left.states === 'all') - Number(right.states === 'all'));
  } else if (keyword === 'smtp_alert') tracking.sendsMail = isOn(statement);
  else context.untranslated.push(statement);
}

function nameOf(block: Statement, { report }: TrackerContext): string {
  const name = onlyValue(block, report);
  if (!/^[^$<>{}%\\]{1,128}$/.test(name)) refuseValue(report, block, name, `a name for a ${block.keyword}`);
  return name;
}

export function instanceOf(block: Statement, context: TrackerContext): Group {
  const { report } = context;
  const name = nameOf(block, context);
  const tracking: Tracking = { checks: [], notifications: [], sendsMail: false };
  const settings = {
    priority: 100,
    startsAsMaster: false,
    preemptDelayMs: 0,
    advertMs: 1000,
    routerId: block.block?.findLast(({ keyword }) => keyword === 'virtual_router_id')?.values[0],
  };
  const entries: Statement[] = [];
  const excluded: Statement[] = [];
  const routes: Route[] = [];
  const peers: Link['peers'][number][] = [];
  let [device, source] = ['', undefined as string | undefined];
  let nopreempt: Statement | undefined;
  for (const statement of block.block ?? []) {
    const { keyword, block: list = [] } = statement;
    const value = (): string => onlyValue(statement, report);
    const isList = /^(virtual_(ipaddress(_excluded)?|routes)|unicast_peer)$/.test(keyword);
    if (isList && statement.block === undefined) report.refuse('keepalived-syntax', statement, { reason: 'list' });
    else if (keyword === 'interface') device = deviceOf(value(), statement, report);
    else if (keyword === 'priority') settings.priority = priorityOf(value(), statement, report);
    else if (keyword === 'advert_int') settings.advertMs = millisecondsOf(statement, report) || 1000;
    else if (keyword === 'preempt_delay') settings.preemptDelayMs = millisecondsOf(statement, report);
    else if (keyword === 'nopreempt') nopreempt = statement;
    else if (keyword === 'preempt') nopreempt = undefined;
    else if (keyword === 'state') settings.startsAsMaster = isMaster(statement, settings.startsAsMaster, report);
    else if (keyword === 'unicast_src_ip') source = hostIpOf(value(), statement, report);
    else if (keyword === 'unicast_peer') peers.push(...list.flatMap((entry) => peersOf(entry, context)));
    else if (keyword === 'virtual_routes') routes.push(...list.flatMap((entry) => routeOf(entry, report) ?? []));
    else if (isList) (keyword === 'virtual_ipaddress' ? entries : excluded).push(...list);
    else readTracking(tracking, statement, block, context);
  }
  const place = { file: block.file, line: block.line };
  const addresses = addressesOf(entries, excluded, device, report);
  if (addresses.length === 0) report.remark('keepalived-no-address', block, { name });
  const linkDevice = device || addresses[0]?.device || '';
  if (linkDevice === '') report.refuse('keepalived-missing', block, { block: 'vrrp_instance', keyword: 'interface' });
  const isIPv6 = (peers[0] ?? addresses[0])?.ip.includes(':') === true;
  const links = [{ ...place, device: linkDevice, isIPv6, source, peers }];
  const isOwner = settings.priority === 255;
  const preempts = nopreempt === undefined || settings.startsAsMaster || isOwner;
  const idleNopreempt =
    preempts && nopreempt !== undefined ? { file: nopreempt.file, line: nopreempt.line } : undefined;
  const find = (keyword: string): Statement | undefined => block.block?.findLast((one) => one.keyword === keyword);
  if (settings.preemptDelayMs > 0 && (settings.startsAsMaster || !preempts))
    settings.preemptDelayMs = report.ignore(find('preempt_delay') ?? block, 'delay') ?? 0;
  const isWatched =
    addresses.some((one) => one.device === linkDevice) ||
    tracking.checks.some(({ subject, weight }) => subject === `track_interface ${device}` && weight === 0);
  if (!isWatched && find('dont_track_primary') === undefined)
    report.remark('keepalived-advert-device', find('interface') ?? block, { name, device });
  const isOwnDevice = ({ subject, weight, isReversed }: Check): boolean =>
    subject === `track_interface ${device}` && (weight !== 0 || isReversed) && find('dont_track_primary') === undefined;
  const checks = without(
    without(tracking.checks, isOwnDevice, 'own-device', report),
    ({ weight }) => isOwner && weight !== 0,
    'owner',
    report,
  );
  return { ...place, name, addresses, routes, links, preempts, idleNopreempt, ...settings, ...tracking, checks };
}

/** keepalived replaces a priority that is out of range with the default. */
function priorityOf(written: string, place: Place, report: Report): number {
  if (!/^\d+$/.test(written) || (Number(written) >= 1 && Number(written) <= 255))
    return integerOf(written, [1, 255], place, report);
  report.remark('keepalived-read-as', place, { written, value: 100 });
  return 100;
}

function without(
  checks: readonly Check[],
  isIgnored: (check: Check) => boolean,
  reason: string,
  report: Report,
): Check[] {
  return checks.flatMap((check) => (isIgnored(check) ? (report.ignore(check, reason) ?? []) : [check]));
}

function addressesOf(
  entries: readonly Statement[],
  excluded: readonly Statement[],
  device: string,
  report: Report,
): Address[] {
  const addresses = new Map<string, Address>();
  for (const [at, entry] of [...entries, ...excluded].entries()) {
    const address = addressOf(entry, device, report);
    const earlier = addresses.get(address.ip);
    if (at < entries.length && entry.keyword.includes(':') !== entries[0]?.keyword.includes(':'))
      report.ignore(entry, 'family');
    else if (entry.values.filter((word) => word === 'dev').length > 1) report.ignore(entry, 'two-devices');
    else if (earlier === undefined) addresses.set(address.ip, address);
    else if (earlier.device === address.device && earlier.prefix === address.prefix) report.ignore(entry, 'repeated');
    else report.refuse('keepalived-twice', entry, { name: address.ip });
  }
  return [...addresses.values()];
}

/** Returns the addresses in a line of `unicast_peer`. Options such as `min_ttl 255` may follow them. */
function peersOf({ file, line, keyword, values }: Statement, { report }: TrackerContext): Link['peers'] {
  const more = values.filter((value) => /[.:]/.test(value));
  if (more.length < values.length) report.remark('keepalived-surplus', { file, line }, { keyword: 'unicast_peer' });
  return [keyword, ...more].map((text) => ({ file, line, ip: hostIpOf(text, { file, line }, report) }));
}

function isMaster(statement: Statement, wasMaster: boolean, report: Report): boolean {
  if (wasMaster) return report.ignore(statement, 'repeated') ?? true;
  const value = onlyValue(statement, report);
  if (isPlaceholder(value)) refuseValue(report, statement, value, 'MASTER or BACKUP');
  else if (value !== 'MASTER' && value !== 'BACKUP') report.remark('keepalived-state', statement, { value });
  return value === 'MASTER';
}

/** Returns the sync group, and removes its members from `instances`. The first member supplies the priority. */
export function syncGroupOf(
  block: Statement,
  instances: Map<string, Group>,
  context: TrackerContext,
): Group | undefined {
  const { report } = context;
  const name = nameOf(block, context);
  const tracking: Tracking = { checks: [], notifications: [], sendsMail: false };
  const members: Group[] = [];
  let usesWeights = false;
  for (const statement of block.block ?? []) {
    if (/^(sync_group_tracking_weight|global_tracking)$/.test(statement.keyword)) usesWeights = true;
    else if (statement.keyword !== 'group') readTracking(tracking, statement, block, context);
    else if (members.length > 0) report.refuse('keepalived-twice', statement, { name: 'group' });
    else {
      for (const word of wordsInBlock(statement)) {
        const member = instances.get(word.text);
        if (member === undefined) report.remark('keepalived-member', word, { name: word.text });
        else members.push(member);
        instances.delete(word.text);
      }
    }
  }
  const [first] = members;
  if (first === undefined) return report.ignore(block, 'no-member');
  for (const member of members) {
    if (member.priority !== first.priority || member.preempts !== first.preempts)
      report.remark('keepalived-member-differs', member, { name: member.name, first: first.name });
  }
  const isIgnored = ({ weight, command }: Check): boolean => weight !== 0 && command.length > 0 && !usesWeights;
  const ofMembers = without(
    members.flatMap(({ checks }) => checks),
    isIgnored,
    'sync-group',
    report,
  );
  const checks = new Map<string, Check>();
  for (const check of [...ofMembers, ...tracking.checks]) {
    const { weight, isReversed } = checks.get(check.subject) ?? check;
    if (weight !== check.weight || isReversed !== check.isReversed)
      report.remark('keepalived-tracked-twice', check, { name: check.name });
    else checks.set(check.subject, check);
  }
  for (const check of ofMembers)
    if (check.weight !== 0 && members.length > 1)
      report.remark('keepalived-weight-ignored', check, { where: 'of one member to its whole sync group' });
  const all = [...members, tracking];
  return {
    ...first,
    file: block.file,
    line: block.line,
    name,
    addresses: members.flatMap(({ addresses }) => addresses),
    routes: members.flatMap(({ routes }) => routes),
    links: members.flatMap(({ links }) => links),
    checks: [...checks.values()],
    notifications: all.flatMap(({ notifications }) => notifications),
    advertMs: Math.min(...members.map(({ advertMs }) => advertMs)),
    sendsMail: all.some(({ sendsMail }) => sendsMail),
  };
}
