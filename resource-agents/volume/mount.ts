/** Mounts a volume. Most programs acknowledge a write without fsync, so the option `sync` is on unless the writer syncs. */
import type { Problem } from '../../src/core/base/result.ts';
import { databaseSearch, isOnlyDatabase } from '../../src/core/volume/database-folder.ts';
import { drbdDevice, restrictionsIn } from '../../src/core/volume/settings.ts';
import type { AgentResult } from '../context.ts';
import { isYes } from '../define-agent.ts';
import { type Instance, isDone } from './instance.ts';

/** The last examination of the folder. `stamp` changes with the parameter `sync`, and with the folder's top level. */
interface Examination {
  us?: number;
  stamp?: string;
  isSynchronous?: boolean;
  isRunning?: boolean;
}

const pausesUs = { unchanged: 60_000_000, synchronous: 10_000_000 } as const;

const lastExamination = ({ context, settings }: Instance): Examination =>
  context.memory(`volume ${settings.minor} content`, () => ({}));

const optionsOf = async (instance: Instance, ...query: string[]): Promise<string[]> =>
  (await instance.wordsOf('findmnt', '-no', 'OPTIONS', ...query, instance.settings.directory)).join().split(',');

export async function mount(instance: Instance): Promise<AgentResult> {
  const { minor, directory, sync = 'yes', options } = instance.settings;
  const inherited = restrictionsIn(options?.split(',') ?? (await optionsOf(instance, '--target')));
  const all = ['errors=remount-ro', ...(isYes(sync) ? ['sync'] : []), ...inherited];
  lastExamination(instance).us = Number.NEGATIVE_INFINITY;
  return instance.run('mount', '-t', 'ext4', '-o', all.join(), drbdDevice(minor), directory);
}

async function needsSync({ context, settings: { directory, sync } }: Instance): Promise<boolean> {
  if (sync !== undefined) return isYes(sync);
  const found = await context.machine.run('find', databaseSearch(directory));
  return !(found.ok && found.value.exitCode === 0 && isOnlyDatabase(found.value.output));
}

async function remount(instance: Instance, last: Examination): Promise<Problem | undefined> {
  const { minor, directory } = instance.settings;
  const isWanted = await needsSync(instance);
  const options = await optionsOf(instance, '--source', drbdDevice(minor), '--mountpoint');
  last.isSynchronous = options.includes('sync');
  if (!options.includes('rw') || last.isSynchronous === isWanted) return undefined;
  const option = isWanted ? 'sync' : 'async';
  const changed = await instance.run('mount', '-o', `remount,${option}`, '--options-source=mtab', directory);
  if (!isDone(changed)) return { code: 'command-failed', fields: { command: 'A remount', reason: changed.reason! } };
  last.isSynchronous = isWanted;
  instance.context.log('info', { code: 'volume-remounted', fields: { directory, option } });
  // The option does not apply to earlier writes.
  if (isWanted) await instance.run('sync', '--file-system', directory);
  return undefined;
}

/** Keeps `sync` in step with the folder's content. The monitor does not wait for that, because DRBD may hold all I/O. */
export function adjustSync(instance: Instance): Promise<void> {
  const { context, settings } = instance;
  const last = lastExamination(instance);
  const stamp = `${settings.sync} ${context.machine.resident('volume').modifiedMs(settings.directory)}`;
  const pauseUs = stamp === last.stamp ? pausesUs.unchanged : last.isSynchronous ? pausesUs.synchronous : 0;
  return context.detach(async () => {
    if (last.isRunning || context.nowUs() - (last.us ?? Number.NEGATIVE_INFINITY) < pauseUs) return undefined;
    Object.assign(last, { us: context.nowUs(), stamp, isRunning: true });
    return remount(instance, last).finally(() => Object.assign(last, { isRunning: false }));
  });
}
