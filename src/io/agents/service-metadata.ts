/**
 * Makes OCF metadata for the agent classes that have none of their own: systemd units, init scripts, and Heartbeat's
 * resource scripts. Clients such as pcs refuse to create a resource whose agent has no metadata, and take the default
 * operations from it.
 */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { execaSync } from 'execa';
import { metaData } from '../../../resource-agents/meta-data.ts';
import { findCalledAgent } from './script-lookup.ts';
import { unitName } from './systemctl.ts';

export interface Service {
  /** The full name of a systemd unit, or the path of a script. */
  readonly file: string;
  readonly isUnit: boolean;
}

const directories = { ocfRoot: '/usr/lib/ocf', initDir: '/etc/init.d', haDir: '/etc/ha.d' };
const unitFolders = ['/etc/systemd/system', '/run/systemd/system', '/usr/lib/systemd/system', '/lib/systemd/system'];
const scriptBytesMax = 1 << 20;
/** systemd itself waits 90 s for a start or stop, so a shorter timeout would cut off a unit that may yet succeed. */
const unitTimeoutSeconds = 100;
const scriptTimeoutSeconds = 15;

/** Returns the unit or script that the cluster would use for this class and type. A unit need not be installed. */
export function findService(standard: string, type: string): Service | undefined {
  if (standard === 'ocf') return undefined;
  const call = { resource: type, class: standard, type, parameters: {} };
  const found = findCalledAgent({ written: type, kind: 'call', type, args: [] }, call, directories);
  if (!found.ok) return undefined;
  const { file, convention } = found.value;
  return convention === 'unit' ? { file: unitName(file) ?? file, isUnit: true } : { file, isUnit: false };
}

/** Returns the metadata as XML, or undefined if the unit or script is not installed. */
export function serviceMetadata(standard: string, type: string): string | undefined {
  const service = findService(standard, type);
  if (service === undefined) return undefined;
  const { file, isUnit } = service;
  const description = isUnit ? describeUnit(file) : describeScript(file);
  if (description === undefined) return undefined;
  const summary = `${isUnit ? 'systemd unit' : 'script'} ${file}`;
  const timeoutSeconds = isUnit ? unitTimeoutSeconds : scriptTimeoutSeconds;
  return metaData({
    name: type,
    version: '0.1',
    summary,
    // XML cannot hold control characters.
    description: description.replace(/\p{Cc}/gu, ' ').trim() || summary,
    parameters: [],
    actions: [
      ...['start', 'stop', 'status'].map((name) => ({ name, timeoutSeconds })),
      { name: 'monitor', timeoutSeconds, intervalSeconds: isUnit ? 60 : 15 },
      { name: 'meta-data', timeoutSeconds: 5 },
    ],
  });
}

/** Returns the unit's `Description=`, or undefined if there is no such unit. */
function describeUnit(unit: string): string | undefined {
  const options = { timeout: 10_000, reject: false };
  const { stdout = '' } = execaSync('systemctl', ['show', '--property=LoadState,Description', '--', unit], options);
  const state = /^LoadState=(.*)$/m.exec(stdout)?.[1];
  if (state !== undefined) return state === 'not-found' ? undefined : descriptionIn(stdout);
  // systemd does not answer, as in a container or while an image is built. An instance is defined by its template.
  const names = [unit, unit.replace(/@.*(?=\.\w+$)/, '@')];
  const file = unitFolders.flatMap((folder) => names.map((name) => `${folder}/${name}`)).find(existsSync);
  return file === undefined ? undefined : descriptionIn(readSmallFile(file));
}

const descriptionIn = (text: string): string => /^Description=(.*)$/m.exec(text)?.[1] ?? '';

/** Returns the short description from the LSB header of an init script, or '' if it has none. */
const describeScript = (file: string): string =>
  /^#[ \t]*Short-Description:(.*)$/m.exec(readSmallFile(file))?.[1] ?? '';

function readSmallFile(file: string): string {
  try {
    return statSync(file).size > scriptBytesMax ? '' : readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}
