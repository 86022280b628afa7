/**
 * Encodes and decodes the report (report-state.ts) as message fields. Every keepalive and every haresources message
 * between two Pairbeat nodes carries it, and Heartbeat 3 ignores the fields. `version` grows with every change. `ack`
 * is the peer's version that this node has acted on, which makes it safe to withdraw an offer.
 *
 *   pbrep   version, ack, stage letter, and the acknowledged generation in hexadecimal
 *   pbgrp   for each group its state letter, flag sign, owner and key, as in `r.node1:web`
 *   pbfnd   one character for each group: its probe result
 *   pbrank  one character for each group: the rank of the copy that its probe has found
 *   pbunm   one character for each group: whether it stays running without its daemon
 *   pbcar   one character for each group: whether its device has a carrier
 *   pbcfg   the digest of the resource lists          pbres   the lists themselves
 *   pbping  the number of live ping nodes             pbfen   the generation that the sender has fenced
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - An offer is a reported state that lets the peer start the group.
 * - A generation is the increasing number of one run of a daemon.
 * - The report holds a node's membership stage and the state of each of its groups.
 * - A group's owner is the node that may start it without an offer.
 * - `staysRunning` marks a resource that the CIB leaves unmanaged, and `unmanaged` a group under `pairbeat unmanage`.
 * - `served` means that the device of the group's address has a carrier. A `reserved` resource is configured but not
 *   active yet.
 */

import type { Unfinished } from '../../base/types.ts';
import { groupsMax } from '../../config/resources/groups-max.ts';
import type { Field, Message } from '../../transport/codec/message.ts';
import { textOf, textOfFields } from '../../transport/codec/message.ts';
import { decodeCrmReport, encodeCrmReport } from './crm-report.ts';
import { decodeNetworks, encodeNetworks } from './network-report.ts';
import type { OwnershipState } from './ownership-state.ts';
import {
  copyRanks,
  type GroupStatement,
  type PingReport,
  type Report,
  type ReportedResource,
  type ReportStage,
} from './report-state.ts';
import { decodeOwnership, decodeProbeResult, encodeOwnership, encodeProbeResult } from './state-letters.ts';

/** The most groups in a report, which is more than any pair has. A longer report is rejected. */
export { groupsMax };

const stageLetters: Readonly<Record<ReportStage, string>> = {
  joining: 'j',
  member: 'm',
  leaving: 'l',
  left: 'd',
  paused: 'p',
};

/** Caches the encoded body, because the same report is sent again with each new acknowledgement. */
const bodies = new WeakMap<Report, readonly Field[]>();

export function encodeReport(report: Report, { version, ack }: Pick<Report, 'version' | 'ack'> = report): Field[] {
  const head = `${version} ${ack} ${stageLetters[report.stage]} ${report.ackGeneration.toString(16)}`;
  const body = bodies.get(report) ?? encodeBody(report);
  bodies.set(report, body);
  return [{ name: 'pbrep', value: head }, ...body];
}

function encodeBody(report: Report): Field[] {
  // An older release takes a clean leave as proof that everything has stopped, unless a stop failed. So a resource that
  // is left running is sent as `stopFailed`, and `decodeGroups` reverses that.
  const ownershipOf = ({ ownership, staysRunning }: GroupStatement): OwnershipState =>
    staysRunning === true && report.stage === 'left' ? 'stopFailed' : ownership;
  const groups = report.groups.map(
    (group) => `${encodeOwnership(ownershipOf(group))}${flagSignOf(group)}${group.owner}:${group.key}`,
  );
  const fields: Field[] = [
    { name: 'pbgrp', value: groups.join(' ') },
    ...(report.pings === undefined ? [] : [{ name: 'pbping', value: pingText(report.pings) }]),
  ];
  if (report.networks !== undefined) fields.push({ name: 'pbnet', value: encodeNetworks(report.networks) });
  if (report.standby === true) fields.push({ name: 'pbsby', value: '1' });
  // `decodeReport` does not read `pbfen`. fencing/proof.ts takes it directly from the message.
  if (report.fenced !== undefined) fields.push({ name: 'pbfen', value: report.fenced.toString(16) });
  if (report.groups.some(({ probeResult }) => probeResult !== undefined))
    fields.push({
      name: 'pbfnd',
      value: report.groups
        .map(({ probeResult }) => (probeResult === undefined ? '.' : encodeProbeResult(probeResult)))
        .join(''),
    });
  if (report.groups.some(({ copyRank }) => copyRank !== undefined))
    fields.push({ name: 'pbrank', value: report.groups.map(rankSignOf).join('') });
  if (report.groups.some(({ staysRunning }) => staysRunning === true))
    fields.push({ name: 'pbunm', value: report.groups.map(({ staysRunning }) => (staysRunning ? 'y' : '.')).join('') });
  if (report.lists !== undefined) fields.push({ name: 'pbcfg', value: report.lists });
  // Crm mode adds its own fields, with the scheduler's orders for the peer and this node's failures.
  if (report.crm !== undefined) fields.push(...encodeCrmReport(report.crm));
  const served = report.groups.map(carrierSignOf).join('');
  if (/[yn]/.test(served)) fields.push({ name: 'pbcar', value: served });
  const lists = report.groups.flatMap(({ resources }) => (resources === undefined ? [] : [encodeResources(resources)]));
  if (lists.length > 0) fields.push({ name: 'pbres', value: lists.join(' ') });
  return fields;
}

/** Returns the report as text without version and acknowledgement. A new version is due when this text changes. */
export function reportContent(report: Report): string {
  return textOfFields(encodeReport(report, { version: 0, ack: 0 }));
}

/** Returns `undefined` if the message has no report, or a malformed one. */
export function decodeReport(message: Message): Report | undefined {
  const head = textOf(message, 'pbrep');
  const body = textOf(message, 'pbgrp');
  if (head === undefined || body === undefined) return undefined;
  const match = /^(\d{1,15}) (\d{1,15}) ([jmldp]) ([0-9a-f]{1,12})$/.exec(head);
  const stage = (Object.keys(stageLetters) as ReportStage[]).find((name) => stageLetters[name] === match?.[3]);
  if (match === null || stage === undefined) return undefined;
  const lists = textOf(message, 'pbcfg');
  if (lists !== undefined && !/^[0-9a-f]{16}$/.test(lists)) return undefined;
  const groups = groupsIn([
    body,
    ...['pbres', 'pbcar', 'pbfnd', 'pbunm', 'pbrank'].map((name) => textOf(message, name) ?? ''),
  ]);
  if (groups === undefined) return undefined;
  const crmReport = decodeCrmReport(message);
  return {
    version: Number(match[1]),
    ack: Number(match[2]),
    ackGeneration: Number.parseInt(match[4]!, 16),
    stage,
    groups,
    ...(lists === undefined ? {} : { lists }),
    ...(crmReport === undefined ? {} : { crm: crmReport }),
    ...decodePings(message),
    ...(textOf(message, 'pbsby') === '1' && { standby: true }),
    ...(crmReport === undefined && abandonsGroup(message, groups) && { abandonsGroup: true }),
    ...decodeNetworks(textOf(message, 'pbnet')),
  };
}

/** The entry in `pbcaps` of a node that reads `pbsby`. */
export const standbyCapability = 'standby';

function abandonsGroup(message: Message, groups: Report['groups']): boolean {
  if (!groups.some(({ ownership }) => ownership === 'startFailed')) return false;
  return textOf(message, 'pbcaps')?.split(',').includes(standbyCapability) === false;
}

/**
 * Caches decoded groups by their text. Every second report only acknowledges something, and repeats possibly hundreds
 * of groups. The same text gives the same array, so that other caches recognize it.
 */
const decoded = new Map<string, readonly GroupStatement[]>();
/** Enough for the current and the previous report of each node. */
const decodedMax = 4;

function groupsIn(fields: readonly string[]): readonly GroupStatement[] | undefined {
  const text = fields.map((field) => `${field.length}:${field}`).join('');
  const known = decoded.get(text);
  if (known !== undefined) return known;
  const groups = decodeGroups(fields);
  if (groups === undefined) return undefined;
  if (decoded.size >= decodedMax) decoded.delete(decoded.keys().next().value!);
  decoded.set(text, groups);
  return groups;
}

function decodeGroups([body = '', lists = '', served = '', found = '', staying = '', ranks = '']: readonly string[]):
  | GroupStatement[]
  | undefined {
  const entries = body === '' ? [] : body.split(' ');
  if (entries.length > groupsMax) return undefined;
  const resources = decodeLists(lists, entries.length);
  if (resources === undefined) return undefined;
  // `found` is `pbfnd`. Each character is a probe result (state-letters.ts), or `.` for a group without one.
  if (found !== '' && (found.length !== entries.length || !/^[?as.-]+$/.test(found))) return undefined;
  if (staying !== '' && staying.length !== entries.length) return undefined;
  const groups: GroupStatement[] = [];
  for (let at = 0; at < entries.length; at++) {
    const statement = decodeStatement(entries[at]!);
    if (statement === undefined) return undefined;
    if (served[at] === 'y' || served[at] === 'n') statement.served = served[at] === 'y';
    if (resources.length > 0) statement.resources = resources[at]!;
    const probeResult = decodeProbeResult(found.charAt(at));
    if (probeResult !== undefined) statement.probeResult = probeResult;
    const copyRank = copyRanks[Number.parseInt(ranks.charAt(at), 10)];
    if (copyRank !== undefined) statement.copyRank = copyRank;
    if (staying[at] === 'y') statement.staysRunning = true;
    // This reverses the substitution that `encodeBody` makes for older releases.
    if (staying[at] === 'y' && statement.ownership === 'stopFailed') statement.ownership = 'running';
    groups.push(statement);
  }
  return groups;
}

const rankSignOf = ({ copyRank }: GroupStatement): string =>
  copyRank === undefined ? '.' : String(copyRanks.indexOf(copyRank));

function carrierSignOf({ served }: GroupStatement): string {
  if (served === undefined) return '.';
  return served ? 'y' : 'n';
}

/** `disputed` is the count at the time when a split brain was found, and is sent until that is resolved. */
function pingText({ live, disputed }: PingReport): string {
  return disputed === undefined ? String(live) : `${live} ${disputed}`;
}

function decodePings(message: Message): { readonly pings?: PingReport } {
  const match = /^(\d{1,3})(?: (\d{1,3}))?$/.exec(textOf(message, 'pbping') ?? '');
  if (match === null) return {};
  const live = Number(match[1]);
  return { pings: match[2] === undefined ? { live } : { live, disputed: Number(match[2]) } };
}

/**
 * Decodes `pbres`, which has one entry for each group, or none if the digest is enough. Returns `undefined` if it is
 * malformed.
 */
function decodeLists(text: string | undefined, groups: number): readonly (readonly ReportedResource[])[] | undefined {
  if (text === undefined || text === '') return [];
  const lists = text.split(' ').map(decodeResources);
  if (lists.length !== groups) return undefined;
  return lists.every((list) => list !== undefined) ? lists : undefined;
}

/** Decodes one entry of `pbgrp`: `r.node1:web` is the state `r`, no flag, the owner `node1` and the key `web`. */
function decodeStatement(entry: string): Unfinished<GroupStatement> | undefined {
  const ownership = decodeOwnership(entry.slice(0, 1));
  const sign = entry.slice(1, 2);
  const colon = entry.indexOf(':', 2);
  if (ownership === undefined || !'.*=#'.includes(sign) || colon < 3) return undefined;
  const takenUnfenced = sign === '*' || sign === '#';
  const statement = { ownership, takenUnfenced, owner: entry.slice(2, colon), key: entry.slice(colon + 1) };
  return sign === '=' || sign === '#' ? { ...statement, unmanaged: true } : statement;
}

/** Returns the sign after the state letter: `*` taken over without fencing, `=` unmanaged, `#` both, `.` neither. */
function flagSignOf({ takenUnfenced, unmanaged }: GroupStatement): string {
  if (unmanaged === true) return takenUnfenced ? '#' : '=';
  return takenUnfenced ? '*' : '.';
}

/** Returns one group's entry in `pbres`: the resource IDs, with `?` before a reserved one, or `-` for an empty list. */
export function encodeResources(reported: readonly ReportedResource[]): string {
  return reported.length === 0 ? '-' : reported.map(({ id, reserved }) => (reserved ? `?${id}` : id)).join(',');
}

/** Returns `undefined` if the entry is malformed. */
export function decodeResources(entry: string): ReportedResource[] | undefined {
  if (entry === '-') return [];
  const reported = entry.split(',').map((part) => ({ id: part.replace('?', ''), reserved: part.startsWith('?') }));
  return reported.every(({ id }) => /^[0-9a-f]{8}$/.test(id)) ? reported : undefined;
}
