/**
 * Whether silence alone permits a takeover belongs to the pair, not to one of its files: while either node has fence
 * devices, both start nothing of a silent peer without a proof (S8). So each tells the other, with every keepalive
 * (`pbprot`), by which rule it goes, and whether it could fence: with which device, and when that last answered.
 *
 * The rule of a silence is the one that held when it began. What a reload takes away meanwhile, and what a restarted daemon
 * no longer finds in its files, ends nothing: only the peer itself, an operator or a device does. So the rule is on disk.
 */

import { type Microseconds, usPerSecond } from '../../base/types.ts';
import { type Field, type Message, textOf } from '../../transport/codec/message.ts';
import type { NodeState } from '../state.ts';
import { needsProof } from '../state.ts';
import { deviceHasLied, liars } from './devices.ts';
import { healthOf } from './fencing-state.ts';
import type { FencingRule, FencingWord, PeerFencingWord } from './fencing-word.ts';
import { abilities } from './fencing-word.ts';

export function ownWord(state: NodeState): FencingWord {
  const settings = state.options.fencing;
  const word = { needsProof: needsProof(state), device: '', saidUs: 0 };
  if (settings === undefined) return { ...word, ability: 'unconfigured' };
  const health = settings.devices.map(({ name }) => ({ name, ...healthOf(state.fencing, name) }));
  for (const [said, ability] of [
    ['ok', 'works'],
    ['unknown', 'unasked'],
    ['failing', 'failing'],
    ['lied', 'lied'],
  ] as const) {
    const device = health.find((one) => one.state === said);
    if (device !== undefined) return { ...word, ability, device: device.name, saidUs: device.saidUs };
  }
  return { ...word, ability: 'none' };
}

export function fencingFields(state: NodeState): Field[] {
  const { livedThrough } = state.fencing;
  const lives = livedThrough === 0 ? [] : [{ name: 'pbalive', value: livedThrough.toString(16) }];
  return [{ name: 'pbprot', value: ruleText(state) }, ...lives];
}

function ruleText(state: NodeState): string {
  const { needsProof: proof, ability, device, saidUs } = ownWord(state);
  if (!proof) return 'silence';
  const age = saidUs === 0 ? '-' : String(Math.floor((state.nowUs - saidUs) / usPerSecond));
  return `proof ${ability} ${age} ${device}`.trimEnd();
}

/** The same without an age that grows: has there been anything new to tell since the last keepalive? */
export function fencingWordText(state: NodeState): string {
  const { needsProof: proof, ability, device, saidUs } = ownWord(state);
  return `${proof} ${ability} ${device} ${saidUs} ${state.fencing.livedThrough}`;
}

/** A status of the peer's present incarnation. */
export function readFencingWord(state: NodeState, status: Message): void {
  const { fencing, peer } = state;
  fencing.waitsOn = false;
  readLife(state, status);
  const text = textOf(status, 'pbprot');
  if (text !== fencing.peerSaid || fencing.peerWord === undefined) {
    fencing.peerSaid = text;
    fencing.peerWord = decode(text, state.nowUs);
  }
  const theirs = isConfigured(fencing.peerWord) || (text === undefined && state.exchange.theirs?.some(isFenceLine));
  // Read at once; given up only together with a peer that knows this node as it is now.
  if (theirs === true || state.options.fencing !== undefined) fencing.pairNeedsProof = true;
  else if (peer.fresh || peer.product === 'heartbeat') fencing.pairNeedsProof = false;
}

/** The incarnation that a device of ours confirmed to be off has lived to read it: that device is not believed any more. */
function readLife(state: NodeState, status: Message): void {
  const { struck } = state.fencing;
  const lived = textOf(status, 'pbalive');
  if (struck === undefined || lived === undefined || Number.parseInt(lived, 16) !== struck.generation) return;
  state.fencing.struck = undefined;
  deviceHasLied(state, struck.device);
}

const isFenceLine = (line: string): boolean => /^stonith(_host)? /.test(line);

const isConfigured = (word: PeerFencingWord): boolean => word.ability !== 'unconfigured' && word.ability !== 'untold';

function decode(text: string | undefined, nowUs: Microseconds): PeerFencingWord {
  if (text === 'silence') return { needsProof: false, ability: 'unconfigured', device: '', saidUs: 0 };
  const match = /^proof ([a-z]+) (-|\d{1,9})(?: ([!-~]{1,200}))?$/.exec(text ?? '');
  const ability = abilities.find((name) => name === match?.[1]);
  if (match === null || ability === undefined) return { ability: 'untold' };
  const saidUs = match[2] === '-' ? 0 : Math.max(1, nowUs - Number(match[2]) * usPerSecond);
  return { needsProof: true, ability, device: match[3] ?? '', saidUs };
}

/**
 * A reload, before its settings are taken up. While the peer is silent, or has not been heard since the start, the rule of
 * before goes on.
 */
export function keepRule({ peer, fencing, options }: NodeState): void {
  if (peer.presence === 'left') fencing.pairNeedsProof = false;
  else if (options.fencing !== undefined) fencing.pairNeedsProof = true;
  if (peer.presence === 'never' && options.fencing?.waitForAll === true) fencing.waitsOn = true;
}

/** The last part of a step: the rule outlives the daemon. */
export function recordRule(state: NodeState): void {
  const { fencing } = state;
  const content = ruleRecord(needsProof(state), liars(state));
  if (content === fencing.ruleRecorded) return;
  fencing.ruleRecorded = content;
  state.effects.push({ type: 'persist', recordId: state.nextRecordId++, name: 'fencing-rule.json', content });
}

/** What an earlier daemon wrote down. */
export function adoptRule(state: NodeState, rule: FencingRule | undefined): void {
  if (rule === undefined) return;
  state.fencing.pairNeedsProof = rule.needsProof;
  state.fencing.ruleRecorded = ruleRecord(rule.needsProof, rule.liars);
  for (const device of rule.liars)
    if (state.options.fencing?.devices.some(({ name }) => name === device) === true) deviceHasLied(state, device);
}

const ruleRecord = (proof: boolean, lying: readonly string[]): string =>
  JSON.stringify({ needsProof: proof, liars: lying });
