/** The steps of `pairbeat replace` on the new host, which they reach over the connection of `pairbeat init`. Each can be repeated. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ask } from '../../../client/connection.ts';
import { failure, success } from '../../../core/base/result.ts';
import { findingSentence } from '../../../core/config/messages/render-finding.ts';
import { loadConfiguration } from '../../../daemon/configuration/load-configuration.ts';
import { makeDirectoryDurably, removeDurably, replaceDurably } from '../../../durable/files.ts';
import { moveAside } from '../../../durable/move.ts';
import { readIdentity } from '../../../io/files/node-identity.ts';
import { type FirewallBlock, findFirewallBlocks } from '../../firewall.ts';
import type { Incoming } from '../../firewall-rules.ts';
import { unitFile, writeSleepDropIn } from '../../local/unit-file.ts';
import { prepareWatchdog } from '../add-witness/prepare-watchdog.ts';
import { stopEarlierContainers, unitNameOf, writeUnit } from '../init/compose-unit.ts';
import { disabling, systemctl } from '../init/host-changes.ts';
import { type InitRecord, textAt, writeRecord } from '../init/record.ts';
import { daemonUnit, type RunProgram, readUnit, readUnits, runEach, runningTriggered } from '../init/systemd.ts';
import type { NodeContext, NodeStep } from '../runner/node-steps.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { findMissing, type Needs } from './needs.ts';
import { type ReplicaSteps, replicaSteps } from './replica.ts';
import { unpackSettings } from './settings-archive.ts';
import { type NewCopySteps, newCopySteps } from './volume.ts';

export interface NewHostFacts {
  readonly name: string;
  readonly missing: readonly string[];
  readonly uuid: string | undefined;
  /** Present if the host has a key, as a clone does. */
  readonly keyDigest: string | undefined;
}

export interface NewHostSteps extends ReplicaSteps, NewCopySteps {
  readonly survey: NodeStep<Needs, NewHostFacts>;
  readonly findBlocks: NodeStep<{ readonly links: readonly Incoming[] }, readonly FirewallBlock[]>;
  readonly clear: NodeStep<{ readonly needs: Needs; readonly stamp: string }, unknown>;
  readonly install: NodeStep<
    { readonly archive: string; readonly blocks: readonly FirewallBlock[]; readonly record: InitRecord | undefined },
    unknown
  >;
  readonly start: NodeStep;
}

const keptPrefix = 'before-replace-';

export const keptPaths = ({ haDir, stateDir }: Omit<NodeContext, 'node'>, stamp: string): [string, string] => [
  `${haDir}.${keptPrefix}${stamp}`,
  join(stateDir, keptPrefix + stamp),
];

export const keyDigestIn = (haDir: string): string =>
  createHash('sha256')
    .update(textAt(join(haDir, 'authkeys')) ?? '')
    .digest('hex');

const namesIn = (folder: string): string[] => (existsSync(folder) ? readdirSync(folder) : []);

/** A clone has the identity, the promises and the task record of its original, and must use none of them. */
function setAside(context: NodeContext, stamp: string): void {
  const { haDir, stateDir, runDir } = context;
  const [keptSettings, keptState] = keptPaths(context, stamp);
  // The package has only an empty resource.d.
  if (namesIn(haDir).some((name) => name !== 'resource.d')) moveAside(haDir, keptSettings);
  for (const name of namesIn(stateDir).filter((entry) => !entry.startsWith(keptPrefix))) {
    makeDirectoryDurably(keptState, 0o700);
    moveAside(join(stateDir, name), join(keptState, name));
  }
  for (const name of namesIn(runDir)) removeDurably(join(runDir, name), { recursive: true });
}

export function newHostSteps(context: NodeContext, run: RunProgram, unitDir: string): NewHostSteps {
  const { node, haDir, stateDir } = context;
  async function release(names: readonly string[]): ReturnType<NewHostSteps['clear']> {
    const units = await readUnits(run, names);
    if (!units.ok) return units;
    const loaded = units.value.filter(({ load }) => load === 'loaded');
    const triggered = await runningTriggered(run, loaded);
    if (!triggered.ok) return triggered;
    const stopped = await runEach(run, [
      ...loaded.flatMap((unit) => [...disabling(unit, unitDir), systemctl('stop', unit.id)]),
      ...triggered.value.map(({ id }) => systemctl('stop', id)),
    ]);
    for (const { id } of loaded) await run(systemctl('reset-failed', id));
    return stopped;
  }
  return {
    ...replicaSteps(context),
    ...newCopySteps(context),
    async survey(needs) {
      // The agent host of a clone holds the watchdog until `clear` stops it.
      const status = await ask(context.runDir, 'status', {});
      const hostPid = status.ok ? status.value.hostPid : undefined;
      const [missing, identity] = [await findMissing(run, needs, hostPid), await readIdentity(stateDir)];
      if (!missing.ok) return missing;
      // A power cut during the copy may have left an empty file.
      const keyDigest = textAt(join(haDir, 'authkeys')) ? keyDigestIn(haDir) : undefined;
      return success({
        name: node,
        missing: missing.value,
        uuid: identity.ok ? identity.value.uuid : undefined,
        keyDigest,
      });
    },
    findBlocks: async ({ links }) => success(await findFirewallBlocks(links)),
    clear: ({ needs, stamp }) =>
      inOrder(
        () => release([daemonUnit]),
        ...(needs.projects ?? []).flatMap((project) => [
          // A repeated step may find Docker stopped, and could then not write the unit.
          async () =>
            existsSync(join(unitDir, unitNameOf(project.name)))
              ? success(undefined)
              : writeUnit(run, unitDir, { isExempt: true, ...project, former: [] }),
          () => stopEarlierContainers(unitDir, unitNameOf(project.name)),
        ]),
        () => release([...needs.triggers, ...needs.units.toReversed()]),
        async () => success(setAside(context, stamp)),
        async () => (needs.watchdog === undefined ? success(undefined) : prepareWatchdog(run, needs.watchdog)),
      ),
    async install({ archive, blocks, record }) {
      await unpackSettings(haDir, archive);
      const { findings } = await loadConfiguration(context, { node, isCopy: true });
      const errors = findings.filter(({ severity }) => severity === 'error').map(findingSentence);
      if (errors.length > 0) return failure('procedure-step-failed', { node, reason: errors.join(' ') });
      return inOrder(
        // With this record, a repeated `pairbeat init` recognizes the pair, and its removal closes the firewall.
        async () =>
          record === undefined
            ? success(undefined)
            : writeRecord(stateDir, { ...record, closeFirewall: blocks.flatMap(({ undo }) => undo) }),
        () =>
          runEach(
            run,
            blocks.flatMap(({ open }) => open),
          ),
      );
    },
    async start() {
      const daemon = await readUnit(run, daemonUnit);
      if (!daemon.ok) return daemon;
      if (daemon.value.load === 'not-found') {
        const written = writeSleepDropIn(unitDir);
        if (!written.ok) return written;
        replaceDurably(join(unitDir, daemonUnit), unitFile('heartbeat'), 0o644);
      }
      return runEach(run, [
        ['systemctl', 'daemon-reload'],
        systemctl('enable', daemonUnit),
        systemctl('start', daemonUnit),
      ]);
    },
  };
}
