/**
 * Reads the `vrrp_instance` and `vrrp_sync_group` blocks of one node as groups. A group is what moves as a whole, and
 * becomes one line of haresources: a sync group with its members, or an instance that is in none.
 */
import { type Address, addressOf, ipOf, type Route, routeOf } from './addresses.ts';
import type { Place } from './report.ts';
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
  if (/^track_(script|process|interface)$/.test(keyword)) tracking.checks.push(...checksOf(statement, context));
  else if (/^notify(_(master|master_rx_lower_pri|backup|fault|stop))?$/.test(keyword))
    tracking.notifications.push(notificationOf(statement, owner, context));
  else if (keyword === 'smtp_alert') tracking.sendsMail = isOn(statement);
  else context.untranslated.push(statement);
}

function nameOf(block: Statement, { report }: TrackerContext): string {
  const name = onlyValue(block, report);
  if (!/^\w[\w.:-]{0,63}$/.test(name)) refuseValue(report, block, name, `a name for a ${block.keyword}`);
  return name;
}

export function instanceOf(block: Statement, context: TrackerContext): Group {
  const { report } = context;
  const name = nameOf(block, context);
  const tracking: Tracking = { checks: [], notifications: [], sendsMail: false };
  const settings = { priority: 100, startsAsMaster: false, preemptDelayMs: 0, advertMs: 1000 };
  const entries: Statement[] = [];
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
    else if (keyword === 'priority') settings.priority = integerOf(value(), [1, 255], statement, report);
    else if (keyword === 'advert_int') settings.advertMs = millisecondsOf(statement, report) || 1000;
    else if (keyword === 'preempt_delay') settings.preemptDelayMs = millisecondsOf(statement, report);
    else if (keyword === 'nopreempt') nopreempt = statement;
    else if (keyword === 'preempt') nopreempt = undefined;
    else if (keyword === 'state') settings.startsAsMaster = isMaster(statement, context);
    else if (keyword === 'unicast_src_ip') source = ipOf(value(), statement, report);
    else if (keyword === 'unicast_peer') peers.push(...list.flatMap((entry) => peersOf(entry, context)));
    else if (keyword === 'virtual_routes') routes.push(...list.flatMap((entry) => routeOf(entry, report) ?? []));
    else if (isList) entries.push(...list);
    else readTracking(tracking, statement, block, context);
  }
  const place = { file: block.file, line: block.line };
  const addresses = entries.map((entry) => addressOf(entry, device, report));
  if (addresses.length === 0) report.remark('keepalived-no-address', block, { name });
  const linkDevice = device || addresses[0]?.device || '';
  if (linkDevice === '') report.refuse('keepalived-missing', block, { block: 'vrrp_instance', keyword: 'interface' });
  if (nopreempt !== undefined && settings.startsAsMaster) report.remark('keepalived-nopreempt-master', nopreempt);
  const isIPv6 = (peers[0] ?? addresses[0])?.ip.includes(':') === true;
  const links = [{ ...place, device: linkDevice, isIPv6, source, peers }];
  const preempts = nopreempt === undefined || settings.startsAsMaster;
  return { ...place, name, addresses, routes, links, preempts, ...settings, ...tracking };
}

/** Returns the addresses in a line of `unicast_peer`. Options such as `min_ttl 255` may follow them. */
function peersOf({ file, line, keyword, values }: Statement, { report }: TrackerContext): Link['peers'] {
  const more = values.filter((value) => /[.:]/.test(value));
  if (more.length < values.length) report.remark('keepalived-surplus', { file, line }, { keyword: 'unicast_peer' });
  return [keyword, ...more].map((text) => ({ file, line, ip: ipOf(text, { file, line }, report) }));
}

function isMaster(statement: Statement, { report }: TrackerContext): boolean {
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
    else {
      for (const word of wordsInBlock(statement)) {
        const member = instances.get(word.text);
        if (member === undefined) report.refuse('keepalived-member', word, { name: word.text });
        else members.push(member);
        instances.delete(word.text);
      }
    }
  }
  const [first] = members;
  if (first === undefined)
    return report.refuse('keepalived-missing', block, { block: 'vrrp_sync_group', keyword: 'group' });
  for (const member of members) {
    if (member.priority !== first.priority || member.preempts !== first.preempts)
      report.remark('keepalived-member-differs', member, { name: member.name, first: first.name });
    const weighted = member.checks.filter(({ weight }) => weight !== 0 && !usesWeights && members.length > 1);
    for (const check of weighted) report.remark('keepalived-weight-ignored', check, { where: 'in a sync group' });
  }
  const all = [...members, tracking];
  return {
    ...first,
    file: block.file,
    line: block.line,
    name,
    addresses: members.flatMap(({ addresses }) => addresses),
    routes: members.flatMap(({ routes }) => routes),
    links: members.flatMap(({ links }) => links),
    checks: all.flatMap(({ checks }) => checks),
    notifications: all.flatMap(({ notifications }) => notifications),
    advertMs: Math.min(...members.map(({ advertMs }) => advertMs)),
    sendsMail: all.some(({ sendsMail }) => sendsMail),
  };
}
