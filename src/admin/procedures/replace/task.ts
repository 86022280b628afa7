/** `pairbeat replace`: makes a new or cloned host the peer, while the survivor keeps serving. */

import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { describeWithAdvice } from '../../../messages/catalogue.ts';
import { defaultDirectories } from '../../../protocol/directories.ts';
import { findingCodes } from '../../../protocol/readiness.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { withAttributeChanges } from '../../attributes.ts';
import { checkReadiness } from '../../readiness.ts';
import { partsOf } from '../features.ts';
import { identifyMachines } from '../fencing/identify.ts';
import { readRecord } from '../init/record.ts';
import { runEach, runProgram } from '../init/systemd.ts';
import { awaitReady, readModel } from '../rolling/ready.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { RunningPair } from '../runner/running-pair.ts';
import type { Summary, Task, TaskContext, TaskStep } from '../runner/task.ts';
import { checkOnline, waitFor } from '../runner/wait.ts';
import { readFiles, sameFiles, type WitnessFiles, writeFiles } from '../witness/witness-files.ts';
import { allMoves, checkReplacement, identify, type ReplacePlan, standbyOf } from './check.ts';
import type { NewHost, WithHost } from './login.ts';
import { watchdogClause } from './needs.ts';
import { keptPaths } from './new-host.ts';
import { judge, proofOfAbsence, settleMs } from './old-host.ts';
import { packSettings } from './settings-archive.ts';

const proofTexts = {
  device: 'a fence device has confirmed that it is off',
  operator: 'an administrator has confirmed that it is off',
  witness: 'its lease has ended',
  shutdown: 'it has stopped its resources and left the pair',
} as const;

const setStandby = (pair: RunningPair, node: string, value: string | undefined): Promise<Result<unknown>> =>
  pair.changeCib((cib) => success(withAttributeChanges(cib, [{ ...standbyOf(cib, node), value }])));

async function applyFiles(
  { directories }: RunningPair,
  from: WitnessFiles,
  to: WitnessFiles,
): Promise<Result<unknown>> {
  const { haDir, runDir } = directories;
  const present = readFiles(haDir);
  if (!present.ok) return present;
  if (!sameFiles(present.value, from, to)) return failure('replace-files-changed', { folder: haDir });
  return inOrder(
    async () => writeFiles(haDir, to),
    () => ask(runDir, 'reload', {}, { timeoutMs: settleMs }),
  );
}

/** A survivor that has rebooted has lost its proof, and needs a moment to get another. */
const awaitProof = (context: TaskContext): Promise<Result<unknown>> =>
  waitFor(context, settleMs, async () => {
    const proof = await judge(context.pair, proofOfAbsence);
    return !proof.ok && proof.problem.code === 'replace-peer-online' ? success(undefined) : proof;
  });

function retireStep({ node, files, formerStandby, moves }: ReplacePlan, context: TaskContext): TaskStep {
  const { pair } = context;
  return {
    title: `Refuse the old ${node} from now on, ${moves.length > 0 ? 'change the links, ' : ''}and put ${node} into standby`,
    worksWithoutPeer: true,
    perform: () =>
      inOrder(
        () => awaitProof(context),
        () => judge(pair, proofOfAbsence),
        () => applyFiles(pair, files.before, files.after),
        () => setStandby(pair, node, 'on'),
      ),
    undo: () =>
      inOrder(
        () => setStandby(pair, node, formerStandby),
        async () => {
          const undone = await applyFiles(pair, files.after, files.before);
          // The administrator's later edit stays.
          return !undone.ok && undone.problem.code === 'replace-files-changed' ? success(undefined) : undone;
        },
      ),
  };
}

/** The daemon on the new host stays disabled until the last of these, so the survivor has no peer that it could fence. */
function hostSteps(plan: ReplacePlan, context: TaskContext, withHost: WithHost): TaskStep[] {
  const { host, node, needs, stamp, blocks } = plan;
  const { pair } = context;
  const { haDir, stateDir, runDir } = pair.directories;
  const firewalls = [
    ...new Set(blocks.flatMap((own, side) => own.map(({ firewall }) => `${firewall} on ${pair.nodes[side]}`))),
  ];
  const onHost = <Value>(files: 'optional' | 'copied', use: (newHost: NewHost) => Promise<Result<Value>>) =>
    withHost<Value>(host, async (newHost) => {
      const facts = await identify(newHost, plan, haDir);
      if (!facts.ok) return facts;
      return files === 'copied' && facts.value.keyDigest === undefined
        ? failure('replace-host-reset', { host })
        : use(newHost);
    });
  const steps: TaskStep[] = [
    {
      title: `Stop and disable ${['heartbeat.service', ...needs.units].join(', ')} on ${node}${plan.isConfigured ? ', and set its configuration and state aside' : ''}${watchdogClause(needs)}`,
      perform: () => onHost('optional', ({ steps }) => steps.clear({ needs, stamp })),
    },
    {
      title: `Copy ${haDir} with the keys to ${node}${firewalls.length > 0 ? `, and open the cluster's port in ${firewalls.join(', ')}` : ''}`,
      async perform() {
        const archive = await packSettings(haDir);
        if (!archive.ok) return archive;
        const input = { archive: archive.value, blocks: blocks[1], record: readRecord(stateDir) };
        return inOrder(
          () => onHost('optional', ({ steps }) => steps.install(input)),
          () =>
            runEach(
              runProgram,
              blocks[0].flatMap(({ open }) => open),
            ),
        );
      },
    },
    ...partsOf('replace').flatMap((part) => part.beforeStart?.(plan, context, (use) => onHost('copied', use)) ?? []),
    {
      title: `Start Pairbeat on ${node}, and enable its start at boot`,
      perform: () =>
        inOrder(
          () => awaitProof(context),
          // The old host is refused, so a peer that is online is the new one.
          async () =>
            (await checkOnline(pair)).ok ? success(undefined) : onHost('copied', ({ steps }) => steps.start({})),
          async () => {
            const online = await waitFor(context, 2 * settleMs, () => checkOnline(pair));
            return online.ok ? online : failure('replace-not-joined', { node });
          },
          async () => success(await ask(runDir, 'cleanup', { node })),
        ),
    },
  ];
  return steps.map((step) => ({ ...step, worksWithoutPeer: true, isIrreversible: true }));
}

function admitStep({ node, hasDevices, witness, databases }: ReplacePlan, context: TaskContext): TaskStep {
  const { pair } = context;
  async function checkUnblocked(): Promise<Result<unknown>> {
    const cluster = await readModel(pair);
    if (!cluster.ok) return cluster;
    const faults = cluster.value.resources.flatMap(({ id, on }) =>
      on[node]?.unready && on[node].unreadyCode !== findingCodes.data ? `${id}: ${on[node].unready}` : [],
    );
    return faults.length === 0 ? cluster : failure('replace-not-ready', { node, faults: faults.join('; ') });
  }
  const isProtected = ({ protection }: StatusReport): Result<unknown> =>
    protection.state === 'PROTECTED' || !(hasDevices || witness)
      ? success(undefined)
      : failure('procedure-step-failed');
  return {
    title: `Check ${node}, end its standby, and wait until it ${databases.length > 0 ? 'has a replica and ' : ''}could take over`,
    async perform() {
      const admitted = await inOrder(
        () => identifyMachines(pair, hasDevices ? [node] : []),
        () => checkReadiness(pair.directories.runDir),
        checkUnblocked,
        () => setStandby(pair, node, undefined),
      );
      if (!admitted.ok) return admitted;
      // The host is a member now. The report names what is still missing, because an open record would block its repair.
      if ((await awaitReady(context, node)).ok) await waitFor(context, settleMs, () => judge(pair, isProtected));
      return context.interrupted.aborted ? failure('procedure-interrupted') : admitted;
    },
  };
}

function describe(plan: ReplacePlan): Summary {
  const { host, node, proof, databases, isConfigured, stamp, hasDetour } = plan;
  const addresses = Object.fromEntries(allMoves(plan).map(({ former, link }) => [former, link[1].ip]));
  const setAside = databases.flatMap((database) => database.setAside);
  const lines = [
    `The machine at ${host} becomes the peer ${node}. The old ${node} runs nothing: ${proofTexts[proof]}.`,
    ...Object.entries(addresses).map(([former, ip]) => `The address ${former} changes to ${ip}.`),
    ...(isConfigured ? [`Its present files are kept in ${keptPaths(defaultDirectories, stamp).join(' and ')}.`] : []),
    ...partsOf('replace').flatMap((part) => part.describe?.(plan) ?? []),
    ...(hasDetour ? [] : ['With "detour off", the old host cannot be refused, and may start resources if it returns.']),
  ];
  return { lines, data: { host, node, proof, addresses, setAside } };
}

async function report(plan: ReplacePlan, { pair }: TaskContext): Promise<Summary> {
  const { node, hasDevices, witness } = plan;
  const status = await pair.status();
  if (!status.ok) return { lines: [describeWithAdvice(status.problem)], data: {} };
  const { protection, cluster } = status.value;
  const reasons = cluster?.verdict.reasons ?? [];
  const texts = reasons.map(({ text, advice }) => `${text} ${advice}`.trim());
  const lines = [
    `${node} is replaced. The pair's state is ${protection.state}.`,
    ...(protection.state === 'PROTECTED' || texts.length > 0 ? texts : [`${protection.reason} ${protection.advice}`]),
    ...partsOf('replace').flatMap((part) => part.report?.(plan) ?? []),
    ...(status.value.upgrade?.note ? [status.value.upgrade.note] : []),
    `Erase the disk of the old host, which has the pair's keys. To test ${node}, run "pairbeat drill".`,
  ];
  const isComplete = hasDevices || witness ? protection.state === 'PROTECTED' : protection.state !== 'CANNOT FAIL OVER';
  return { lines, data: { isComplete, protection, reasons } };
}

export const replaceTask = (
  withHost: WithHost,
  ignoresOldAddresses = false,
): Task<{ readonly host: string }, ReplacePlan> => ({
  name: 'replace',
  question: 'Replace the peer?',
  worksWithoutPeer: true,
  undoneText: 'The changes were undone.',
  check: ({ host }, context) => checkReplacement({ host, ignoresOldAddresses }, context, withHost),
  describe,
  steps: (plan, context) => [
    retireStep(plan, context),
    ...hostSteps(plan, context, withHost),
    ...partsOf('replace').flatMap((part) => part.afterStart?.(plan, context) ?? []),
    admitStep(plan, context),
  ],
  report,
});
