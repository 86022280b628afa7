/** `pairbeat simulate`: what the policy would do about a CIB, why, and how the cluster would look afterwards. */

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
    .description('what the cluster would do about a configuration and status, and why; nothing is touched')
    // Not a required option: a misspelt one is to be named before a missing one.
    .option(
      '--cib <file>',
      'a CIB as XML, with its status section; - for standard input; without it the running cluster',
    )
    .option('--now <time>', 'time that counts as now, ISO 8601 (execution-date of the CIB, or the clock)')
    .option('--op-inject <operation>', 'begin as if web_monitor_10000@node1=7 had happened', collect, [])
    .option('--op-fail <operation>', 'let web_start_0@node1=1 fail on the way', collect, [])
    .option('--node-up <node>', 'begin with that node there', collect, [])
    .option('--node-down <node>', 'begin with that node cleanly gone', collect, [])
    .option('--node-fail <node>', 'begin with that node failed', collect, [])
    .option('--quorum', 'begin with quorum')
    .option('--no-quorum', 'begin without quorum')
    .option('--as-pacemaker <version>', 'decide as Pacemaker 2.1 or 3 (as the version that wrote the CIB)')
    .option('--check', 'also hold the configuration against the schema: what is wrong, with line and column')
    .option('--steps', 'print every step of the transition')
    .option('--why <resource>', 'print what speaks for and against each node: web, or web@node1')
    .option('--json', 'print JSON: {nodesBefore, nodes, actions, current, revised, transition, ...}')
    .action(async (options: SimulateOptions) => {
      session.finish(await runSimulate(options, session));
    });
}

const collect = (value: string, before: string[]): string[] => [...before, value];

export async function runSimulate(options: SimulateOptions, session: SimulateSession): Promise<number> {
  const invocation = { request: 'pairbeat simulate', json: options.json === true, terminal: session.terminal };
  const asPacemaker = seriesNamed(options.asPacemaker ?? '');
  if (options.asPacemaker !== undefined && asPacemaker === undefined)
    return fail(invocation, {
      code: 'usage',
      fields: { reason: `--as-pacemaker takes 2.1 or 3, not '${options.asPacemaker}'.` },
    });
  if (asPacemaker !== undefined) warn(invocation, '--as-pacemaker has no effect on the decisions');
  const request = requestOf(options.cib ?? 'the cluster', options);
  const { environment } = session.terminal;
  const prepared = await prepareSimulation(options.cib === undefined ? { ...request, cluster: environment } : request);
  if (!prepared.ok) {
    const isMissing = options.cib === undefined && prepared.problem.code === 'crm-simulate-no-live-cluster';
    const reason = 'A CIB is needed: --cib FILE, or a running cluster of crm mode.';
    return fail(invocation, isMissing ? { code: 'usage', fields: { reason } } : prepared.problem);
  }
  const { original, simulation } = prepared.value;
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
  const cycles = orderCyclesIn(decision);
  const findings = prepared.value.findings.map(({ code, fields }) => ({ code, fields }));
  const warnings = [...findings, ...clusterWarnings(decision)];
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
    asPacemaker: asPacemaker ?? seriesOf(original),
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

/** What would be done if something did not stand in its way. */
function blockedActions(decision: Decision): object[] {
  return decision.actions.flatMap((step) => {
    const { task, resource, node } = step;
    if (!roleChanges.has(task) || resource?.kind !== 'primitive' || node === undefined) return [];
    if (decision.resolutions.get(step)?.outcome !== 'blocked') return [];
    // What is left alone anyway is not to be started either.
    if (task !== 'stop' && (resource.blocked ?? resource.options.unmanaged) !== undefined) return [];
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
    tickets: [],
    validated: options.check === true,
  };
}
