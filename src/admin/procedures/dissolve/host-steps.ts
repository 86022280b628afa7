/** The work of `pairbeat remove --all` on one host. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { failure, success } from '../../../core/base/result.ts';
import { makeDirectoryDurably, removeDurably, syncTree } from '../../../durable/files.ts';
import { runtimeUnitDirectory } from '../../../io/agents/unit-drop-in.ts';
import { defaultDirectories } from '../../../protocol/directories.ts';
import { taskRecordName } from '../../../protocol/procedures.ts';
import { guardChanges } from '../../local/unit-guard/guard-files.ts';
import { removePreparation } from '../add-witness/prepare-watchdog.ts';
import { systemctl } from '../init/host-changes.ts';
import { readRecord, textAt } from '../init/record.ts';
import { daemonUnit, readUnit, readUnits, runEach, runProgram } from '../init/systemd.ts';
import { unitDir } from '../resources/host-steps.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';
import { resumedRecords } from '../runner/resume-unit.ts';
import type { TaskRecord } from '../runner/task-record.ts';
import { localNode } from '../witness/local-node.ts';
import { answerStep } from '../witness/remote-node.ts';

interface DissolveSteps {
  readonly check: NodeStep;
  /** Passes a request of `pairbeat witness remove` on. */
  readonly witness: NodeStep<{ readonly request: string }, string>;
  /** No step can reach a node whose daemon has stopped, so the node performs the rest as a task of its own. */
  readonly continueAlone: NodeStep<{ readonly record: TaskRecord }>;
  readonly stopUnits: NodeStep;
  /** Returns the commands that have failed. */
  readonly closeFirewall: NodeStep<object, string[]>;
  readonly setAside: NodeStep<{ readonly folder: string }>;
}

const ownUnits = [daemonUnit, 'pairbeat-web.service', 'pairbeat-serve.service', 'pairbeat-sbd.service'];
/** Packages own these entries, and the running command needs its record and its lock. */
const keptNames = /^(resource\.d|rc\.d|shellfuncs|README.*|cores|postgresql-setup\.lock)$/;

const namesIn = (folder: string): string[] => (existsSync(folder) ? readdirSync(folder) : []);
const entriesOf = (folder: string): string[] =>
  namesIn(folder).flatMap((name) => (keptNames.test(name) || name === taskRecordName ? [] : join(folder, name)));

function lockedWatchdog(haDir: string): string | undefined {
  if (!/^\s*watchdog\s/im.test(textAt(join(haDir, 'ha.cf')) ?? '')) return undefined;
  const read = (name: string, file: string): string | undefined =>
    textAt(`/sys/class/watchdog/${name}/${file}`)?.trim();
  return namesIn('/sys/class/watchdog').find(
    (name) => read(name, 'state') === 'active' && read(name, 'nowayout') === '1',
  );
}

export const dissolveSteps: StepTable<DissolveSteps> = {
  name: 'dissolve',
  on: ({ node, haDir, stateDir, runDir }) => ({
    async check() {
      const isStandard = stateDir === defaultDirectories.stateDir && haDir === defaultDirectories.haDir;
      const daemon =
        isStandard && existsSync(runtimeUnitDirectory) ? await readUnit(runProgram, daemonUnit) : undefined;
      if (!daemon?.ok || !daemon.value.isActive) return failure('remove-needs-systemd', { node });
      const device = lockedWatchdog(haDir);
      return device === undefined ? success(undefined) : failure('remove-watchdog-stays', { node, device });
    },
    witness: ({ request }) => answerStep(localNode(runDir), request),
    continueAlone({ record }) {
      resumedRecords(stateDir).write(record);
      return runEach(runProgram, [['systemctl', 'daemon-reload'], systemctl('start', 'pairbeat-resume.service')]);
    },
    async stopUnits() {
      const units = await readUnits(runProgram, ownUnits);
      if (!units.ok) return units;
      const disables = units.value.filter(({ isEnabled }) => isEnabled).map(({ id }) => systemctl('disable', id));
      // At boot, the start of a unit may still be queued.
      const stops = units.value.filter(({ load }) => load === 'loaded').map(({ id }) => systemctl('stop', id));
      return runEach(runProgram, [...disables, ...stops]);
    },
    async closeFirewall() {
      const failed: string[] = [];
      for (const argv of readRecord(stateDir)?.closeFirewall ?? [])
        if (!(await runProgram(argv)).ok) failed.push(argv.join(' '));
      return success(failed);
    },
    async setAside({ folder }) {
      const released = await removePreparation(runProgram);
      if (!released.ok) return released;
      for (const [from, name] of [
        [haDir, 'ha.d'],
        [stateDir, 'state'],
      ] as const) {
        const paths = entriesOf(from);
        if (paths.length === 0) continue;
        makeDirectoryDurably(join(folder, name), 0o700);
        const copied = await runProgram(['cp', '-a', '--remove-destination', '-t', join(folder, name), '--', ...paths]);
        if (!copied.ok) return copied;
        syncTree(folder);
        for (const path of paths) removeDurably(path, { recursive: true });
      }
      // A new pair would begin with the configuration that the last daemon has left there.
      for (const path of entriesOf(runDir)) removeDurably(path, { recursive: true });
      for (const remove of guardChanges(unitDir, new Map())) remove();
      return runEach(runProgram, [['systemctl', 'daemon-reload']]);
    },
  }),
};
