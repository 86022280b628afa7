/** The request and the plan of `pairbeat add volume`, and the plan's text. */
import { isEncrypted, type VolumeSettings } from '../../../core/volume/settings.ts';
import type { FirewallBlock } from '../../firewall.ts';
import type { Both } from '../runner/running-pair.ts';
import type { Summary } from '../runner/task.ts';
import { sizeText } from '../volume/disks.ts';

export type DiskRequest =
  { readonly devices: Both<string> } | { readonly bytes: number; readonly volumeGroup?: string | undefined };

export interface VolumeRequest {
  readonly directory: string;
  readonly disk: DiskRequest;
  readonly with?: string | undefined;
  readonly name?: string | undefined;
  readonly sync?: boolean | undefined;
  readonly encrypt?: boolean | undefined;
}

export interface VolumePlan {
  readonly id: string;
  readonly settings: VolumeSettings;
  /** The first one has the data. */
  readonly nodes: Both<string>;
  /** The group or single resource that uses the folder, and its primitives. */
  readonly user: string;
  readonly members: readonly string[];
  readonly diskBytes: Both<number>;
  readonly isLogical: boolean;
  /** The names of the disks as the user has typed them. */
  readonly typedDisks?: Both<string> | undefined;
  readonly content: { readonly bytes: number; readonly files: number };
  /** The folder in which each host keeps its original folder. */
  readonly kept: string;
  readonly blocks: Both<readonly FirewallBlock[]>;
  readonly whyShared?: string;
}

function encryptionText({ settings, whyShared }: VolumePlan): string {
  if (isEncrypted(settings)) return `IPsec encrypts the traffic${whyShared ? `, because ${whyShared}` : ''}.`;
  return whyShared === ''
    ? 'The link is private: it has no service address, no gateway and no known neighbour but the peer. So it is not encrypted.'
    : 'Others on that network can read and change the data, because of --no-encrypt.';
}

/** The comparison reads both copies. The rest is for stopping and starting. */
const stopSeconds = ({ bytes, files }: VolumePlan['content']): number => Math.ceil(15 + bytes / 50e6 + files / 2000);

export const userText = ({ user, members }: VolumePlan): string =>
  `the ${members.includes(user) ? 'resource' : 'group'} ${user}`;

export function describePlan(plan: VolumePlan): Summary {
  const { id, settings, nodes, user, diskBytes, isLogical, typedDisks, content, kept } = plan;
  const { directory, disks, hosts, port } = settings;
  const [here, there] = nodes;
  const [bytes, seconds] = [Math.min(...diskBytes), stopSeconds(content)];
  const unused = Math.max(...diskBytes) - bytes;
  const duration = seconds < 120 ? `${seconds} s` : `${Math.ceil(seconds / 60)} minutes`;
  const diskList = nodes
    .map((node, side) => {
      const typed = typedDisks?.[side] ?? disks[node];
      return `${typed}${typed === disks[node] ? '' : ` (${disks[node]})`} on ${node}`;
    })
    .join(' and ');
  return {
    lines: [
      `${directory} becomes the volume ${id} of ${sizeText(bytes)}, and ${userText(plan)} starts only after it is mounted.`,
      isLogical ? `The logical volumes ${diskList} are created.` : `${diskList} are overwritten.`,
      ...(unused > bytes / 100
        ? [`The disks differ in size, so ${sizeText(unused)} of the larger one stay unused.`]
        : []),
      content.files === 0
        ? `${directory} does not exist on ${here}, so the volume begins empty. Check the path if you expect data there. Anything at that path on ${there} is kept in ${kept}.`
        : `The content on ${here} is copied (${sizeText(content.bytes)} in ${content.files} files and folders). The content on ${there} is not used. Both hosts keep their original in ${kept}.`,
      `T${userText(plan).slice(1)} stops for about ${duration} while the copy is verified, if the disks read 100 MB/s. Until then it cannot fail over, because only ${here} has the data.`,
      settings.sync === undefined
        ? "Each write waits for both disks, unless the folder holds only a database's data."
        : 'Only the writes that a program has synced survive a power cut, because of --no-sync.',
      `DRBD replicates between ${hosts[here]} and ${hosts[there]}, on TCP port ${port}. ${encryptionText(plan)}`,
    ],
    data: {
      id,
      directory,
      with: user,
      disks,
      hosts,
      port,
      bytes,
      kept,
      stopSeconds: seconds,
      isEncrypted: isEncrypted(settings),
    },
  };
}
