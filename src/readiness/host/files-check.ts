/** Notices changes of the paths of `pairbeat add files`, asks the daemon to have them copied, and reports trouble. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { uptime } from 'node:os';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { isWithin } from '../../core/kept-files/entries.ts';
import { readMarks } from '../../io/kept-files/marks.ts';
import * as records from '../../io/kept-files/records.ts';
import { digestOf, stampOf } from '../../io/kept-files/walk.ts';
import type { ReadinessFinding } from '../../protocol/readiness.ts';
import type { Check, CheckContext, CheckResult, Host } from '../check.ts';
import { markCondition } from './sender-condition.ts';

interface ForPeer {
  readonly paths: readonly string[];
  /** The digests of the paths' metadata, of their agreements, and of the trouble. */
  readonly stamp: string;
  readonly agreed: string;
  readonly trouble: string;
  readonly isSettled: boolean;
}

const parseForPeer: JsonParser<ForPeer> = jsonParser({ type: 'object', required: ['paths', 'stamp', 'agreed'] });
const retrySeconds = 40;
const lateSeconds = 150;
const versionsShown = 5;
const journalMsMax = 60_000;

function keptPaths({ directories }: Pick<Host, 'directories'>): string[] | undefined {
  try {
    return records.pathsOf(records.readSets(directories));
  } catch {
    return undefined;
  }
}

/** Returns a test for the files about which this check reports, so that a copy under way is no difference. */
export function keptFileTest(host: Pick<Host, 'directories'>): (name: string) => boolean {
  const paths = keptPaths(host) ?? [];
  const isKept = (name: string): boolean => paths.some((path) => isWithin(path, name));
  return (name) => isKept(name) && (!existsSync(name) || isKept(realpathSync.native(name)));
}

const warning = (text: string): ReadinessFinding => ({ level: 'warning', text });

function findingOf({ text, finding, output }: records.Trouble): ReadinessFinding {
  if (output === undefined) return { ...warning(finding), output: finding, summary: 'A copy of files has failed' };
  return output === '' ? warning(finding) : { ...warning(text), output, summary: finding };
}

export const filesCheck: Check = {
  name: 'files',
  run(context) {
    const paths = keptPaths(context);
    if (paths !== undefined && paths.length > 0) return checkPaths(context, paths);
    const text = `${records.settingsFile(context.directories)} is damaged, or another user can change it, so no files are copied. Delete it, and repeat "pairbeat add files"`;
    return { checked: [], findings: paths === undefined ? [warning(text)] : [], forPeer: '' };
  },
};

function checkPaths(context: CheckContext, paths: readonly string[]): CheckResult {
  const { self, peer, directories, fromPeer, isRequested } = context;
  const { agreed, unloaded, trial } = records.readState(directories);
  // A mark whose cause is over makes a copy due at once, which ends the mark.
  const isMarked = markCondition(directories, paths) === undefined && readMarks(directories).length > 0;
  const troubles = records.readTroubles(directories).filter(({ text }) => !(isMarked && text.includes('ENOSPC')));
  const journal = statSync(records.journalFile(directories), { throwIfNoEntry: false });
  const stamps = paths.map((path) => stampOf(path).stamp);
  const own: ForPeer = {
    paths,
    stamp: digestOf(`${stamps}${isMarked || ''}`),
    agreed: digestOf(`${paths.map((path) => agreed[path]?.id).sort()}`),
    trouble: digestOf(JSON.stringify(troubles)),
    isSettled:
      paths.every((path, at) => agreed[path]?.stamp === stamps[at]) &&
      troubles.length + unloaded.length === 0 &&
      (journal ?? trial) === undefined &&
      !isMarked,
  };
  const parsed = parseForPeer(fromPeer ?? '');
  const theirs = parsed.ok ? parsed.value : undefined;
  const isOpen = !own.isSettled || (theirs !== undefined && (!theirs.isSettled || theirs.agreed !== own.agreed));
  const inputs = `${own.stamp}${theirs?.stamp}`;
  const now = uptime();
  const [triedInputs, triedAt = '0', since = ''] = context.memory?.split(' ') ?? [];
  const isDue = isRequested || inputs !== triedInputs || now - Number(triedAt) >= retrySeconds;
  const asksForCopy = isOpen && isDue && (theirs === undefined || records.deciderOf([self, peer]) === self);
  const lacking = fromPeer === undefined ? [] : paths.filter((path) => !theirs?.paths.includes(path));
  const isUnexplained = lacking.length > 0 || (isOpen && theirs !== undefined && troubles.length === 0);
  const openSince = isUnexplained ? since || String(now) : '';
  const openSeconds = openSince === '' ? 0 : now - Number(openSince);
  // Several steps of one copy can fail for the same reason.
  const byText = new Map(troubles.filter(({ nodes }) => nodes.includes(self)).map((one) => [one.text, one]));
  const findings = [...byText.values()].map(findingOf);
  if (journal !== undefined && Date.now() - journal.mtimeMs > journalMsMax)
    findings.push(
      warning(
        `An interrupted copy of files cannot be undone, so old and new files may be mixed. If that lasts, check them, and delete ${records.journalFile(directories)}`,
      ),
    );
  // The peer's report follows a command only after some seconds.
  if (lacking.length > 0 && openSeconds > retrySeconds)
    findings.push(
      warning(`${peer} refuses ${lacking.join(', ')}, which root has not added there. Repeat "pairbeat add files"`),
    );
  if (openSeconds > lateSeconds)
    findings.push(
      warning(
        'Changed files have not been copied for two minutes, perhaps because they keep changing. Run "pairbeat files sync" to see why',
      ),
    );
  const files = {
    paths: paths.map((path, at) => ({
      path,
      agreement: agreed[path]?.stamp === stamps[at] ? agreed[path]?.id : undefined,
    })),
    versions: records.readState(directories).versions.slice(0, versionsShown),
  };
  return {
    checked: [{ what: `copies of ${paths.join(', ')}`, files }],
    findings,
    memory: [...(asksForCopy ? [inputs, now] : [triedInputs, triedAt]), openSince].join(' '),
    forPeer: JSON.stringify(own),
    asksForCopy,
  };
}
