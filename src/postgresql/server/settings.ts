/** Writes the managed settings to a file beside postgresql.conf, and ensures that no other file overrides them. */
import { dirname, join } from 'node:path';
import { managedFileName, parseSetting, readConfiguration, readSettings, settingLines } from './configuration.ts';
import { limitSettings } from './control-data.ts';
import { ServerError } from './outcome.ts';
import { replicaSlot } from './slots.ts';
import { recoveryTargets } from './start-settings.ts';
import type { ControlData, Installation, ServerOptions } from './types.ts';
import { appendText, readText, replaceFile } from './user-files.ts';

export type Mode =
  | { readonly role: 'standby'; readonly conninfo: string; readonly syncsSlots?: boolean }
  | { readonly role: 'primary'; readonly isSynchronous: boolean; readonly recyclesWal?: boolean };

export const detached: Mode = { role: 'standby', conninfo: '' };

type Values = ReadonlyMap<string, string>;

/** These shorten a rejoin, and apply unless the administrator has set a value. */
const defaultsFor = (mode: Mode, version: number): Record<string, string> => ({
  // pg_rewind copies every file in pg_wal, including up to max_wal_size of segments that only await their reuse.
  // But commits stall while a segment is created, so a primary recycles once its peer has joined.
  wal_recycle: mode.role === 'primary' && mode.recyclesWal ? 'on' : 'off',
  ...(version >= 14 && { recovery_init_sync_method: 'syncfs' }),
});

/** `own` holds the administrator's values. */
export function managedSettings(
  mode: Mode,
  own: Values,
  { maxRetainedWalMb, replicaTimeoutMs }: Pick<ServerOptions, 'maxRetainedWalMb' | 'replicaTimeoutMs'>,
): Record<string, string> {
  const required = (name: string, value: string, stronger: string): Record<string, string> => ({
    [name]: own.get(name)?.toLowerCase() === stronger ? stronger : value,
  });
  return {
    ...required('wal_level', 'replica', 'logical'),
    ...required('synchronous_commit', 'on', 'remote_apply'),
    // A standby has this setting too, so that it is active from the first commit after a promotion.
    synchronous_standby_names: mode.role === 'standby' || mode.isSynchronous ? replicaSlot : '',
    primary_conninfo: mode.role === 'standby' ? mode.conninfo : '',
    primary_slot_name: replicaSlot,
    hot_standby: 'on',
    fsync: 'on',
    full_page_writes: 'on',
    wal_log_hints: 'on',
    // Version 16 has removed this setting.
    ...(own.has('promote_trigger_file') && { promote_trigger_file: '' }),
    recovery_min_apply_delay: '0',
    max_slot_wal_keep_size: `${maxRetainedWalMb}MB`,
    wal_sender_timeout: `${replicaTimeoutMs}ms`,
    wal_receiver_timeout: `${replicaTimeoutMs}ms`,
    wal_receiver_status_interval: '1s',
  };
}

const slotList = 'synchronized_standby_slots';
const quoted = (value: string): string => `'${value.replace(/['\\]/g, '$&$&')}'`;

/** The consumer of a failover slot must not receive a change that the replica lacks, nor wait for an absent replica. */
function slotSettings(mode: Mode, own: Values): Record<string, string> {
  const listed = (own.get(slotList) ?? '').split(',').map((name) => name.trim().toLowerCase());
  const others = listed.filter((name) => name !== '' && name !== replicaSlot);
  const waits = (mode.role === 'standby' || mode.isSynchronous) && own.get('wal_level')?.toLowerCase() === 'logical';
  return {
    [slotList]: [...others, ...(waits ? [replicaSlot] : [])].join(','),
    ...(mode.role === 'standby' && mode.syncsSlots && { sync_replication_slots: 'on', hot_standby_feedback: 'on' }),
  };
}

const managedFile = ({ config }: Installation): string => join(dirname(config), managedFileName);

/** A detached standby has the settings of a synchronous primary, and is returned as that. */
export function writtenMode(installation: Installation): Mode | undefined {
  const { values } = readSettings(installation.user, [managedFile(installation)]);
  const [conninfo, names] = [values.get('primary_conninfo'), values.get('synchronous_standby_names')];
  if (conninfo === undefined || names === undefined) return undefined;
  if (conninfo === '')
    return { role: 'primary', isSynchronous: names !== '', recyclesWal: values.get('wal_recycle') === 'on' };
  return { role: 'standby', conninfo, syncsSlots: values.has('sync_replication_slots') };
}

/** Returns the settings that must be higher than the administrator's, for a standby of a primary with these limits. */
export function raisedLimits(own: Values, ...primaries: readonly ControlData['limits'][]): Record<string, number> {
  const least: ControlData['limits'] = { max_wal_senders: 4, max_replication_slots: 4 };
  const raised: Record<string, number> = {};
  for (const { name, byDefault } of [...limitSettings, { name: 'max_replication_slots', byDefault: 10 }]) {
    const needed = Math.max(...[least, ...primaries].map((limits) => limits[name] ?? 0));
    if (needed > Number(own.get(name) ?? byDefault)) raised[name] = needed;
  }
  return raised;
}

/** Returns whether a file has changed. The managed one is not flushed to disk, because every start writes it again. */
export function writeSettings(options: ServerOptions, mode: Mode): boolean {
  const { installation } = options;
  const own = readConfiguration(installation).values;
  const settings = {
    ...managedSettings(mode, own, options),
    ...(installation.version >= 17 && slotSettings(mode, own)),
  };
  const unset = Object.entries(defaultsFor(mode, installation.version)).filter(([name]) => !own.has(name));
  const lines = [...Object.entries(settings), ...unset].map(([name, value]) => `${name} = ${quoted(value)}\n`);
  const text = `# Pairbeat rewrites this file. Put your own settings in postgresql.conf.\n${lines.join('')}`;
  const wasIncluded = !ensureInclude(installation, settings);
  if (!wasIncluded)
    options.log('info', `Added the include of ${managedFileName} to the end of ${installation.config}.`);
  const wasCurrent = readText(installation.user, managedFile(installation))?.trimEnd() === text.trimEnd();
  replaceFile(installation.user, managedFile(installation), Buffer.from(text), { mode: 0o644 });
  return removeOverrides(options, { ...settings, ...recoveryTargets }) || !wasIncluded || !wasCurrent;
}

/** The last value of a setting counts, so the include is appended again if a later line could override a managed one. */
function ensureInclude({ user, config }: Installation, managed: Readonly<Record<string, string>>): boolean {
  const text = readText(user, config);
  if (text === undefined)
    throw new ServerError('bad-configuration', `${config} does not exist. Restore it, or set config.`);
  const last = settingLines(text)
    .map(parseSetting)
    .findLast((setting) => setting !== undefined && (setting[0].startsWith('include') || setting[0] in managed));
  if (last?.[1] === managedFileName) return false;
  const line = `\ninclude_if_exists = '${managedFileName}'\t# Added by Pairbeat. Keep this line last.\n`;
  appendText(user, config, line);
  return true;
}

function removeOverrides({ installation, log }: ServerOptions, settings: Readonly<Record<string, string>>): boolean {
  const file = join(installation.pgdata, 'postgresql.auto.conf');
  // Latin-1 keeps the bytes of the other lines, whatever their encoding is.
  const lines = readText(installation.user, file, 'latin1')?.split('\n') ?? [];
  const overrides = (line: string): boolean => {
    const [name, value] = parseSetting(line) ?? ['', ''];
    return name in settings && settings[name] !== value.toLowerCase();
  };
  const names = lines.filter(overrides).map((line) => parseSetting(line)?.[0]);
  if (names.length === 0) return false;
  // The list of slots may also name the administrator's own standbys, which no other file has.
  const list = settings[slotList] ?? '';
  const kept =
    names.includes(slotList) && list !== '' && list !== replicaSlot ? [`${slotList} = ${quoted(list)}\n`] : [];
  const rest = Buffer.from(
    [...lines.filter((line) => line !== '' && !overrides(line)).map((line) => `${line}\n`), ...kept].join(''),
    'latin1',
  );
  replaceFile(installation.user, file, rest, { mode: 0o600, flush: true });
  log('warning', `Removed settings that Pairbeat manages from ${file}: ${names.join(', ')}.`);
  return true;
}
