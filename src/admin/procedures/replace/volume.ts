/** Gives the new host an empty copy of a volume. The agent fills it after the start. */

import { existsSync, readdirSync } from 'node:fs';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { type ConfiguredVolume, volumesIn } from '../../../core/volume/configured.ts';
import { isEncrypted } from '../../../core/volume/settings.ts';
import { readDrbdState } from '../../../io/health/drbd.ts';
import type { DataReplacementPart } from '../features.ts';
import type { Both, HostNetworks } from '../init/host.ts';
import { runProgram } from '../init/systemd.ts';
import type { NodeContext, NodeStep } from '../runner/node-steps.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { RunningPair } from '../runner/running-pair.ts';
import { readSource, withEntry } from '../volume/copies.ts';
import { copySteps, createCopy, type NewDisk, withMetadata } from '../volume/copy-steps.ts';
import { wipeDisk } from '../volume/disks.ts';
import { createDockerVolume } from '../volume/docker.ts';
import { checkFolder, measureFolder, setAside } from '../volume/folder.ts';
import { volumeSteps } from '../volume/host-steps.ts';
import { linkSteps, testPort } from '../volume/link-steps.ts';
import { findMissingSoftware } from '../volume/needs.ts';
import { type Succession, successorOf } from './addresses.ts';

export interface VolumePlan {
  readonly volume: ConfiguredVolume;
  readonly succession: Succession;
  /** It is absent if the new host has no suitable disk under the former name. */
  readonly disk?: NewDisk | undefined;
}

/** The names of the users and groups that own the files, by their IDs. */
type Owners = Readonly<Record<'passwd' | 'group', Readonly<Record<string, string>>>>;

export interface NewCopySteps {
  readonly checkVolume: NodeStep<
    { readonly volume: ConfiguredVolume; readonly dataBytes: number; readonly owners: Owners },
    Pick<VolumePlan, 'disk'>
  >;
  readonly prepareVolume: NodeStep<VolumePlan & { readonly stamp: string }, unknown>;
}

export const keptFolder = ({ directory }: ConfiguredVolume, stamp: string): string =>
  `${directory}.before-volume-${stamp}`;

export const newCopySteps = ({ node, ...directories }: NodeContext): NewCopySteps => {
  const [host, copy] = [volumeSteps.on({ node, ...directories }), copySteps.on({ node, ...directories })];
  return {
    async checkVolume({ volume, dataBytes, owners }) {
      const missing = await findMissingSoftware();
      for (const database of ['passwd', 'group'] as const) {
        const names = await host.namesOf({ database, ids: Object.keys(owners[database]).map(Number) });
        for (const [id, name] of Object.entries(owners[database]))
          if (!names.ok || names.value[id] !== name)
            missing.push(`the ID ${id} for the ${database === 'group' ? 'group' : 'user'} ${name}`);
      }
      if (missing.length > 0) return failure('replace-missing', { host: node, missing: missing.join('; ') });
      const [link, ends] = [linkSteps.on({ node, ...directories }), { ...volume, port: testPort }];
      const tested = isEncrypted(volume) ? await link.encrypt(ends).finally(() => link.release(ends)) : undefined;
      if (tested?.ok === false) return tested;
      const device = volume.disks[node]!;
      // A clone whose daemon still runs holds the disk.
      if ((readDrbdState(volume.minor)?.disk ?? 'Diskless') !== 'Diskless')
        return success({ disk: { path: device, bytes: withMetadata(dataBytes), isNew: false } });
      const folder = checkFolder(node, volume.directory);
      if (!folder.ok) return folder;
      const disk = await copy.planDisk({ ...volume, device, dataBytes });
      return success({ disk: disk.ok ? disk.value : undefined });
    },
    prepareVolume: ({ volume, disk, stamp }) =>
      inOrder(
        () => host.takeDown(volume),
        // The agent would attach a cloned disk, which claims to be the survivor's.
        () => (disk ? createCopy(node, volume, disk) : wipeDisk(node, volume.disks[node]!, volume.uuid)),
        () => createDockerVolume(volume.directory),
        async () => {
          const { directory } = volume;
          if (!existsSync(directory) || readdirSync(directory).length === 0) return success(undefined);
          await runProgram(['chattr', '-i', directory]);
          return setAside(directory, keptFolder(volume, stamp));
        },
      ),
  };
};

async function planVolume(
  pair: RunningPair,
  steps: NewCopySteps,
  volume: ConfiguredVolume,
  networks: Both<HostNetworks>,
): Promise<Result<VolumePlan>> {
  const [here, there] = pair.nodes;
  const [source, succession] = [await readSource(pair, volume, here), successorOf(networks, volume.hosts[there] ?? '')];
  if (!source.ok) return source;
  if (!succession.ok) return succession;
  const { uids, gids } = measureFolder(volume.directory);
  const passwd = await pair.on(here, volumeSteps).namesOf({ database: 'passwd', ids: uids });
  const group = await pair.on(here, volumeSteps).namesOf({ database: 'group', ids: gids });
  if (!passwd.ok) return passwd;
  if (!group.ok) return group;
  const owners = { passwd: passwd.value, group: group.value };
  const moved = { ...volume, hosts: { ...volume.hosts, [there]: succession.value.link[1].ip } };
  const checked = await steps.checkVolume({ volume: moved, dataBytes: source.value.dataBytes, owners });
  return checked.ok ? success({ volume, succession: succession.value, ...checked.value }) : checked;
}

export function prepareVolume(
  pair: RunningPair,
  steps: NewCopySteps,
  plan: VolumePlan,
  stamp: string,
): Promise<Result<unknown>> {
  const [here, there] = pair.nodes;
  const { volume, succession, disk = { path: volume.disks[there]! } } = plan;
  return inOrder(
    () => readSource(pair, volume, here),
    () => steps.prepareVolume({ ...plan, stamp }),
    () =>
      pair.changeCib((cib) => {
        const moved = withEntry(cib, volume.id, 'hosts', there, succession.link[1].ip);
        return success(withEntry(moved, volume.id, 'disks', there, disk.path));
      }),
  );
}

const missingDiskText = ({ volume: { id, directory, disks } }: VolumePlan, node: string): string =>
  `${node} gets no copy of ${directory}, because ${disks[node]} is missing, too small or has other data. To give it one, run "pairbeat volume replace-disk ${id} --device DEVICE" there when it has joined.`;

const volumeLines = (plan: VolumePlan, node: string, stamp: string): string[] => [
  plan.disk === undefined
    ? `${missingDiskText(plan, node)} A clone of the volume on that disk is erased.`
    : `${plan.disk.path} on ${node} ${plan.disk.isNew ? 'is created' : 'loses its content'}, and gets a full copy of ${plan.volume.directory}.`,
  `If that folder has files on ${node}, they are kept in ${keptFolder(plan.volume, stamp)}.`,
];

export const volumeReplacement: DataReplacementPart = {
  async plan({ pair, newHost, cib, networks }) {
    const volumes: VolumePlan[] = [];
    for (const volume of volumesIn(cib)) {
      const planned = await planVolume(pair, newHost.steps, volume, networks);
      if (!planned.ok) return planned;
      volumes.push(planned.value);
    }
    return success({ volumes });
  },
  describe: ({ volumes, node, stamp }) => volumes.flatMap((volume) => volumeLines(volume, node, stamp)),
  beforeStart: ({ volumes, node, stamp }, { pair }, onHost) =>
    volumes.map((volume) => ({
      title: `Prepare ${node} for the volume ${volume.volume.id}`,
      perform: () => onHost(({ steps }) => prepareVolume(pair, steps, volume, stamp)),
    })),
  report: ({ volumes, node }) => volumes.flatMap((volume) => (volume.disk ? [] : missingDiskText(volume, node))),
};
