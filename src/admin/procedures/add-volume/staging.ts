/** Fills a new volume outside the cluster. The original still counts, so after any fault the work begins anew. */
import { existsSync, statfsSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { execa } from 'execa';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { isConnected, isInSync } from '../../../core/volume/drbd-state.ts';
import { drbdadmArguments, drbdDevice } from '../../../core/volume/settings.ts';
import { makeDirectoryDurably } from '../../../durable/files.ts';
import { readDrbdState } from '../../../io/health/drbd.ts';
import { lastLines } from '../../ssh.ts';
import { runEach, runProgram } from '../init/systemd.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { onBoth } from '../runner/running-pair.ts';
import type { Notes, TaskContext } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';
import { copySteps } from '../volume/copy-steps.ts';
import { sizeText } from '../volume/disks.ts';
import { volumeSteps } from '../volume/host-steps.ts';
import { noConnection } from './link.ts';
import type { VolumePlan } from './plan.ts';

export interface Staging {
  /** Creates the empty file system, unless this run has it mounted and replicated. */
  prepare(notes: Notes): Promise<Result<unknown>>;
  copy(): Promise<Result<unknown>>;
  verify(): Promise<Result<unknown>>;
  /** Stops DRBD on both hosts. This copy can then be promoted without the peer. */
  finish(): Promise<Result<unknown>>;
  unmount(): Promise<Result<unknown>>;
}

const connectMs = 60_000;
const progressMs = 5000;
/** The exit code of rsync when the running service has deleted a file during the copy. */
const vanished = 24;
/** With `-x`, a subvolume that is created after the check would arrive empty, and pass the comparison. */
const rsyncOptions = ['-aHAX', '--sparse', '--numeric-ids', '--delete', '--modify-window=-1'];

export function stagingOf({ id, settings, content }: VolumePlan, context: TaskContext): Staging {
  const { pair, interrupted, progress } = context;
  const { directory, minor, uuid } = settings;
  const [here, there] = pair.nodes;
  // The mount hides the mode of its own folder, so the parent keeps other users out.
  const target = `${pair.directories.runDir}/volume-staging/new`;
  const isMounted = (): boolean => existsSync(target) && statSync(target).dev !== statSync(dirname(target)).dev;
  const mount = (): Promise<Result<unknown>> =>
    runProgram(['mount', '-t', 'ext4', '-o', 'nosuid,nodev,noexec', drbdDevice(minor), target]);
  const unmount = async (): Promise<Result<unknown>> => (isMounted() ? runProgram(['umount', target]) : success(''));
  const drbdIs = async (test: typeof isInSync): Promise<Result<unknown>> => {
    const state = readDrbdState(minor);
    if (state !== undefined && test(state)) return success(state);
    const copy = await pair.on(there, copySteps).read({ ...settings, id, clone: id });
    return copy.ok ? noConnection(pair, settings, [state, copy.value.state]) : copy;
  };

  async function rsync(...options: string[]): Promise<Result<string>> {
    if (!existsSync(directory)) return success('');
    const { exitCode, stdout, stderr, shortMessage } = await execa(
      'rsync',
      [...rsyncOptions, ...options, '--', `${directory}/`, `${target}/`],
      { env: { LC_ALL: 'C' }, stdin: 'ignore', reject: false, cancelSignal: interrupted },
    );
    const reason = lastLines(stderr || shortMessage || '');
    return exitCode === 0 || exitCode === vanished
      ? success(stdout)
      : failure('volume-copy-failed', { directory, reason });
  }

  async function create(notes: Notes): Promise<Result<unknown>> {
    const isRepeated = notes.get('disks') !== undefined;
    notes.set('disks', 'written');
    makeDirectoryDurably(target, 0o700);
    return inOrder(
      unmount,
      () => pair.on(here, volumeSteps).takeDown(settings),
      // The empty copy would otherwise resynchronize from the peer's earlier one, and then refuse the peer's empty copy.
      () => pair.on(there, volumeSteps).takeDown(settings),
      () => onBoth(pair, volumeSteps, (steps) => steps.bringUp({ ...settings, isRepeated })),
      () => waitFor(context, connectMs, () => drbdIs(isConnected)),
      // Unused blocks need not be equal, so no first resynchronization is needed.
      () => runProgram(['drbdadm', ...drbdadmArguments(minor, 'new-current-uuid', '--clear-bitmap')]),
      () => waitFor(context, connectMs, () => drbdIs(isInSync)),
      () =>
        runEach(runProgram, [
          ['drbdadm', ...drbdadmArguments(minor, 'primary')],
          ['mkfs.ext4', '-q', '-F', '-b4096', '-i16384', '-m1', '-Enodiscard', '-U', uuid, drbdDevice(minor)],
        ]),
      mount,
    );
  }

  /** The new mount makes the comparison read the disk, and not the cache. */
  async function compare(): Promise<Result<unknown>> {
    const mounted = await inOrder(unmount, mount);
    const listed = mounted.ok ? await rsync('--dry-run', '--checksum', '--out-format=%n') : mounted;
    if (!listed.ok || listed.value === '') return listed;
    return failure('volume-copy-differs', { directory, file: listed.value.split('\n')[0]!.slice(0, 200) });
  }

  return {
    prepare: async (notes) => (isMounted() && (await drbdIs(isInSync)).ok ? success(undefined) : create(notes)),
    async copy() {
      const used = (): number => (({ blocks, bfree, bsize }) => (blocks - bfree) * bsize)(statfsSync(target));
      const show = (): void => progress(`${sizeText(Math.min(used(), content.bytes))} of ${sizeText(content.bytes)}`);
      const timer = setInterval(show, progressMs);
      return rsync().finally(() => clearInterval(timer));
    },
    async verify() {
      const first = await compare();
      // A database can change a mapped file without changing its size and time.
      return first.ok || interrupted.aborted ? first : inOrder(() => rsync('--checksum'), compare);
    },
    finish: () =>
      inOrder(
        unmount,
        () => drbdIs(isInSync),
        () => pair.on(there, volumeSteps).takeDown(settings),
        () => pair.on(here, volumeSteps).takeDown(settings),
      ),
    unmount,
  };
}
