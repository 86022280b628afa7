/** The work of `pairbeat add fencing AGENT` on one host. It runs the agent through the same adapters as the daemon. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { ask } from '../../../../client/connection.ts';
import { readMetadata } from '../../../../core/agent-kit/read-metadata.ts';
import { failure, success } from '../../../../core/base/result.ts';
import { makeDirectoryDurably, replaceDurably } from '../../../../durable/files.ts';
import { capabilitiesIn, createFenceAgent, hasAction } from '../../../../io/fencing/fence-agent.ts';
import { createFenceLevel } from '../../../../io/fencing/fence-level.ts';
import type { FenceAdapter } from '../../../../io/fencing/fence-report.ts';
import { createFenceRun, type FenceRun } from '../../../../io/fencing/fence-run.ts';
import { findFenceProgram } from '../../../../io/fencing/find-device.ts';
import { withStoredSecrets } from '../../../../io/fencing/stored-secrets.ts';
import type { NodeContext, NodeStep, StepTable } from '../../runner/node-steps.ts';
import { folderOf } from '../devices.ts';
import { restartMarkerIn, textOf } from '../host-steps.ts';
import { type Declared, outletOf, type Values } from './parameters.ts';

/** The devices that switch one node. */
export type Feed = { readonly agent: string; readonly node: string; readonly supplies: readonly Values[] };
type Secrets = { readonly id: string; readonly secrets: Readonly<Record<string, Values>> };

export interface AgentSteps {
  readonly describe: NodeStep<{ readonly agent: string }, readonly Declared[]>;
  /** Returns the time of the status queries. */
  readonly examine: NodeStep<Feed, number>;
  readonly store: NodeStep<Secrets>;
  readonly holds: NodeStep<Secrets, boolean>;
  /** Switches the peer off and on, and returns the time until it was confirmed off. */
  readonly cycle: NodeStep<Feed, number>;
  readonly switchOn: NodeStep<Feed>;
  /** Runs on the target of `cycle`. If it survives, the peer may have switched itself off, and cannot undo that. */
  readonly restore: NodeStep<Feed & { readonly id: string }>;
}

const timeoutMs = 60_000;

/** These agents come with another one. */
const packageOf = (agent: string): string =>
  agent
    .replace(/_(idrac|ilo\d|imm|ipmilanplus)$/, '_ipmilan')
    .replace(/ilo\d_ssh$/, 'ilo_ssh')
    .replace(/_ilo$/, '_ilo2')
    .replace('epsr2', 'eps')
    .replace('tripplite', 'apc')
    .replace('fence', 'fence-agents')
    .replaceAll('_', '-');

function stepsOn({ node: self, haDir, runDir }: NodeContext): AgentSteps {
  const newRun = (): FenceRun =>
    createFenceRun({ toolsDir: runDir, marker: `add ${process.pid}`, nowMs: () => performance.now() }, timeoutMs);
  const partsOf = ({ agent: type, supplies }: Feed): { name: string; adapter: FenceAdapter }[] =>
    supplies.map((values) => {
      const name = outletOf(values);
      const device = withStoredSecrets({ name, type, kind: 'agent', parameters: { form: 'named', values } }, haDir);
      return { name, adapter: createFenceAgent(device, findFenceProgram(type, haDir) ?? type, true) };
    });
  const filesOf = ({ id, secrets }: Secrets): (readonly [string, string])[] =>
    Object.entries(secrets).flatMap(([node, values]) =>
      Object.entries(values).map(([name, value]) => [join(folderOf(haDir, id, node), name), `${value}\n`] as const),
    );
  /** The daemon reads the metadata only once, so that time does not count. */
  async function startTiming({ agent }: Feed): Promise<number> {
    await hasAction(findFenceProgram(agent, haDir) ?? agent, newRun(), 'off');
    return performance.now();
  }
  async function switchOn(level: FenceAdapter, node: string): Promise<void> {
    for (let count = 1; count < 5 && !(await level.switchOn(newRun(), node)).ok; count += 1) await delay(2000);
  }
  return {
    async describe({ agent }) {
      const file = findFenceProgram(agent, haDir);
      if (file === undefined) return failure('fencing-agent-missing', { node: self, agent, package: packageOf(agent) });
      const end = await newRun().call({ file, args: [], input: 'action=metadata\n' });
      const text = end.kind === 'exited' ? end.output : '';
      const found = capabilitiesIn(text);
      return found?.fabric === false && ['off', 'on', 'status'].every((action) => found.actions.has(action))
        ? success(readMetadata(text).parameters.map(({ shortdesc: _, longdesc: __, ...declared }) => declared))
        : failure('fencing-agent-unsuitable', { agent, node: self });
    },
    async examine(feed) {
      const beganMs = await startTiming(feed);
      for (const { name, adapter } of partsOf(feed)) {
        const report = await adapter.power?.(newRun(), feed.node);
        if (report?.power === 'off') return failure('fencing-reported-off', { node: feed.node, machine: name });
        if (report?.power !== 'on')
          return failure('fencing-device-unusable', { from: self, address: name, detail: String(report?.detail) });
      }
      return success(performance.now() - beganMs);
    },
    async store(input) {
      for (const node of Object.keys(input.secrets)) makeDirectoryDurably(folderOf(haDir, input.id, node), 0o700);
      for (const [file, text] of filesOf(input)) replaceDurably(file, text, 0o600);
      return success(undefined);
    },
    holds: async (input) => success(filesOf(input).every(([file, text]) => textOf(file) === text)),
    async cycle(feed) {
      const level = createFenceLevel(partsOf(feed));
      const beganMs = await startTiming(feed);
      const { outcome, detail } = await level.fence(newRun(), 'reset', feed.node);
      const tookMs = performance.now() - beganMs;
      await switchOn(level, feed.node);
      if (outcome !== 'confirmed') return failure('fencing-device-unusable', { address: feed.agent, detail });
      replaceDurably(restartMarkerIn(runDir), '', 0o600);
      return success(tookMs);
    },
    switchOn: async (feed) => success(await switchOn(createFenceLevel(partsOf(feed)), feed.node)),
    async restore(feed) {
      const level = createFenceLevel(partsOf(feed));
      for (const untilMs = performance.now() + 2 * timeoutMs; performance.now() < untilMs; await delay(500)) {
        // The command has undone its changes, for which both nodes must be online.
        if (!existsSync(folderOf(haDir, feed.id, feed.node))) return success(undefined);
        const status = await ask(runDir, 'status', {});
        if (status.ok && status.value.cluster?.nodes.some(({ online }) => !online)) break;
      }
      return success(await switchOn(level, feed.node));
    },
  };
}

export const agentSteps: StepTable<AgentSteps> = { name: 'fenceAgent', on: stepsOn };
