/** Decides which of the opened files must be equal on both hosts, and finds those that are not. */
import { basename } from 'node:path';
import { digestsOf } from '../compare/content.ts';
import { isConfigurationFile, isExcluded, isPackaged } from '../compare/paths.ts';
import { isLog } from '../units/provided-paths.ts';
import type { FileFacts } from './script.ts';

const temporary = /^\/(tmp|var\/(tmp|spool|mail))\/|\/\.?(cache|tmp|temp|sessions?)\/|\.(pid|lock|pyc)$/;
/** The C library and PAM read these for every program, and each host has its own. */
const ofSystem = /^\/etc\/(ld\.so\.|nsswitch\.conf|pam\.d\/|security\/|login\.defs|passwd|group)|\/ssl-cert-snakeoil\./;
/** Two builds of one source differ. */
const compiled = /\.(so(\.[\d.]+)?|node)$/;

/** Python opens a cached translation in place of its source. */
export const sourceOf = (path: string): string => path.replace(/__pycache__\/([^/.]+)\.[^/]*\.pyc$/, '$1.py');

export function comparisonOf(path: string): 'content' | 'presence' | 'none' {
  if (isExcluded(path) || ofSystem.test(path) || temporary.test(path) || isLog(path)) return 'none';
  if (isPackaged(path) || compiled.test(path)) return 'presence';
  return path.startsWith('/var/lib/') && !isConfigurationFile(path) ? 'none' : 'content';
}

export interface FileDifference {
  readonly resource: string;
  readonly path: string;
  /** What the passive host has done with the file. */
  readonly kind: 'missing' | 'changed' | 'added' | 'unused';
  /** It changes whenever either host changes the file. */
  readonly state: string;
}

type Files = Readonly<Record<string, FileFacts>>;
type Entry = readonly [path: string, facts: FileFacts];

/** A release may lie in a folder of another name, and a patch may change the version in the name of a library. */
const identitiesOf = ([path, { digests }]: Entry): string[] =>
  digests.length === 0
    ? [basename(path).replace(/[.-]?\d+/g, '')]
    : digests.map((digest) => `${basename(path)} ${digest}`);

function matcherOf(files: readonly Entry[]): (file: Entry) => boolean {
  const identities = new Set(files.flatMap(identitiesOf));
  return (file) => identitiesOf(file).some((identity) => identities.has(identity));
}

/** Empty files and lookup tables all have this digest, so it identifies no file. */
const blankDigest = digestsOf('').literal;

/** The kernel reports the target of a link, so a copy in place of the link is the same content under another name. */
function renamedAmong(ofControl: readonly Entry[], ofPassive: readonly Entry[]): Set<string> {
  const within = (files: readonly Entry[], others: readonly Entry[]): string[] => {
    const contents = new Set(
      others.flatMap(([, { digests }]) => digests.filter((one) => !blankDigest.startsWith(one))),
    );
    return files.flatMap(([path, { digests }]) => (digests.some((digest) => contents.has(digest)) ? path : []));
  };
  return new Set([...within(ofControl, ofPassive), ...within(ofPassive, ofControl)]);
}

/** `hasServed`: the passive host's services have all started and answered. */
export function differingFiles(control: Files, passive: Files, hasServed: boolean): FileDifference[] {
  const opened = Object.entries(passive).filter(([, { openedBy }]) => openedBy !== undefined);
  const [isInControl, isInPassive] = [matcherOf(Object.entries(control)), matcherOf(opened)];
  const unmatched = opened.filter((file) => file[1].digests.length > 0 && !isInControl(file));
  const unloaded = Object.entries(control).filter((file) => file[1].openedBy !== undefined && !isInPassive(file));
  const renamed = renamedAmong(
    unloaded.filter(([path]) => passive[path]?.openedBy === undefined),
    unmatched.filter(([path]) => !(path in control)),
  );
  const lacking = unloaded.flatMap(([path, facts]): FileDifference[] => {
    if (facts.openedBy === undefined || renamed.has(path)) return [];
    const substitute = unmatched.find(([other]) => !(other in control) && basename(other) === basename(path))?.[1];
    const found = substitute ?? passive[path];
    // A service that has stopped early, or loads lazily, has merely not opened the file.
    const isEqual = found !== undefined && isInControl([path, found]);
    if (isEqual && !(hasServed && path.startsWith('/etc/') && !found.mayBeOpened)) return [];
    const state = `${facts.digests[0]} ${found?.digests[0]}`;
    const kind = found === undefined ? 'missing' : isEqual ? 'unused' : 'changed';
    return [{ resource: facts.openedBy, path, kind, state }];
  });
  // A host without warm caches reads more files, so only further configuration counts.
  const added = unmatched
    .filter(([path]) => path.startsWith('/etc/') && !(path in control) && !renamed.has(path))
    .map(
      ([path, { openedBy = '', digests }]): FileDifference => ({
        resource: openedBy,
        path,
        kind: 'added',
        state: `${digests[0]}`,
      }),
    );
  return [...lacking, ...added];
}
