/** The work on one host for `pairbeat add volume`. */
import { existsSync, readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { type Result, success } from '../../../core/base/result.ts';
import { procDrbd } from '../../../core/volume/drbd-state.ts';
import {
  drbdadmArguments,
  drbdFile,
  drbdName,
  drbdText,
  isEncrypted,
  linkOf,
  type VolumeSettings,
} from '../../../core/volume/settings.ts';
import { removeDurably, replaceDurably } from '../../../durable/files.ts';
import { hasAgent } from '../../../io/agent-host/known-agents.ts';
import { readDrbdState } from '../../../io/health/drbd.ts';
import { releaseLink } from '../../../io/volume/esp.ts';
import { type Argv, type FirewallBlock, findFirewallBlocks } from '../../firewall.ts';
import { type Incoming, withEsp } from '../../firewall-rules.ts';
import { runEach, runProgram } from '../init/systemd.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';
import { inOrder } from '../runner/run-procedure.ts';
import {
  createLogicalVolume,
  createMetadata,
  type Disk,
  examineDisk,
  listVolumeGroups,
  removeLogicalVolume,
  type VolumeGroup,
  wipeDisk,
} from './disks.ts';
import { createDockerVolume, findDockerRoot } from './docker.ts';
import { checkFolder, putBack, setAside } from './folder.ts';
import { findMissingSoftware } from './needs.ts';
import { openLink } from './open-link.ts';

export interface HostSurvey {
  readonly missing: readonly string[];
  readonly hasAgent: boolean;
  /** The numbers of the DRBD devices and the TCP ports that this host uses or has configured. */
  readonly minors: readonly number[];
  readonly ports: readonly number[];
  readonly dockerRoot?: string | undefined;
}

type Folders = { readonly directory: string; readonly kept: string };

export interface VolumeSteps {
  readonly survey: NodeStep<object, HostSurvey>;
  readonly checkFolder: NodeStep<{ readonly directory: string }>;
  readonly examineDisk: NodeStep<{ readonly device: string; readonly uuid?: string }, Disk>;
  readonly volumeGroups: NodeStep<object, readonly VolumeGroup[]>;
  /** Returns the name of each ID that has one. */
  readonly namesOf: NodeStep<
    { readonly database: 'passwd' | 'group'; readonly ids: readonly number[] },
    Readonly<Record<string, string>>
  >;
  readonly findBlocks: NodeStep<{ readonly link: Incoming; readonly encrypts?: boolean }, readonly FirewallBlock[]>;
  readonly changeFirewall: NodeStep<{ readonly commands: readonly Argv[] }>;
  readonly createLogicalVolume: NodeStep<VolumeSettings & { readonly bytes: number }, unknown>;
  /** Starts DRBD outside the cluster, on an empty copy. */
  readonly bringUp: NodeStep<VolumeSettings & { readonly isRepeated: boolean }, unknown>;
  readonly takeDown: NodeStep<VolumeSettings, unknown>;
  /** Makes the disk blank again, or removes the logical volume. */
  readonly wipe: NodeStep<VolumeSettings, unknown>;
  readonly setAside: NodeStep<Folders, unknown>;
  readonly putBack: NodeStep<Folders, unknown>;
}

const numbersIn = (text: string, pattern: RegExp, base = 10): number[] =>
  [...text.matchAll(pattern)].map(([, digits = '']) => Number.parseInt(digits, base));

async function survey(runDir: string): Promise<HostSurvey> {
  const read = (...paths: string[]): string =>
    paths
      .filter(existsSync)
      .map((path) => readFileSync(path, 'utf8'))
      .join('\n');
  const missing = await findMissingSoftware();
  const dumped = await runProgram(['drbdadm', 'dump', 'all']);
  const configured = dumped.ok ? dumped.value : '';
  const listening = numbersIn(read('/proc/net/tcp', '/proc/net/tcp6'), /:([\dA-F]{4}) 0+:0000 0A /g, 16);
  return {
    missing,
    hasAgent: hasAgent(runDir, 'Volume'),
    minors: [...numbersIn(read(procDrbd), /^ *(\d+): cs:/gm), ...numbersIn(configured, /minor (\d+)/g)],
    ports: [...listening, ...numbersIn(configured, /address.*:(\d+);/g)],
    dockerRoot: await findDockerRoot(),
  };
}

async function takeDown({ minor }: VolumeSettings): Promise<Result<unknown>> {
  const down =
    readDrbdState(minor) === undefined ? undefined : await runProgram(['drbdsetup', 'down', drbdName(minor)]);
  return down?.ok === false ? down : success(removeDurably(drbdFile(minor)));
}

export const volumeSteps: StepTable<VolumeSteps> = {
  name: 'volume',
  on: ({ node, ...directories }) => ({
    survey: async () => success(await survey(directories.runDir)),
    checkFolder: async ({ directory }) => checkFolder(node, directory),
    examineDisk: ({ device, uuid }) => examineDisk(node, device, uuid),
    volumeGroups: async () => success(await listVolumeGroups()),
    async namesOf({ database, ids }) {
      const names: Record<string, string> = {};
      for (const id of ids) {
        const entry = await runProgram(['getent', database, String(id)]);
        if (entry.ok) names[id] = entry.value.split(':')[0] ?? '';
      }
      return success(names);
    },
    findBlocks: async ({ link, encrypts }) => success(await findFirewallBlocks(withEsp(link, encrypts))),
    changeFirewall: ({ commands }) => runEach(runProgram, commands),
    createLogicalVolume: ({ disks, bytes, uuid }) => createLogicalVolume(disks[node]!, bytes, uuid),
    bringUp: (settings) =>
      inOrder(
        () => runProgram(['modprobe', 'drbd']),
        () => takeDown(settings),
        () => createMetadata(node, settings.disks[node]!, settings, settings.isRepeated),
        async () => {
          replaceDurably(drbdFile(settings.minor), drbdText(settings, { node, hostname: hostname() }), 0o600);
          const verbs = ['new-resource', 'new-minor', 'attach'];
          return runEach(
            runProgram,
            verbs.map((verb) => ['drbdadm', ...drbdadmArguments(settings.minor, verb)]),
          );
        },
        () =>
          openLink(settings.minor, linkOf(settings, node), directories, [
            isEncrypted(settings) ? 'encrypted' : 'plain',
            'connect',
          ]),
      ),
    takeDown,
    wipe: (settings) =>
      inOrder(
        () => takeDown(settings),
        async () => success(await releaseLink(settings.port, directories.runDir)),
        () => wipeDisk(node, settings.disks[node]!, settings.uuid),
        () => removeLogicalVolume(settings.disks[node]!, settings.uuid),
      ),
    setAside: ({ directory, kept }) =>
      inOrder(
        () => createDockerVolume(directory),
        () => setAside(directory, kept),
      ),
    putBack: ({ directory, kept }) => putBack(directory, kept),
  }),
};
