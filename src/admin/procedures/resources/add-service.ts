/** `pairbeat add service`. systemd starts the unit before the cluster knows it, so a unit that cannot start moves nothing. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { newId } from '../../../core/cib/ids.ts';
import { udpWarnings } from '../../../io/requests/udp-replies.ts';
import { rehearsalPlanText } from '../../../protocol/rehearsal-view.ts';
import { checkUrl } from '../../requests.ts';
import { findDefinition, withoutInstanceNumber } from '../../resources.ts';
import { type ServiceAddress, unitPrimitive } from '../../setup-files.ts';
import { withChoiceHint } from '../init/data-choices.ts';
import type { NewProject, UnitFacts } from '../init/host.ts';
import { shortName, unitObstacle } from '../init/plan.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { type Both, onBoth, peerOf, type RunningPair } from '../runner/running-pair.ts';
import type { Held, Task, TaskContext, TaskStep } from '../runner/task.ts';
import { cibShows } from '../runner/wait.ts';
import { projectsOf, writeStep } from './compose-steps.ts';
import { hostSteps, type UnitSurvey } from './host-steps.ts';
import { additionReport, alreadyAdded, awaitAnchor, followStep, joinStep } from './join-steps.ts';
import { groupLines, groupStep, type NewGroup, planGroup } from './new-group.ts';
import {
  type Addition,
  checkHarmless,
  findPlace,
  type PlaceRequest,
  placeText,
  reservedIds,
  takenIds,
  withFailureSettings,
} from './place.ts';
import { isRehearsalUnchosen, rehearsalStep } from './rehearsal-step.ts';
import { restartLines } from './restart-text.ts';
import { mountPointsOf, readSituation, stateOf, unitOf } from './situation.ts';
import { requestStep } from './unit-request.ts';

export interface ServiceRequest extends PlaceRequest {
  readonly unit: string;
  /** Without a URL, a request is proposed. `false` declines that. */
  readonly url?: string | false | undefined;
  /** The service gets a new group with this address. */
  readonly address?: ServiceAddress | undefined;
}

interface ServicePlan extends Addition, Pick<ServiceRequest, 'unit' | 'url'> {
  readonly node: string;
  /** The state of the unit on each node before the command. */
  readonly former: readonly (Pick<UnitFacts, 'isActive' | 'isEnabled'> & { readonly node: string })[];
  readonly warnings: readonly string[];
  /** It is absent in the records of 1.2.0. */
  readonly turnsRehearsalOn?: boolean;
  readonly group?: NewGroup | undefined;
  /** The sentences on what restarts with the service. They are absent in the records of 1.2.0. */
  readonly restarts?: readonly string[];
  /** By node, the Compose project for which the unit is written. */
  readonly projects?: Record<string, NewProject>;
}

/** A unit of Type=simple counts as started before its program has read its configuration. */
const watchMs = 3000;

const timerText =
  'If the timer has Persistent=true, a finished run is not repeated on the other host, and a missed one is made up. A run that a crash or a move interrupts may be repeated, so the job must tolerate that. The jobs of cron still run on both hosts; see "pairbeat help cron".';

async function survey(
  pair: RunningPair,
  unit: string,
  configured: string[],
  mounts: string[] = [],
): Promise<Result<Both<UnitSurvey>>> {
  const found = await onBoth(pair, hostSteps, (steps) => steps.survey({ unit, configured, mounts }));
  const isUnknown = found.ok && found.value.every((one) => one.unit.load === 'not-found');
  return isUnknown && unit !== unit.toLowerCase() ? survey(pair, unit.toLowerCase(), configured, mounts) : found;
}

const freeTriggers = ({ triggers, mainNames }: UnitSurvey): UnitFacts[] =>
  triggers.filter(({ id }) => !mainNames.includes(id));

function checkUnit(node: string, found: UnitSurvey, first: UnitFacts): Result<void> {
  const { unit } = found;
  if (unit.load === 'not-found') return failure('service-unit-missing', { node, unit: unit.id });
  if (unit.isUmbrella) return failure('service-unit-umbrella', { node });
  const reason = unitObstacle(unit) ?? (unit.id === first.id ? undefined : `its peer calls it ${first.id}`);
  if (reason !== undefined) return failure('service-unit-unusable', { node, unit: unit.id, reason });
  const armed = freeTriggers(found).find(({ isEnabled, isActive }) => isEnabled || isActive);
  return armed ? failure('service-unit-triggered', { node, unit: unit.id, trigger: armed.id }) : success(undefined);
}

function hostChanges(context: TaskContext, plan: ServicePlan): TaskStep[] {
  const { pair, warn } = context;
  const { unit, former } = plan;
  const on = (node: string) => pair.on(node, hostSteps);
  return [
    ...(plan.projects ? [writeStep(context, unit, plan.projects)] : []),
    {
      title: `Disable the start of ${unit} at boot on both hosts`,
      perform: () => onBoth(pair, hostSteps, (steps) => steps.setEnabled({ unit, isEnabled: false })),
      undo: () => inOrder(...former.map((one) => () => on(one.node).setEnabled({ unit, isEnabled: one.isEnabled }))),
    },
    {
      title: `Stop ${unit} on the passive host, and start it on the active one`,
      async perform() {
        const active = await awaitAnchor(context, plan);
        if (!active.ok) return active;
        return inOrder(
          () => on(pair.nodes[0]).recordAsNew({ unit, active: active.value }),
          () => on(peerOf(pair, active.value)).stop({ unit }),
          () => on(active.value).start({ unit, watchMs }),
        );
      },
      async undo() {
        const stopped = await inOrder(
          ...former.flatMap((one) => (one.isActive ? [] : () => on(one.node).stop({ unit }))),
        );
        // A unit that no longer starts must not block every later command.
        for (const { node } of stopped.ok ? former.filter(({ isActive }) => isActive) : []) {
          const started = await on(node).start({ unit, watchMs: 0 });
          if (!started.ok && started.problem.code !== 'service-start-failed') return started;
          if (!started.ok) warn(started.problem);
        }
        return stopped;
      },
    },
  ];
}

/** After a boot, nothing starts a unit that the run has disabled and that the cluster does not know yet. */
async function isLeftStopped(context: TaskContext, { unit, former, primitive }: ServicePlan): Promise<Held> {
  if (!former.some(({ isActive }) => isActive)) return false;
  const isMissing = await cibShows(context, (cib) => findDefinition(cib, primitive.id) === undefined);
  if (isMissing !== true) return isMissing;
  const now = await survey(context.pair, unit, []);
  return now.ok ? !now.value.some((one) => one.unit.isActive) : 'unknown';
}

export const addService: Task<ServiceRequest, ServicePlan> = {
  name: 'add service',
  question: 'Add the service?',
  async check(request, { pair }) {
    const situation = await readSituation(pair);
    if (!situation.ok) return situation;
    const { cib, cluster } = situation.value;
    const units = cluster.resources.filter((resource) => unitOf(resource) !== undefined);
    const surveys = await survey(
      pair,
      request.unit,
      units.map((resource) => unitOf(resource)!),
      mountPointsOf(situation.value),
    );
    if (!surveys.ok) return surveys;
    const [{ unit: facts, mainNames }] = surveys.value;
    const unit = facts.id;
    const existing = units[mainNames.indexOf(unit)];
    if (existing !== undefined) {
      const wanted = { ...request, with: request.address?.ip ?? request.with };
      const summary = alreadyAdded(situation.value, withoutInstanceNumber(existing.id), unit, wanted);
      if (!summary.ok) return summary;
      const hint = request.url ? [`To change its request, run "pairbeat request add ${unit} --url URL".`] : [];
      if (request.url === false) hint.push(`If it has a request, "pairbeat request remove ${unit}" removes that.`);
      return success({ unchanged: { ...summary.value, lines: [...summary.value.lines, ...hint] } });
    }
    const refused = surveys.value.map((one, side) => checkUnit(pair.nodes[side]!, one, facts)).find(({ ok }) => !ok);
    if (refused?.ok === false) return refused;
    const addresses = request.address
      ? [request.address.ip]
      : cluster.resources.flatMap(({ address }) => address ?? []);
    const url = request.url ? checkUrl(request.url, addresses) : undefined;
    if (url?.ok === false) return url;
    const [name, taken] = [shortName(facts), takenIds(cib)];
    const id = newId(taken, taken.has(name) ? `${name}-unit` : name);
    const activeOn = pair.nodes.filter((_, side) => surveys.value[side]!.unit.isActive);
    const usedMounts = surveys.value.flatMap((one) => one.usedMounts ?? []);
    const own =
      request.address &&
      (await planGroup(pair, situation.value, { address: request.address, serviceId: id, activeOn, usedMounts }));
    if (own?.ok === false) return own;
    const { group, cib: base = cib } = own?.value ?? {};
    const place = group ? success(group.place) : findPlace(situation.value, request, false);
    if (!place.ok) return place;
    const addition = { primitive: withFailureSettings(unitPrimitive(id, name), cib), place: place.value };
    const harmless = checkHarmless(base, addition);
    if (!harmless.ok) return harmless;
    const node = group?.node ?? stateOf(cluster, place.value.anchor)!.servingOn[0]!;
    const former = surveys.value.map(({ unit: { isActive, isEnabled } }, side) => ({
      node: pair.nodes[side]!,
      isActive,
      isEnabled,
    }));
    const [running, ...others] = surveys.value.flatMap((one, side) =>
      one.unit.isActive ? [{ ...one, node: pair.nodes[side]! }] : [],
    );
    if (running?.dataChoices?.length && others.length === 0 && running.node !== node)
      return failure('service-data-elsewhere', { unit, node: running.node, active: node });
    const status = await pair.status();
    const hasData = surveys.value.some(({ dataChoices }) => dataChoices?.length);
    const warnings = [
      ...former
        .filter((one) => one.isActive && one.node !== node)
        .map(
          (one) =>
            `It runs on ${one.node} now, and is stopped there.${hasData ? ' Its data on that host is not copied.' : ''}`,
        ),
      ...(unit.endsWith('.timer') ? [timerText] : []),
      ...new Set(surveys.value.flatMap((one) => one.unit.warnings ?? [])),
      ...withChoiceHint(surveys.value.flatMap(({ dataChoices = [] }) => dataChoices)),
      ...(reservedIds.includes(name) ? [`To take it out again, run "pairbeat remove service ${name}".`] : []),
      ...new Set(surveys.value.flatMap(({ doubtfulPorts }) => udpWarnings(unit, doubtfulPorts))),
      ...(status.ok && status.value.unitGuard?.isOn === false
        ? ['The unit guard is off, so the unit can be started outside the cluster. "pairbeat guard-units" turns it on.']
        : []),
    ];
    // A timer has no port, and a request to a socket would start its service.
    const wanted = request.url ?? (unit.endsWith('.service') ? undefined : false);
    const turnsRehearsalOn = await isRehearsalUnchosen(pair);
    const restarts = group ? groupLines(group) : restartLines(situation.value, addition);
    return success({
      plan: {
        ...addition,
        unit,
        url: wanted,
        node,
        former,
        warnings,
        turnsRehearsalOn,
        group,
        restarts,
        ...projectsOf(pair, surveys.value),
      },
    });
  },
  describe: (plan) => ({
    lines: [
      `${plan.unit} will run ${placeText(plan, plan.node)}. No other resource is interrupted.`,
      ...(plan.restarts ?? []),
      ...plan.warnings,
      ...(plan.turnsRehearsalOn ? [rehearsalPlanText] : []),
    ],
    data: { id: plan.primitive.id, unit: plan.unit, with: plan.place.name, node: plan.node, notes: plan.warnings },
  }),
  steps: (plan, context) => [
    ...(plan.group ? [groupStep(context, plan.group)] : []),
    ...[
      ...hostChanges(context, plan),
      followStep(context, plan, `Let the cluster manage it as the resource ${plan.primitive.id}`, [plan.unit]),
    ].map((step) => ({ ...step, holdsService: () => isLeftStopped(context, plan) })),
    ...(plan.url === false ? [] : [requestStep(context, plan.unit, plan.url)]),
    joinStep(context, plan),
    ...(plan.turnsRehearsalOn ? [rehearsalStep(context)] : []),
  ],
  report: (plan, context) => additionReport(context, plan, plan.unit),
};
