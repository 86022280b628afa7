/** The work on one host when `pairbeat remove` gives a volume's disk to systemd. */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { ConfiguredVolume } from '../../../core/volume/configured.ts';
import { markerPath } from '../../../core/volume/settings.ts';
import { makeDirectoryDurably, removeDurably, replaceDurably } from '../../../durable/files.ts';
import { syncFileSystemOf } from '../../../durable/programs.ts';
import { dropInPath } from '../../../io/agents/unit-drop-in.ts';
import { lockDirectory } from '../../../io/files/directory-lock.ts';
import { releaseLink } from '../../../io/volume/esp.ts';
import { systemctl } from '../init/host-changes.ts';
import { runEach, runProgram } from '../init/systemd.ts';
import type { NodeContext, NodeStep, StepTable } from '../runner/node-steps.ts';
import { runningPair } from '../runner/running-pair.ts';
import { waitFor } from '../runner/wait.ts';
import { eraseSignatures, examineDisk, type Metadata, readMetadata } from './disks.ts';
import { restrictionsAt } from './folder.ts';

/** `units` must not start without the folder. */
export type KeptVolume = ConfiguredVolume & { readonly units: readonly string[] };

const unitDir = '/etc/systemd/system';
const origin = '# Written by "pairbeat remove". This folder was a replicated volume.';

/** The empty folder keeps its immutable attribute, so nothing can write there if the mount fails. */
async function mountAlone(
  node: string,
  { id, directory, disks, uuid, units, options = restrictionsAt(dirname(directory)) }: KeptVolume,
  judged: Result<unknown>,
): Promise<Result<unknown>> {
  for (const unit of units) {
    const path = dropInPath(unitDir, unit, `pairbeat-volume-${id}.conf`);
    makeDirectoryDurably(dirname(path), 0o755);
    const text = `${origin}\n[Unit]\nRequiresMountsFor=${directory}\nAssertPathIsMountPoint=${directory}\n`;
    replaceDurably(path, text, 0o644);
  }
  const named = await runProgram(['systemd-escape', '--path', '--suffix=mount', directory]);
  if (!named.ok) return named;
  const [name, device] = [named.value.trim(), disks[node]!];
  const file = `${unitDir}/${name}`;
  if (!existsSync(file) || !(await runProgram(systemctl('is-active', name))).ok) {
    const disk = judged.ok ? await examineDisk(node, device, uuid) : judged;
    // Without its signature, DRBD can never take this changed copy for a current one.
    const wiped = disk.ok ? await eraseSignatures(device, 'drbd') : disk;
    if (!wiped.ok) return wiped;
    const mount = `What=${device}\nWhere=${directory}\nType=ext4\nOptions=errors=remount-ro,nofail${options && `,${options}`}`;
    replaceDurably(file, `${origin}\n[Mount]\n${mount}\n\n[Install]\nWantedBy=multi-user.target\n`, 0o644);
  }
  return runEach(runProgram, [['systemctl', 'daemon-reload'], systemctl('enable', name), systemctl('start', name)]);
}

/**
 * The stopped instance leaves its marker if its disk has failed, but also if DRBD was taken down by hand. A power cut
 * erases the marker. So the generations decide, if the peer can report its own.
 */
export function mayLackWrites(hasMarker: boolean, own: Metadata | undefined, peer: Metadata | undefined): boolean {
  if (own === undefined || peer === undefined) return hasMarker;
  return own.current !== peer.current && (hasMarker || peer.base === own.current);
}

/** While DRBD holds the disk, a read could return an old copy of the metadata from the cache. */
async function readReleased(node: string, { disks, uuid }: ConfiguredVolume): Promise<Result<Metadata | undefined>> {
  const disk = await examineDisk(node, disks[node]!, uuid);
  return disk.ok ? readMetadata(disks[node]!) : disk;
}

const peerWaitMs = 30_000;
const lockWaitMs = 3 * peerWaitMs;

async function mountIfCurrent({ node, ...directories }: NodeContext, volume: KeptVolume): Promise<Result<unknown>> {
  const { id, minor, directory, disks } = volume;
  const [peer = '', device = ''] = Object.entries(disks).find(([name]) => name !== node) ?? [];
  // A refusal must outlast a boot, because the administrator is told to use the peer's copy.
  const refusal = `${directories.stateDir}/volume-refused-${volume.uuid}`;
  const markers = [markerPath(directories.runDir, minor, 'attached'), refusal].filter((path) => existsSync(path));
  const hasMarker = markers.length > 0;
  // The read also fails if an earlier attempt has mounted the disk.
  const read = await readReleased(node, volume);
  const own = read.ok ? read.value : undefined;
  const pair = runningPair(directories, [node, peer], 'remove');
  const steady = { pair, interrupted: new AbortController().signal };
  const ask = (): Promise<Result<Metadata | undefined>> => pair.on(peer, giveBackSteps).readReleased(volume);
  const theirs = own && (hasMarker || own.wasPrimary) ? await waitFor(steady, peerWaitMs, ask) : undefined;
  const other = theirs?.ok ? theirs.value : undefined;
  if (mayLackWrites(hasMarker, own, other)) {
    replaceDurably(refusal, '', 0o644);
    return failure('volume-kept-disk-failed', { id, node, peer, device, directory });
  }
  // This disk alone cannot tell a power cut from its own failure, after which the writes went only to the peer.
  if (own?.wasPrimary && other === undefined)
    return failure('volume-kept-disk-unverified', { id, node, peer, device: disks[node]!, directory });
  // The mount erases the metadata, so a repetition of this step could not overrule a marker again.
  for (const path of markers) removeDurably(path);
  return mountAlone(node, volume, read);
}

export const giveBackSteps: StepTable<{
  readonly mountAlone: NodeStep<KeptVolume, unknown>;
  readonly readReleased: NodeStep<ConfiguredVolume, Metadata | undefined>;
  readonly unlock: NodeStep<Pick<ConfiguredVolume, 'directory' | 'port'>>;
}> = {
  name: 'volumeRemoval',
  on: ({ node, ...directories }) => ({
    readReleased: (volume) => readReleased(node, volume),
    async mountAlone(volume) {
      await releaseLink(volume.port, directories.runDir);
      // After a boot of both hosts, the resumed command and this host's own hand-over can both get here.
      const folder = `${directories.runDir}/volume-removal`;
      makeDirectoryDurably(folder, 0o700);
      const lock = await lockDirectory(folder, lockWaitMs);
      if (lock === undefined) return failure('procedure-busy', { node });
      return mountIfCurrent({ node, ...directories }, volume).finally(lock.release);
    },
    async unlock({ directory, port }) {
      await releaseLink(port, directories.runDir);
      // It fails if the folder is missing, or its file system has no such attribute.
      if ((await runProgram(['chattr', '-i', directory])).ok) await runProgram(syncFileSystemOf(directory));
      return success(undefined);
    },
  }),
};
