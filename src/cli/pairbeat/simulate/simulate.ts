/**
 * `pairbeat simulate`: runs the scheduler on a CIB file or on the running cluster's CIB, optionally after simulated
 * failures. It prints the actions, their reasons and the resulting state, and changes nothing. It is `crm_simulate`
 * with Pairbeat's own text and JSON output.
 */

import type { Command } from 'commander';
import { operationKeyOf, orderCyclesIn } from '../../../admin/preview/cycles.ts';
import { prepareSimulation, type SimulationRequest } from '../../../admin/preview/prepare-simulation.ts';
import { dueTo } from '../../../core/scheduler/explain/due-to.ts';
import { explain } from '../../../core/scheduler/explain/explain.ts';
import { clusterWarnings } from '../../../core/scheduler/explain/warnings.ts';
import type { Decision } from '../../../core/scheduler/model.ts';
import { fail, succeed, warn } from '../../common/report.ts';
import type { CommonOptions, Session } from '../session.ts';
import { contributionsOf } from './contributions.ts';
import { seriesNamed, seriesOf } from './series.ts';
import { simulationText, whyText } from './simulate-text.ts';

type SimulateSession = Pick<Session, 'terminal' | 'finish'>;

interface SimulateOptions extends CommonOptions {
  readonly cib?: string;
  readonly now?: string;
  readonly opInject: string[];
  readonly opFail: string[];
  readonly nodeUp: string[];
  readonly nodeDown: string[];
  readonly nodeFail: string[];
  readonly quorum?: boolean;
  readonly asPacemaker?: string;
  readonly steps?: boolean;
  readonly check?: boolean;
  readonly why?: string;
}

export function addSimulate(program: Command, session: SimulateSession): void {
  program
    .command('simulate')
    .description('show what the scheduler would do with a CIB, and why; nothing is changed')
    // `--cib` is optional, so that commander reports a misspelt option before a missing one.
    .option('--cib <file>', 'read the CIB from this XML file, or - for standard input (default: the running cluster)')
    .option('--now <time>', "set the current time, ISO 8601 (default: the CIB's execution-date, or the clock)")
    .option('--op-inject <operation>', 'begin with this operation result: web_monitor_10000@node1=7', collect, [])
    .option('--op-fail <operation>', 'make this operation fail during the transition: web_start_0@node1=1', collect, [])
    .option('--node-up <node>', 'begin with this node online', collect, [])
    .option('--node-down <node>', 'begin with this node shut down', collect, [])
    .option('--node-fail <node>', 'begin with this node failed', collect, [])
    .option('--quorum', 'begin with quorum')
    .option('--no-quorum', 'begin without quorum')
    .option('--as-pacemaker <version>', '2.1 or 3; accepted for compatibility, without effect on the decisions')
    .option('--check', 'also validate the CIB, and print errors with line and column')
    .option('--steps', 'print every step of the transition')
    .option('--why <resource>', 'explain the scores of a resource: web, or web@node1')
    .option('--json', 'print JSON: {nodesBefore, nodes, actions, current, revised, transition, ...}')
    .action(async (options: SimulateOptions) => {
      session.finish(await runSimulate(options, session));
    });
}

const collect = (value: string, before: string[]): string[] => [...before, value];

export async function runSimulate(options: SimulateOptions, session: SimulateSession): Promise<number> {
  const invocation = { request: 'pairbeat simulate', json: options.json === true, terminal: session.terminal };
  // `seriesNamed` reduces a version such as 2.1.7 to `2.1` or `3`, and returns undefined for other versions.
  const asPacemaker = seriesNamed(options.asPacemaker ?? '');
  if (options.asPacemaker !== undefined && asPacemaker === undefined)
    return fail(invocation, {
      code: 'usage',
      fields: { reason: `--as-pacemaker takes 2.1 or 3, not '${options.asPacemaker}'.` },
    });
  if (asPacemaker !== undefined) warn(invocation, '--as-pacemaker has no effect on the decisions');
  const request = requestOf(options.cib ?? 'the cluster', options);
  const { environment, interrupted } = session.terminal;
  // With `cluster`, the CIB is read from the running cluster, which is found through these environment variables.
  const prepared = await prepareSimulation(
    options.cib === undefined ? { ...request, cluster: environment } : request,
    interrupted,
  );
  if (!prepared.ok) {
    const isMissing = options.cib === undefined && prepared.problem.code === 'crm-simulate-no-live-cluster';
    const reason = 'A CIB is needed: --cib FILE, or a running cluster of crm mode.';
    return fail(invocation, isMissing ? { code: 'usage', fields: { reason } } : prepared.problem);
  }
  const { original, simulation } = prepared.value;
  // `decision` is the scheduler's plan, `answer` its summary, and `played` the result of simulating its steps.
  const { decision, report: answer, applied: played } = simulation;
  const [subject, typedNode] = options.why?.split(/@(.*)/s) ?? [];
  const nodes = decision.cluster.nodes.map(({ name }) => name);
  const node = nodes.find((name) => name.toLowerCase() === typedNode?.toLowerCase()) ?? typedNode;
  if (node !== undefined && !nodes.includes(node))
    return fail(invocation, { code: 'simulate-no-such-node', fields: { node, known: nodes.join(' ') } });
  const why = subject === undefined ? undefined : explain(decision, subject, node);
  if (subject !== undefined && why === undefined)
    return fail(invocation, {
      code: 'simulate-no-such-resource',
      fields: { resource: subject, kinds: 'group or clone' },
    });
  // Actions that wait for each other in a cycle can never run.
  const cycles = orderCyclesIn(decision);
  // The findings come from validating the CIB, so there are none without `--check`.
  const findings = prepared.value.findings.map(({ code, fields }) => ({ code, fields }));
  const warnings = [...findings, ...clusterWarnings(decision)];
  // The time at which the scheduler must run again, for example because a date rule changes.
  const { recheckAtS } = decision.cluster;
  const data = {
    ...answer,
    ...(why === undefined
      ? {}
      : {
          why: contributionsOf(why.scoreEntries, why.primitiveId),
          verdict: { sentence: why.sentence, advice: why.advice, nodes: why.nodes },
        }),
    cycles,
    blocked: blockedActions(decision),
    warnings,
    // Without the option, the Pacemaker version is inferred from the schema and feature set of the CIB as read.
    asPacemaker: asPacemaker ?? seriesOf(original),
    // The actions of the transition that were not carried out in the simulation.
    left: played.skipped.map((step) => ({
      key: operationKeyOf(step),
      ...(step.node === undefined ? {} : { node: step.node.name }),
    })),
    ...(recheckAtS === undefined ? {} : { recheckAt: recheckAtS }),
  };
  const { terminal } = session;
  return succeed(invocation, data, () => {
    const view = simulationText(terminal, { answer, cycles, warnings, steps: options.steps === true });
    return why === undefined ? view : `${whyText(terminal, why)}${view}`;
  });
}

const roleChanges: ReadonlySet<string> = new Set(['start', 'stop', 'promote', 'demote']);

/** Returns the starts, stops, promotions and demotions that are needed but blocked. */
function blockedActions(decision: Decision): object[] {
  return decision.actions.flatMap((step) => {
    const { task, resource, node } = step;
    if (!roleChanges.has(task) || resource?.kind !== 'primitive' || node === undefined) return [];
    // `resolutions` holds the scheduler's verdict on each action. A blocked one is needed but cannot be executed.
    if (decision.resolutions.get(step)?.outcome !== 'blocked') return [];
    // An unmanaged or blocked resource would not be started anyway.
    if (task !== 'stop' && (resource.blocked ?? resource.options.unmanaged) !== undefined) return [];
    // `dueTo` words the cause of the action, if something else causes it.
    const reason = dueTo(decision, step);
    return [
      {
        key: operationKeyOf(step),
        task,
        resource: resource.id,
        node: node.name,
        ...(reason === undefined ? {} : { reason }),
      },
    ];
  });
}

function requestOf(file: string, options: SimulateOptions): SimulationRequest {
  return {
    file,
    ...(options.now === undefined ? {} : { now: options.now }),
    nodesUp: options.nodeUp,
    nodesDown: options.nodeDown,
    nodesFailed: options.nodeFail,
    ...(options.quorum === undefined ? {} : { quorum: options.quorum }),
    operations: options.opInject,
    failures: options.opFail,
    // This command has no options that grant or revoke the tickets of a multi-site cluster.
    tickets: [],
    validated: options.check === true,
  };
}
