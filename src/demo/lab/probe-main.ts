/**
 * The lab's probe, which runs on the client machine. It sends an ICMP echo request to the cluster's address every
 * millisecond, and records the time and the hardware address of each reply. It runs at a higher real-time priority than
 * the daemons that it measures.
 *
 * Usage: lab-probe DEVICE ADDRESS INTERVAL_US
 */

import { createWaiter, fastBootClock, runAtRealTimePriority } from './libc.ts';
import type { Announcement, MeasuringQuery, OutageAnswer, OwnerSpell, ProbeEvent, Stall } from './measuring.ts';
import { openEchoSender, openPacketReader } from './packets.ts';
import { createQuestionReader, say } from './request-reader.ts';

const [, , device = 'eth0', target = '', intervalText = '1000'] = process.argv;
const intervalUs = Number(intervalText);
/** The shortest outage that is reported as an event. Queries also find shorter ones. */
const silenceUs = Math.max(5 * intervalUs, 5000);
const capacity = 1 << 20;
const announcementLimit = 10_000;

const nowUs = fastBootClock();
const identifier = process.pid & 0xffff;
const realTime = runAtRealTimePriority(50);
const sender = openEchoSender(target, identifier);
const reader = openPacketReader(device, identifier);
const wait = createWaiter([reader.fd, 0]);

/** A ring buffer of the replies: their time, and an index into `macs`. */
const times = new Float64Array(capacity);
const owners = new Uint8Array(capacity);
let count = 0;
const macs: string[] = [];
const announcements: Announcement[] = [];
/** The periods in which this process did not run, despite its priority. */
const stalls: Stall[] = [];
const stallUs = 3000;
let late = 0;
let silentSince: number | undefined;

const readQuestions = createQuestionReader(answer);
run();

function run(): void {
  tell({ event: 'ready', realTime });
  let sequence = 0;
  let nextSend = nowUs();
  for (;;) {
    const now = nowUs();
    if (now >= nextSend) {
      sender.send(sequence);
      sequence += 1;
      if (now - nextSend > intervalUs) late += 1;
      if (now - nextSend > stallUs && stalls.length < announcementLimit)
        stalls.push({ atUs: now, ms: (now - nextSend) / 1000 });
      nextSend = Math.max(nextSend + intervalUs, now - 10 * intervalUs);
      detectOutage(now);
    }
    const [packets, commands] = wait(nextSend - nowUs());
    if (packets) readPackets();
    if (commands) readQuestions();
  }
}

function readPackets(): void {
  for (let seen = reader.read(); seen !== undefined; seen = reader.read()) {
    if (seen.kind === 'echo') noteAnswer(seen.mac, nowUs());
    else if (announcements.length < announcementLimit) recordAnnouncement(seen);
  }
}

function noteAnswer(mac: string, at: number): void {
  let owner = macs.indexOf(mac);
  if (owner === -1) owner = macs.push(mac) - 1;
  const previous = (count - 1) % capacity;
  const changed = count === 0 || owners[previous] !== owner;
  if (changed || silentSince !== undefined) {
    tell({ event: 'answers', atUs: at, mac, silentMs: count === 0 ? 0 : (at - times[previous]!) / 1000 });
    silentSince = undefined;
  }
  times[count % capacity] = at;
  owners[count % capacity] = owner;
  count += 1;
}

function recordAnnouncement(seen: NonNullable<ReturnType<typeof reader.read>>): void {
  const atUs = nowUs();
  if (seen.kind === 'neighbour advertisement') announcements.push({ atUs, mac: seen.mac, kind: 'advertisement' });
  if (seen.kind !== 'arp' || seen.senderAddress !== target) return;
  if (seen.senderAddress === seen.targetAddress) announcements.push({ atUs, mac: seen.mac, kind: 'gratuitous' });
  else if (seen.operation === 2) announcements.push({ atUs, mac: seen.mac, kind: 'answer' });
}

function detectOutage(now: number): void {
  if (count === 0 || silentSince !== undefined) return;
  const last = (count - 1) % capacity;
  if (now - times[last]! < silenceUs) return;
  silentSince = times[last]!;
  tell({ event: 'silent', sinceUs: silentSince, mac: macs[owners[last]!]! });
}

function answer(query: MeasuringQuery): unknown {
  if (query.query === 'outage') return longestOutage(query.fromUs, query.toUs);
  if (query.query === 'moves') return moves(query.fromUs, query.toUs);
  if (query.query === 'owners') return ownerSpells(query.fromUs, query.toUs);
  if (query.query === 'claims')
    return announcements.filter((announcement) => announcement.atUs >= query.fromUs && announcement.atUs <= query.toUs);
  if (query.query === 'stalls') return stalls.filter((stall) => stall.atUs >= query.fromUs && stall.atUs <= query.toUs);
  return late;
}

/** Returns the longest outage in the window. It counts in full even if it extends beyond the window. */
function longestOutage(fromUs: number, toUs: number): OutageAnswer {
  let best: OutageAnswer = { ms: 0, fromUs, toUs: fromUs, open: false, answers: 0 };
  let answers = 0;
  const end = Math.min(toUs, nowUs());
  for (let index = Math.max(1, count - capacity + 1, firstSince(fromUs)); index <= count; index += 1) {
    const before = times[(index - 1) % capacity]!;
    const open = index === count;
    const after = open ? end : times[index % capacity]!;
    if (before > end) break;
    if (!open && after <= end) answers += 1;
    if ((after - before) / 1000 <= best.ms) continue;
    const mac = (at: number) => macs[owners[at % capacity]!]!;
    const known = { ms: (after - before) / 1000, fromUs: before, toUs: after, before: mac(index - 1), answers: 0 };
    best = open ? { ...known, open: true } : { ...known, after: mac(index), open: false };
  }
  return { ...best, answers };
}

/** Returns the outages after which another machine answered. */
function moves(fromUs: number, toUs: number): OutageAnswer[] {
  const spells = ownerSpells(fromUs, toUs);
  return spells.slice(1).map((after, index) => {
    const before = spells[index]!;
    const ms = (after.fromUs - before.toUs) / 1000;
    return {
      ms,
      fromUs: before.toUs,
      toUs: after.fromUs,
      before: before.mac,
      after: after.mac,
      open: false,
      answers: 0,
    };
  });
}

function ownerSpells(fromUs: number, toUs: number): OwnerSpell[] {
  const spells: OwnerSpell[] = [];
  for (let index = firstSince(fromUs); index < count; index += 1) {
    const at = times[index % capacity]!;
    if (at > toUs) break;
    const mac = macs[owners[index % capacity]!]!;
    const last = spells.at(-1);
    if (last?.mac === mac) spells[spells.length - 1] = { ...last, toUs: at, answers: last.answers + 1 };
    else spells.push({ mac, fromUs: at, toUs: at, answers: 1 });
  }
  return spells;
}

/** Returns the number of the first reply at or after `us`, without scanning all earlier replies. */
function firstSince(us: number): number {
  let low = Math.max(0, count - capacity);
  for (let high = count; low < high;) {
    const middle = Math.floor((low + high) / 2);
    if (times[middle % capacity]! < us) low = middle + 1;
    else high = middle;
  }
  return low;
}

function tell(event: ProbeEvent): void {
  say(event);
}
