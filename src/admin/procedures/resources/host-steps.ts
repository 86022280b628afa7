/** The work on one host for `pairbeat add service`, `add address` and `remove`. */
import { setTimeout as delay } from 'node:timers/promises';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { setGivenBack } from '../../../io/agents/given-back-units.ts';
import { doubtfulUdpPorts } from '../../../io/requests/udp-replies.ts';
import { listenersCommand, parseListeners } from '../../../io/system/listening-ports.ts';
import type { Access } from '../../../readiness/containers/engine.ts';
import { mountedPaths } from '../../../readiness/containers/mounts.ts';
import { listenersIn, unitContainers } from '../../../readiness/containers/workload.ts';
import { usedMounts } from '../../../readiness/data/used-mounts.ts';
import { parseProperties } from '../../../readiness/unit-properties.ts';
import { surveyServices } from '../../local/service-survey.ts';
import { guardDropIn } from '../../local/unit-guard/guard-files.ts';
import { stopEarlierContainers, surveyUnit } from '../init/compose-unit.ts';
import { containerPaths, dataChoices, recordAsNew } from '../init/data-choices.ts';
import type { HostNetworks, UnitFacts } from '../init/host.ts';
import { disabling, systemctl } from '../init/host-changes.ts';
import { hostNetwork } from '../init/host-network.ts';
import { textAt } from '../init/record.ts';
import {
  quoteLog,
  type RunProgram,
  readUnit,
  readUnits,
  runEach,
  runningTriggered,
  runProgram,
} from '../init/systemd.ts';
import { findClusters } from '../postgresql/node/clusters.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';

export interface UnitSurvey {
  readonly unit: UnitFacts;
  /** The socket, timer and path units that can start it. */
  readonly triggers: readonly UnitFacts[];
  /** The main name of each of the `configured` units. */
  readonly mainNames: readonly string[];
  /** The choices for each folder in which it keeps data. A host of 1.2.0 does not look for them. */
  readonly dataChoices?: readonly string[];
  /** The UDP ports of the running unit whose replies may come from the wrong address. */
  readonly doubtfulPorts?: readonly number[] | undefined;
  /** Those of the `mounts` that it is known to use. */
  readonly usedMounts?: readonly string[];
}

type UnitStep<Input = unknown, Answer = void> = NodeStep<{ readonly unit: string } & Input, Answer>;

export interface HostSteps {
  readonly survey: UnitStep<
    { readonly configured: readonly string[]; readonly mounts?: readonly string[] },
    UnitSurvey
  >;
  /** Returns whether the unit is enabled afterwards. One that is missing, masked or static is not. */
  readonly setEnabled: UnitStep<{ readonly isEnabled: boolean }, boolean>;
  /** Fails with the unit's log unless the unit keeps running for `watchMs`. */
  readonly start: UnitStep<{ readonly watchMs: number }>;
  readonly stop: UnitStep;
  readonly recordAsNew: UnitStep<{ readonly active: string }, unknown>;
  /** Whether systemd would still skip a start, because the unit was a resource. */
  readonly isGuarded: UnitStep<unknown, boolean>;
  readonly hasPostgresql: NodeStep<object, boolean>;
  /** The stop of a deleted resource leaves exactly these units running. */
  readonly giveBack: NodeStep<{ readonly units: readonly string[] }>;
  readonly networks: NodeStep<object, HostNetworks>;
  readonly checkAddress: NodeStep<{ readonly ip: string; readonly device: string }>;
  /** The daemon lists a deleted resource for as long as it may run on its node. */
  readonly listedKeys: NodeStep<object, readonly string[]>;
}

export const unitDir: string = '/etc/systemd/system';

async function start(run: RunProgram, node: string, unit: string, watchMs: number): Promise<Result<void>> {
  const show = async (): Promise<string> => {
    const shown = await run(['systemctl', 'show', '--property=ActiveState,InvocationID', '--', unit]);
    return shown.ok ? shown.value : '';
  };
  const since = `--since=@${Math.floor(Date.now() / 1000) - 1}`;
  await run(systemctl('reset-failed', unit));
  const started = await run(systemctl('start', unit));
  const first = await show();
  if (started.ok) await delay(watchMs);
  // A unit that systemd has restarted meanwhile has another invocation ID.
  if (started.ok && /^ActiveState=active$/m.test(first) && (await show()) === first) return success(undefined);
  return failure('service-start-failed', { node, unit, log: await quoteLog(run, unit, since) });
}

async function surveyUse(
  run: RunProgram,
  unit: UnitFacts,
  mounts: readonly string[],
): Promise<Pick<UnitSurvey, 'doubtfulPorts' | 'usedMounts'>> {
  const { id, isActive, project } = unit;
  const output = (argv: Parameters<RunProgram>[0]): Promise<string> =>
    run(argv).then((end) => (end.ok ? end.value : ''));
  const order = { services: [{ unit: id, addresses: [] }], proposes: false, checksReplies: true };
  const own = (isActive && (await surveyServices(run, order))[0]?.doubtfulPorts) || [];
  const containers = await unitContainers(id, project?.name);
  const sockets = containers.length === 0 ? [] : parseListeners(await output(listenersCommand));
  const shown = await output(['systemctl', 'show', '--', id]);
  const pathsWith = (access: Access): Promise<string[]> =>
    containerPaths(unit, shown, access).catch(() => mountedPaths(containers, {}, access));
  const paths = [...(project ? [project.file] : []), ...(await pathsWith('writable'))];
  return {
    doubtfulPorts: [...new Set([...own, ...(await doubtfulUdpPorts(listenersIn(containers, sockets)))])],
    usedMounts: usedMounts(parseProperties(shown), paths, mounts, await pathsWith('readOnly')),
  };
}

export const hostStepsWith = (run: RunProgram): StepTable<HostSteps> => ({
  name: 'resources',
  on: ({ node, runDir, haDir, stateDir }) => ({
    async survey({ unit, configured, mounts = [] }) {
      const [own, others] = await Promise.all([surveyUnit(run, unitDir, unit), readUnits(run, configured)]);
      if (!own.ok) return { ok: false, problem: { ...own.problem, fields: { node, ...own.problem.fields } } };
      if (!others.ok) return others;
      const triggers = await readUnits(run, own.value.triggeredBy.match(/\S+/g) ?? []);
      if (!triggers.ok) return triggers;
      const choices = await dataChoices(run, [own.value], { runDir, haDir, stateDir }, mounts);
      const mainNames = others.value.map(({ id }) => id);
      const use = await surveyUse(run, own.value, mounts);
      return success({ unit: own.value, triggers: triggers.value, mainNames, dataChoices: choices, ...use });
    },
    recordAsNew: ({ unit, active }) => recordAsNew(runDir, [unit], active),
    async setEnabled({ unit, isEnabled }) {
      const before = await readUnit(run, unit);
      if (!before.ok) return before;
      if (before.value.load !== 'loaded') return success(false);
      const enabling = before.value.isEnabled ? [] : [systemctl('enable', before.value.id)];
      const changed = await runEach(run, isEnabled ? enabling : disabling(before.value, unitDir));
      const after = changed.ok ? await readUnit(run, before.value.id) : changed;
      return after.ok ? success(after.value.isEnabled) : after;
    },
    start: ({ unit, watchMs }) => start(run, node, unit, watchMs),
    async stop({ unit }) {
      const facts = await readUnit(run, unit);
      if (!facts.ok) return facts;
      const stopped = await runEach(run, facts.value.isActive ? [systemctl('stop', unit)] : []);
      const own = stopped.ok ? await stopEarlierContainers(unitDir, unit, runDir) : stopped;
      const triggered = own.ok ? await runningTriggered(run, [facts.value]) : own;
      if (!triggered.ok) return triggered;
      await run(systemctl('reset-failed', unit));
      return runEach(
        run,
        triggered.value.map(({ id }) => systemctl('stop', id)),
      );
    },
    async isGuarded({ unit }) {
      const shown = await run(['systemctl', 'show', '--property=DropInPaths', '--value', '--', unit]);
      if (!shown.ok) return shown;
      const path = shown.value.split(/\s+/).find((one) => one.includes(`/${guardDropIn}`));
      // With a pattern, the guard stays for another resource that starts the unit, such as its socket.
      return success(path !== undefined && !textAt(path)?.includes('ConditionPathExistsGlob='));
    },
    async hasPostgresql() {
      const { versions, clusters } = await findClusters(undefined);
      return success(versions.length + clusters.length > 0);
    },
    giveBack: async ({ units }) => success(setGivenBack(runDir, units)),
    async networks() {
      const networks = await hostNetwork().networks();
      return networks.ok ? success({ ...networks.value, name: node }) : networks;
    },
    checkAddress: (input) => hostNetwork().checkAddress(input),
    async listedKeys() {
      const status = await ask(runDir, 'status', {});
      return status.ok ? success(status.value.groups.map(({ key }) => key)) : status;
    },
  }),
});

export const hostSteps: StepTable<HostSteps> = hostStepsWith(runProgram);
