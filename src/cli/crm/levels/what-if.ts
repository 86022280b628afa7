/**
 * `crm what-if`, which shows how the cluster would react to an event: a failed node, link, witness, ping target or resource, a split, or
 * a configuration change from a file. It runs the scheduler on a copy of the CIB with and without the event, and prints
 * the additional actions and the expected outages. Nothing is changed.
 *
 * `previewCluster` runs the scheduler on a CIB without changing anything. In its `simulation`, `decision.cluster` is
 * the state before the planned actions, and `applied.cib` is the CIB after them.
 *
 * The shell checks a command's arguments against its `syntax`, or else its `usage`, before it calls `run`.
 * `call.answer` prints a result (its data with `--json`, otherwise its text), and `call.refuse` prints a failure. Both
 * return the exit code.
 */

import { readConfigurationText } from '../../../admin/input-text.ts';
import { actionsCausedBy, actionText, type Preview, previewCluster } from '../../../admin/preview/preview.ts';
import { locationsOf } from '../../../admin/resource-locations.ts';
import { isOperationName, noSuchObject, primitivesWithin } from '../../../admin/resources.ts';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib, RawElement } from '../../../core/cib/model.ts';
import type { Injection } from '../../../core/scheduler/simulation/inject.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { load } from '../configure/load.ts';
import { WorkingCopy } from '../configure/working-copy.ts';
import type { Call, Command } from '../context/command.ts';
import { lineErrorText } from '../context/line-error-text.ts';
import type { CibSnapshot } from '../context/shell-context.ts';
import { explainPlacement } from '../preview/explanation.ts';
import { linkDownOutcome } from '../preview/link-outcome.ts';
import { outagesOf, outageText } from '../preview/outage.ts';
import { liveResources, lossLines } from '../preview/replication.ts';
import {
  gapLines,
  nodeDownOutcome,
  noFencingWarning,
  nowhereLines,
  type Outcome,
  splitOutcome,
  witnessDownOutcome,
} from '../preview/witness-outcome.ts';

export const whatIf: Command = {
  keyword: 'what-if',
  aliases: ['whatif'],
  usage:
    'node-down NODE | link-down LINK | split | witness-down | ping-lost ADDRESS | fail RESOURCE[:OPERATION] | apply FILE',
  summary: 'show what the cluster would do after an event, without changing anything',
  examples: ['what-if node-down alpha', 'what-if fail web', 'what-if apply new.crm'],
  run: async (call) => {
    const [event = '', subject = ''] = call.words;
    const snapshot = await call.context.read();
    if (!snapshot.ok) return call.refuse(snapshot.problem);
    const now = previewCluster(snapshot.value.cib);
    if (!now.ok) return call.refuse(now.problem);
    const outcome = await outcomeOf(call, event, subject);
    if (!outcome.ok) return call.refuse(outcome.problem);
    const { lostNode, lines: remarks = [], down: stopped = [], gaps = [] } = outcome.value ?? {};
    const lost = event === 'node-down' ? subject : lostNode;
    const notes = [...remarks, ...(lost === undefined ? [] : lossLines(await liveResources(call), lost.toLowerCase()))];
    if (outcome.value !== undefined && lostNode === undefined) {
      const lines = [...notes, ...nowhereLines(stopped)];
      return call.answer({ event, subject, actions: [], outages: [], down: stopped, notes }, `${lines.join('\n')}\n`);
    }
    // For a CIB without a status section (`assumesNodesUp`), the event happens to a cluster that has started all its
    // resources.
    const cib = now.value.assumesNodesUp ? now.value.simulation.applied.cib : snapshot.value.cib;
    const before = previewCluster(cib);
    if (!before.ok) return call.refuse(before.problem);
    const after = await previewEvent(call, event, lostNode ?? subject, { cib, root: snapshot.value.root });
    if (typeof after === 'number') return after;
    if (!after.ok) return call.refuse(after.problem);
    const actions = actionsCausedBy(before.value, after.value);
    const { cluster } = after.value.simulation.decision;
    // The length of an outage is estimated from the recorded durations and the timeouts of the stop and the start.
    const outages = outagesOf(after.value.simulation.decision, actions).map(outageText);
    // The resources that would run without the event, but not with it. `simulation.after` is the state after the
    // transition.
    const down = after.value.simulation.after.resources
      .map(({ id }) => id)
      .filter(
        (id) =>
          locationsOf(before.value.simulation.after, id).length > 0 &&
          locationsOf(after.value.simulation.after, id).length === 0,
      );
    const reasons = down.flatMap((id) => explainPlacement(after.value, id) ?? []);
    const advices = new Set(reasons.flatMap(({ advice }) => advice ?? []));
    const lines = [
      ...notes,
      actions.length === 0 ? 'Nothing would be started, stopped or moved.' : 'This would follow:',
      ...actions.map((action) => `  ${actionText(action)}`),
      ...(outages.length === 0 ? [] : ['Expected outage:', ...outages.map((line) => `  ${line}`)]),
      ...nowhereLines(down),
      ...reasons.map(({ sentence }) => `  ${sentence}`),
      ...[...advices].map((advice) => `  -> ${advice}`),
      ...(cluster.options.fencing || event !== 'node-down' || outcome.value !== undefined ? [] : [noFencingWarning]),
      ...gaps,
    ];
    notes.push(...gaps);
    return call.answer(
      { event, subject, actions, outages, down, ...(notes.length === 0 ? {} : { notes }) },
      lines.map((line) => `${line}\n`).join(''),
    );
  },
};

/** Returns what the running daemon knows about the event, or undefined if only the scheduler matters. */
async function outcomeOf({ context }: Call, event: string, subject: string): Promise<Result<Outcome | undefined>> {
  if (!['node-down', 'link-down', 'split', 'witness-down'].includes(event)) return success(undefined);
  const status =
    context.file === undefined
      ? await ask(context.system.directories.runDir, 'status', {})
      : failure('what-if-needs-cluster', { event });
  const witness = status.ok ? status.value.witness : undefined;
  if (event === 'node-down') {
    if (!status.ok) return success(undefined);
    const outcome =
      witness && witness.fallback !== 'active' ? nodeDownOutcome(status.value, witness, subject) : undefined;
    const gaps = gapLines(status.value, subject);
    return success(gaps.length === 0 ? outcome : { ...(outcome ?? { lostNode: subject, lines: [] }), gaps });
  }
  if (event === 'link-down') {
    const hasLinks = status.ok && status.value.nodes.some(({ links }) => links.length > 0);
    return hasLinks ? linkDownOutcome(status.value, subject) : success(anyLinkOutcome(subject));
  }
  if (!status.ok) return status;
  if (event === 'split') return success(splitOutcome(status.value));
  return witness === undefined ? failure('witness-not-configured') : success(witnessDownOutcome(status.value, witness));
}

/**
 * Returns the preview of the cluster after the event, or an exit code if the file of `apply` was refused. `root` is the
 * CIB as an XML tree, on which the statements of that file work.
 */
async function previewEvent(
  call: Call,
  event: string,
  subject: string,
  { cib, root }: Pick<CibSnapshot, 'cib' | 'root'>,
): Promise<Result<Preview> | number> {
  switch (event) {
    case 'node-down':
    case 'link-down':
    case 'split':
      return previewCluster(cib, { injections: [{ kind: 'node', node: subject, state: 'failed' }] });
    case 'ping-lost':
      return previewPingLoss(cib, subject);
    case 'fail':
      return previewFailure(cib, subject);
    // The syntax check leaves only `apply`.
    default:
      return previewFile(call, subject, cib, root);
  }
}

/** Only a running daemon knows the links, so the answer for a CIB in a file is a general one. */
const anyLinkOutcome = (link: string): Outcome => ({
  lines: [
    'Nothing would be started, stopped or moved as long as another heartbeat link works: "crm link" shows them.',
    `If ${link} is the last one, each node declares its peer dead: see "crm what-if split".`,
  ],
});

/**
 * Previews the failure of an operation, given as `web` or `web:start`, on the node where the resource runs. The default
 * is a monitor that reports "not running".
 */
function previewFailure(cib: Cib, subject: string): Result<Preview> {
  // A number after a colon belongs to the name: `web:1` is an instance of a clone.
  const [resource = '', task = 'monitor'] = subject.split(/:(?!\d+(?::|$))/);
  if (!isOperationName(task)) return noSuchObject(task, 'operation');
  const now = previewCluster(cib);
  if (!now.ok) return now;
  const { decision } = now.value.simulation;
  const [location] = locationsOf(decision.cluster, resource);
  if (location === undefined) {
    const isKnown = decision.cluster.resourceById.has(resource);
    return isKnown
      ? failure('crm-runs-nowhere', { resource })
      : failure('crm-no-such-object', { id: resource, kind: 'resource' });
  }
  // A monitor without an interval would be a probe, whose "not running" is no failure. The OCF exit code 7 means "not
  // running", and 1 is a generic error.
  const intervalMs = task === 'monitor' ? 10_000 : 0;
  const operation = { resource, task, intervalMs, node: location.node, rc: task === 'monitor' ? 7 : 1 };
  const injections: Injection[] = [{ kind: 'operation', operation }];
  return previewCluster(cib, { injections });
}

/**
 * Previews the loss of a ping target. Each ping resource that lists it lowers its node attribute by its multiplier, on
 * all nodes.
 */
function previewPingLoss(cib: Cib, target: string): Result<Preview> {
  const multipliers = new Map<string, number>();
  for (const primitive of cib.configuration.resources.flatMap(primitivesWithin)) {
    if (!/^(ping|pingd)$/.test(primitive.type ?? '')) continue;
    const values = Object.fromEntries(
      primitive.params.flatMap(({ pairs }) => pairs.map(({ name = '', value = '' }) => [name, value])),
    );
    const targets = (values['host_list'] ?? '').split(/\s+/);
    if (targets.includes(target)) multipliers.set(values['name'] ?? 'pingd', Number(values['multiplier'] ?? 1));
  }
  if (multipliers.size === 0) return noSuchObject(target, 'ping resource with the target');
  const nodes = cib.status.nodes.map((state) => ({
    ...state,
    transientAttributes: state.transientAttributes.map((set) => ({
      ...set,
      pairs: set.pairs.map((pair) => {
        const multiplier = multipliers.get(pair.name ?? '');
        return multiplier === undefined
          ? pair
          : { ...pair, value: String(Math.max(0, Number(pair.value ?? 0) - multiplier)) };
      }),
    })),
  }));
  return previewCluster({ ...cib, status: { ...cib.status, nodes } });
}

/** Previews `apply FILE`: it merges the file's `crm configure` statements into a copy of the configuration. */
function previewFile(call: Call, file: string, { status }: Cib, root: RawElement): Result<Preview> | number {
  let text: string;
  try {
    text = readConfigurationText(file);
  } catch (error) {
    return call.refuse({ code: 'file-not-readable', fields: { path: file, error: (error as Error).message } });
  }
  const workingCopy = new WorkingCopy(root);
  const { faults } = load(workingCopy.session, 'update', text);
  for (const { fault, line } of faults) call.context.system.terminal.error(lineErrorText(fault, { file, line }));
  // `document()` is the edited configuration as a CIB, or undefined if it is not a valid one.
  const document = faults.length === 0 ? workingCopy.document() : undefined;
  return document === undefined ? exitCodes.error : previewCluster({ ...document.cib, status });
}
