/** The steps of `pairbeat restore` on either host, beside those of `pairbeat replace`. Each can be repeated. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { failure, success } from '../../../core/base/result.ts';
import { findingSentence } from '../../../core/config/messages/render-finding.ts';
import { standbyFile } from '../../../core/node/standby-state.ts';
import { loadConfiguration } from '../../../daemon/configuration/load-configuration.ts';
import { makeDirectoryDurably, removeDurably, replaceDurably } from '../../../durable/files.ts';
import { createDurableFiles } from '../../../io/files/durable-file.ts';
import { readTree } from '../../../io/kept-files/read-tree.ts';
import { pathsOf, readSets } from '../../../io/kept-files/records.ts';
import { setNormalPriority } from '../../../io/system/realtime.ts';
import type { Argv, FirewallBlock } from '../../firewall.ts';
import { testLinksAlone } from '../../local/standalone-link-test.ts';
import { updateBootUnit } from '../files/start-order.ts';
import { HostChanges } from '../init/host-changes.ts';
import { readRecord, textAt, writeRecord } from '../init/record.ts';
import { daemonUnit, type RunProgram, readUnit, runEach } from '../init/systemd.ts';
import { keptPaths } from '../replace/new-host.ts';
import type { NodeStep } from '../runner/node-steps.ts';
import { encode, readFiles, withDirective } from '../witness/witness-files.ts';
import { explained, type Image, type Places, withInstalled, writeImage } from './image.ts';

export interface FreshHostFacts {
  /** The files of a configuration, unless it is that of a restore whose daemon has never run. */
  readonly existing: readonly string[];
  readonly isBegun: boolean;
  /** The ID of the restore that may have started the daemon. */
  readonly started: string | undefined;
  readonly copied: Readonly<Record<string, string>>;
}

export interface RestoredFiles {
  readonly image: Image;
  /** That of the step `clear`. */
  readonly stamp: string;
  /** It replaces the image's own. */
  readonly haCf: string | undefined;
  readonly uuids: readonly string[];
  /** Files for the state directory, by their paths in it. */
  readonly state: Readonly<Record<string, string>>;
  readonly isStandby: boolean;
  readonly blocks: readonly FirewallBlock[];
}

export interface FreshHostSteps {
  readonly examine: NodeStep<{ readonly image: Image; readonly paths: readonly string[] }, FreshHostFacts>;
  readonly restoreFiles: NodeStep<RestoredFiles, unknown>;
  /** Succeeds only if the peer performs it at the same time, and the links carry packets in both directions. */
  readonly meet: NodeStep<object, unknown>;
  /** Without an ID, the restore has ended. */
  readonly markStarted: NodeStep<{ readonly id?: string }>;
  readonly startServers: NodeStep<{ readonly units: readonly string[] }>;
}

export function copiedDigests(places: Places, paths?: readonly string[]): Record<string, string> {
  const digestOf = (path: string): string => {
    const tree = explained(places.node, () => readTree(path));
    return tree.ok ? tree.value.digest : '';
  };
  return Object.fromEntries((paths ?? pathsOf(readSets(places))).map((path) => [path, digestOf(path)]));
}

const markerName = 'restoring';

/** An interrupted restore has opened its ports already, and the step `clear` has set its record aside. */
function closingCommands(stateDir: string, blocks: readonly FirewallBlock[]): Argv[] {
  const earlier = readdirSync(stateDir)
    .filter((name) => existsSync(join(stateDir, name, markerName)))
    .flatMap((name) => readRecord(join(stateDir, name))?.closeFirewall ?? []);
  return [...new Map([...earlier, ...blocks.flatMap(({ undo }) => undo)].map((argv) => [`${argv}`, argv])).values()];
}

export function freshHostSteps(places: Places, run: RunProgram): FreshHostSteps {
  const { node, haDir, stateDir } = places;
  /** It is empty until the daemon may start. */
  const marker = join(stateDir, markerName);
  return {
    async examine({ image, paths }) {
      const [daemon, owners] = [
        await readUnit(run, daemonUnit),
        explained(node, () => writeImage(places, image, true)),
      ];
      if (!daemon.ok) return daemon;
      if (!owners.ok) return owners;
      const isBegun = textAt(marker) === '' && !daemon.value.isEnabled && !daemon.value.isActive;
      const existing = isBegun ? [] : new HostChanges(places, run).existing();
      return success({ existing, isBegun, started: textAt(marker) || undefined, copied: copiedDigests(places, paths) });
    },
    async restoreFiles({ image, stamp, haCf, uuids, state, isStandby, blocks }) {
      makeDirectoryDurably(stateDir, 0o755);
      replaceDurably(marker, '', 0o600);
      const files = explained(node, () => writeImage(places, withInstalled(image, keptPaths(places, stamp)[0])));
      const saved = files.ok ? readFiles(haDir) : files;
      if (!saved.ok) return saved;
      const line = uuids.length > 0 ? `replaced_uuids ${uuids.join(',')}` : undefined;
      const edited = withDirective(saved.value, 'pairbeat.conf', 'replaced_uuids', line);
      // A link is replaced, because the backup must not choose the file that is written.
      for (const [name, content] of [
        ['pairbeat.conf', edited['pairbeat.conf']],
        ['ha.cf', haCf && encode(haCf)],
      ] as const) {
        const mode = statSync(join(haDir, name), { throwIfNoEntry: false })?.mode ?? 0o644;
        if (content) replaceDurably(join(haDir, name), Buffer.from(content, 'base64'), mode & 0o666);
      }
      for (const [path, text] of Object.entries(state)) {
        makeDirectoryDurably(join(stateDir, path, '..'), 0o700);
        replaceDurably(join(stateDir, path), text, 0o600);
      }
      const standby =
        isStandby && (await createDurableFiles(stateDir).write(standbyFile, Buffer.from('{"standby":true}')));
      if (standby && !standby.ok) return standby;
      updateBootUnit(places);
      // The removal of the pair closes the firewall by this record.
      const record = readRecord(stateDir);
      const noted = record && writeRecord(stateDir, { ...record, closeFirewall: closingCommands(stateDir, blocks) });
      return noted?.ok === false
        ? noted
        : runEach(
            run,
            blocks.flatMap(({ open }) => open),
          );
    },
    async meet() {
      const { configuration, findings } = await loadConfiguration(places);
      const reason = findings.flatMap((one) => (one.severity === 'error' ? findingSentence(one) : [])).join(' ');
      if (configuration === undefined) return failure('procedure-step-failed', { node, reason });
      const { udpport: port } = configuration;
      const { signal } = new AbortController();
      const report = await testLinksAlone(configuration, { durationMs: 2000, port, peerWaitMs: 15_000, signal });
      setNormalPriority('for its children too');
      if (!report.ok && report.problem.code !== 'link-test-nobody') return report;
      const works = report.ok && report.value.links.some(({ answered }) => answered > 0);
      return works ? report : failure('restore-no-link', { node, port });
    },
    markStarted: async ({ id }) =>
      success(id === undefined ? removeDurably(marker) : replaceDurably(marker, id, 0o600)),
    startServers: ({ units }) =>
      runEach(
        run,
        units.map((unit) => ['systemctl', 'enable', '--now', '--', unit]),
      ),
  };
}
