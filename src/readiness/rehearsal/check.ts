/** Reports the result of the last rehearsal, and asks the daemon for the next one when that is due. */
import { lstatSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { isLocked } from '../../io/files/command-lock.ts';
import { deciderOf } from '../../io/kept-files/records.ts';
import { type Acceptance, isNamedBy, type ReadinessFinding } from '../../protocol/readiness.ts';
import { clientTestsFolder, isAccepted, type RehearsedResource } from '../../protocol/rehearsal.ts';
import type { Check, CheckContext, Host } from '../check.ts';
import { publicNames } from '../compare/differences.ts';
import { entriesOf, listOf } from '../units/unit-files.ts';
import { isChosen, type Records, readRehearsal, writeRehearsal } from './record.ts';

interface ForPeer {
  readonly setting: Records['setting'];
  readonly state: 'current' | 'due' | 'busy';
}

const parseForPeer: JsonParser<ForPeer> = jsonParser({
  type: 'object',
  required: ['setting', 'state'],
  properties: { setting: { type: 'object', required: ['serial', 'isOn'] } },
});

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
/** A repair may change nothing that is watched. */
const repeatMs = 15 * minuteMs;
/** A package manager or a deployment may still be at work. */
const quietMs = 20_000;
/** Files that keep changing cause this many rehearsals at once, and then one per hour. */
export const burstMax: number = 6;
const systemFiles = ['/var/lib/dpkg/status', '/var/lib/rpm/rpmdb.sqlite', '/etc/passwd', '/etc/group', '/etc/hosts'];

/** The folders show a new file and a link to another release. Those at the top change for other reasons. */
function lastChangeMs({ directories, services }: Host, watched: readonly string[]): number {
  const tests = join(directories.haDir, clientTestsFolder);
  const paths = new Set([...systemFiles, ...watched]);
  for (const path of paths) if (/^\/(?!var\/\w+\/[^/]+$)[^/]+\/[^/]+\//.test(path)) paths.add(dirname(path));
  const units = services.flatMap(({ properties }) => listOf(properties, 'FragmentPath', 'DropInPaths'));
  const times = [
    ...paths,
    ...units,
    join(directories.stateDir, 'requests.json'),
    tests,
    ...entriesOf(tests).map((name) => join(tests, name)),
  ].map((path) => {
    try {
      return lstatSync(path, { throwIfNoEntry: false })?.ctimeMs ?? 0;
    } catch {
      return 0;
    }
  });
  const nowMs = Date.now();
  return Math.max(0, ...times.filter((atMs) => atMs <= nowMs));
}

function acceptedAfter(
  acceptance: Acceptance | undefined,
  stateDir: string,
  result: Records['result'],
): Records['accepted'] {
  const stored = readRehearsal(stateDir, 'accepted');
  if (acceptance === undefined || acceptance.scope === 'always') return stored;
  const isMeant = (item: string): boolean =>
    acceptance.names.length === 0 || acceptance.names.some((name) => isNamedBy(name, item));
  const warnings = result.resources.flatMap(({ findings }) => findings).filter(({ level }) => level === 'warning');
  const present = acceptance.scope === 'present' ? warnings.flatMap(({ items }) => Object.entries(items)) : [];
  const kept = Object.entries(stored).filter(([item]) => acceptance.scope === 'present' || !isMeant(item));
  const accepted = Object.fromEntries([...kept, ...present.filter(([item]) => isMeant(item))].slice(-1000));
  if (JSON.stringify(accepted) !== JSON.stringify(stored)) writeRehearsal(stateDir, 'accepted', accepted);
  return accepted;
}

function findingsOf(one: RehearsedResource, context: CheckContext, isOutdated: boolean): ReadinessFinding[] {
  const { resource, node, reason, output } = one;
  const scope = resource === undefined ? {} : { resource };
  // A host that has taken the resource over is judged by its monitor.
  const isPassive = node === context.self && !context.resources.some(({ id, isActive }) => id === resource && isActive);
  const findings = one.findings.flatMap(({ kind, items, ...finding }): ReadinessFinding[] => {
    if (kind === 'files') return [{ ...finding, ...scope, differences: publicNames(Object.keys(items)) }];
    // An administrator may just have repaired the host.
    return isPassive ? [{ ...finding, ...scope, ...(isOutdated && { level: 'warning' }) }] : [];
  });
  const note = {
    ...scope,
    level: 'note',
    text: `The rehearsal cannot judge it: ${reason}`,
    ...(output && { output }),
  } as const;
  return findings.length === 0 && reason !== undefined && isPassive ? [note] : findings;
}

export const rehearsalCheck = (acceptance: Acceptance | undefined): Check => ({
  name: 'rehearsal',
  async run(context) {
    const { self, peer, directories } = context;
    const { stateDir, runDir } = directories;
    const parsed = parseForPeer(context.fromPeer ?? '');
    const theirs = parsed.ok ? parsed.value : undefined;
    const stored = readRehearsal(stateDir, 'setting');
    const rank = ({ serial, isOn }: Records['setting']): number => 2 * serial + Number(isOn);
    const setting = theirs !== undefined && rank(theirs.setting) > rank(stored) ? theirs.setting : stored;
    if (setting !== stored) writeRehearsal(stateDir, 'setting', setting);
    const result = readRehearsal(stateDir, 'result');
    const accepted = acceptedAfter(acceptance, stateDir, result);
    const ids = [undefined, ...[...context.resources, ...context.services].map(({ id }) => id)];
    const resources = result.resources
      .filter(({ resource }) => ids.includes(resource))
      .map((one) => ({
        ...one,
        findings: one.findings.filter((finding) => !isAccepted(finding, accepted, context.isAlwaysAccepted)),
      }));
    const nowMs = Date.now();
    const [lastMs = 0] = result.startedMs;
    const ageMs = Math.abs(nowMs - lastMs);
    const changedMs = setting.isOn || ageMs < 24 * hourMs ? lastChangeMs(context, result.watched) : 0;
    const isNew = context.services.some(
      (one) => (one.isActive || one.isActiveAtPeer) && !result.covered.includes(one.id),
    );
    const isOutdated = result.isOutdated === true || changedMs > lastMs || isNew || ageMs > 24 * hourMs;
    const hasFindings = resources.some(({ findings }) => findings.length > 0);
    const isWanted = isOutdated || ageMs > (hasFindings ? repeatMs : Number.POSITIVE_INFINITY);
    const isBurst = nowMs - (result.startedMs[burstMax - 1] ?? 0) < burstMax * hourMs;
    const gapMs = !isBurst ? minuteMs : hasFindings ? repeatMs : hourMs;
    const isDue =
      setting.isOn && isWanted && ageMs > gapMs && (nowMs - changedMs > quietMs || (ageMs > hourMs * 24 && lastMs > 0));
    const state = setting.isOn && (await isLocked(runDir)) ? 'busy' : isDue ? 'due' : 'current';
    const states = [state, theirs?.state ?? 'busy'];
    const asksForRehearsal =
      deciderOf([self, peer]) === self && states.includes('due') && !states.includes('busy') && !context.isRequested;
    const shown = setting.isOn || !isOutdated ? resources : [];
    const passed = shown.filter(({ node, findings, reason }) => node === self && findings.length === 0 && !reason);
    return {
      checked: passed.map(({ resource }) => ({ ...(resource !== undefined && { resource }), what: 'rehearsal' })),
      findings: shown.flatMap((one) => findingsOf(one, context, isOutdated)),
      forPeer: JSON.stringify({ setting, state } satisfies ForPeer),
      rehearsal: {
        isOn: setting.isOn,
        isChosen: isChosen(setting),
        passedMs: result.passedMs,
        ...(lastMs > 0 && { lastMs }),
      },
      asksForRehearsal,
    };
  },
});
