/** Performs the steps of `pairbeat init` on this machine, and undoes an unfinished run when the command is gone. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { findingSentence } from '../../../core/config/messages/render-finding.ts';
import { loadConfiguration } from '../../../daemon/configuration/load-configuration.ts';
import { type DirectoryLock, lockDirectory } from '../../../io/files/directory-lock.ts';
import { defaultDirectories } from '../../../protocol/directories.ts';
import { containerListeners } from '../../../readiness/containers/workload.ts';
import { isChosen, readRehearsal } from '../../../readiness/rehearsal/record.ts';
import { surveyServices } from '../../local/service-survey.ts';
import { localNode } from '../witness/local-node.ts';
import { answerStep } from '../witness/remote-node.ts';
import { surveyUnits } from './compose-unit.ts';
import { dataChoices } from './data-choices.ts';
import type { Host } from './host.ts';
import { HostChanges, type HostPlaces } from './host-changes.ts';
import { type HostNetwork, hostNetwork } from './host-network.ts';
import { textAt } from './record.ts';
import { daemonUnit, failureLog, logLine, type RunProgram, readUnit, readUnits, runProgram } from './systemd.ts';

export interface Machine {
  readonly places: HostPlaces;
  readonly network: HostNetwork;
  readonly run: RunProgram;
  readonly hasSystemd: boolean;
  /** Checks the files for this node instead of this machine. */
  readonly node?: string;
}

type Confirmed = 'set-up' | 'already-set-up';

export interface LocalHost {
  readonly steps: Host;
  /** Undoes the recorded run without word from the peer. */
  undoAlone(hasPeerStopped?: boolean): ReturnType<Host['restore']>;
  /** Undoes a run that this process has begun and not finished, and returns the outcome that the command has confirmed. */
  close(): Promise<Result<Confirmed | undefined>>;
}

/** The systemd unit fixes the directories. */
const thisMachine = (): Machine => ({
  places: { ...defaultDirectories, unitDir: '/etc/systemd/system' },
  network: hostNetwork(),
  run: runProgram,
  hasSystemd: existsSync('/run/systemd/system'),
});

/** This covers the time that the peer needs to notice the loss of the command, and to stop. */
const peerStopSeconds = 60;

export function localHost(
  { places, network, run, hasSystemd, node }: Machine = thisMachine(),
  replace?: Host['replace'],
): LocalHost {
  const changes = new HostChanges(places, run);
  let lock: DirectoryLock | undefined;
  let isResponsible = false;
  let confirmed: Confirmed | undefined;

  async function checkUnits(units: readonly string[]): Promise<Result<void>> {
    for (const unit of units) {
      const log = await failureLog(run, unit);
      if (log !== undefined) return failure('init-unit-failed', { unit, log });
    }
    return success(undefined);
  }

  /** The peer may have taken the service over. A silent address proves nothing, because the network may have failed. */
  async function undoAlone(hasPeerStopped = false): ReturnType<Host['restore']> {
    const stopped = await changes.stop();
    if (!stopped.ok) return stopped;
    const { record } = changes;
    const onlyHere = record?.units.filter(({ id, isActive }) => isActive && !record.activeOnPeer?.includes(id)) ?? [];
    if (onlyHere.length > 0 && !hasPeerStopped)
      return failure('init-units-held', { units: onlyHere.map(({ id }) => id).join(', ') });
    if (record?.hasStarted !== true || !record.units.some(({ isActive }) => isActive)) return changes.restore();
    for (let second = 0; second < peerStopSeconds; second += 1) {
      await delay(1000);
      if ((await network.checkAddress({ ip: record.purpose.ip, device: record.device })).ok) return changes.restore();
    }
    return failure('init-peer-serves', { address: record.purpose.ip });
  }

  const steps: Host = {
    ...network,
    async lock({ waitMs }) {
      // Pairbeat's own directories may not exist yet, and a dry run must not create them.
      lock ??= await lockDirectory(dirname(places.haDir), waitMs);
      return lock === undefined ? failure('init-busy') : success(undefined);
    },
    async survey(request) {
      if (!hasSystemd) return failure('init-no-systemd');
      const [daemon, units] = await Promise.all([
        readUnit(run, daemonUnit),
        surveyUnits(run, places.unitDir, request.units),
      ]);
      if (!daemon.ok) return daemon;
      if (!units.ok) return units;
      const triggers = await readUnits(
        run,
        units.value.flatMap(({ triggeredBy }) => triggeredBy.match(/\S+/g) ?? []),
      );
      if (!triggers.ok) return triggers;
      changes.load(daemon.value);
      const { record } = changes;
      const existing = changes.existing();
      // The key of another pair stays on its host.
      const authkeys = existing.length === 0 ? textAt(join(places.haDir, 'authkeys')) : undefined;
      const rehearsal = readRehearsal(places.stateDir, 'setting');
      return success({
        daemon: daemon.value,
        units: units.value,
        triggers: triggers.value,
        existing,
        hasWatchdog: existsSync('/dev/watchdog'),
        isRehearsalOff: isChosen(rehearsal) && !rehearsal.isOn,
        dataChoices: await dataChoices(run, units.value, places),
        ...(authkeys !== undefined && { authkeys }),
        ...(record !== undefined && { run: { id: record.id, stage: record.stage, purpose: record.purpose } }),
      });
    },
    findServices: async (order) => success(await surveyServices(run, order, containerListeners)),
    begin(request) {
      isResponsible = true;
      return changes.begin(request);
    },
    openFirewall: (blocks) => changes.openFirewall(blocks),
    async writeFiles(files) {
      const written = await changes.writeFiles(files);
      if (!written.ok) return written;
      const { findings } = await loadConfiguration(places, node === undefined ? {} : { node, isCopy: true });
      const errors = findings.filter(({ severity }) => severity === 'error').map(findingSentence);
      return errors.length === 0 ? written : failure('init-files-invalid', { findings: errors.join(' ') });
    },
    releaseUnits: () => changes.releaseUnits(),
    start: () => changes.start(),
    checkUnits: () => checkUnits(changes.record?.hasStarted ? [daemonUnit, ...changes.record.purpose.units] : []),
    witness: (request) => answerStep(localNode(places.runDir), request),
    replace: replace ?? (async () => failure('init-step-failed', { reason: 'The request is not known' })),
    keep(stage) {
      if (stage === 'done') confirmed ??= changes.record?.stage === 'done' ? 'already-set-up' : 'set-up';
      return changes.keep(stage);
    },
    stop() {
      isResponsible = true;
      return changes.stop();
    },
    restore: () => changes.restore(),
  };
  return {
    steps,
    undoAlone,
    async close() {
      const mustUndo = isResponsible && changes.record?.stage === 'begun';
      const undone = mustUndo ? await undoAlone() : success(undefined);
      if (mustUndo) await logLine(run, undone.ok ? { code: 'init-undone-alone', fields: {} } : undone.problem);
      lock?.release();
      lock = undefined;
      return undone.ok ? success(confirmed) : undone;
    },
  };
}
