/** Decides from the facts of both hosts what `pairbeat init` will do, or why it must not begin. It is pure. */
import { isDeepStrictEqual } from 'node:util';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { UnitRequest } from '../../../core/network/client-request.ts';
import { neededOnBoth } from '../../local/unit-guard/survey.ts';
import { cibText, haCfText, haresourcesText, type Mode, type ServiceAddress, type Timers } from '../../setup-files.ts';
import { withChoiceHint } from './data-choices.ts';
import type { Both, HostFacts, HostNetworks, NewFiles, Purpose, UnitFacts } from './host.ts';
import { timersFor } from './link-choice.ts';
import { findLinks, type Link, linkLines, type Placement, placeAddress } from './networks.ts';

export interface InitRequest {
  readonly address: ServiceAddress;
  readonly moreAddresses?: readonly ServiceAddress[];
  readonly units: readonly string[];
  readonly mode: Mode;
  readonly devices: readonly string[];
  readonly deadtimeMs?: number | undefined;
  /** The kind and the addresses, or empty. */
  readonly witness: string;
  readonly watchdog?: string | undefined;
  /** Without a URL, a request is proposed. `false` declines that. */
  readonly url?: string | false | undefined;
}

export interface InitPlan extends Placement {
  /** The addresses after the first one, if there are any. */
  readonly morePlacements?: readonly Placement[];
  readonly nodes: Both<string>;
  readonly firstNode: string;
  readonly purpose: Purpose;
  readonly links: readonly Link[];
  readonly timers: Timers;
  readonly watchdog: string | undefined;
  readonly keepsKey: boolean;
  readonly installsUnit: boolean;
  readonly rehearses: boolean;
  readonly securesWitness?: boolean;
  readonly warnings: readonly string[];
  /** It is absent if no request is wanted. The units that do not answer yet get theirs after the start. */
  readonly requests?: readonly UnitRequest[];
}

export function checkNames(hosts: Both<HostNetworks>): Result<void> {
  const [here, there] = hosts;
  if (isDeepStrictEqual(here, there)) return failure('init-peer-is-self', { node: here.name });
  if (here.name === there.name) return failure('init-same-name', { node: here.name });
  const odd = hosts.find(({ name }) => !/^[a-z0-9][\w.-]*$/.test(name) || /^localhost(\.|$)/.test(name));
  return odd === undefined ? success(undefined) : failure('init-bad-name', { node: odd.name });
}

/** A name such as `php8.2-fpm` is still a service, but `backup.timer.service` needs its suffix. */
export const shortName = ({ id }: UnitFacts): string => id.replace(/(?<!\.[a-z]+)\.service$/, '');

export const purposeOf = (
  { address, moreAddresses = [], mode, witness }: InitRequest,
  { units }: HostFacts,
): Purpose => ({
  ip: address.ip,
  ...(moreAddresses.length > 0 && { moreIps: moreAddresses.map(({ ip }) => ip) }),
  units: [...new Set(units.map(shortName))],
  mode,
  witness,
});

export const placementsOf = (plan: InitPlan): Placement[] => [plan, ...(plan.morePlacements ?? [])];

/** Returns whether one run has passed all its tests on both hosts. */
export const isPair = (hosts: Both<HostFacts>): boolean =>
  hosts.every(({ run }) => run !== undefined && run.stage !== 'begun' && run.id === hosts[0].run?.id);

export const isUnfinished = ({ run }: HostFacts): boolean => run !== undefined && run.stage !== 'done';

export function unitObstacle({ id, load, endsAtOnce }: UnitFacts): string | undefined {
  if (neededOnBoth.test(id)) return 'both nodes need it all the time';
  if (load === 'masked') return `it is masked, which "systemctl unmask ${id}" ends`;
  if (load !== 'loaded') return `systemd cannot load it (${load})`;
  return endsAtOnce ? 'it has Type=oneshot without RemainAfterExit=yes, so it would never count as running' : undefined;
}

const unmanagedTriggers = ({ triggers, units }: HostFacts): UnitFacts[] =>
  triggers.filter((trigger) => !units.some(({ id }) => id === trigger.id));

function checkHost(host: HostFacts, first: HostFacts): Result<void> {
  const { name: node, existing, daemon, units } = host;
  if (existing.length > 0) return failure('init-configured', { node, paths: existing.join(', ') });
  if (daemon.isActive || daemon.load === 'masked')
    return failure('init-daemon-unavailable', { node, state: daemon.isActive ? 'already running' : 'masked' });
  for (const [at, unit] of units.entries()) {
    if (unit.load === 'not-found') return failure('init-unit-missing', { node, unit: unit.id });
    if (unit.isUmbrella) return failure('init-unit-umbrella', { node });
    const isSame = unit.id === first.units[at]?.id;
    const reason = isSame ? unitObstacle(unit) : `it has another name on ${first.name}`;
    if (reason !== undefined) return failure('init-unit-unusable', { node, unit: unit.id, reason });
  }
  const armed = unmanagedTriggers(host).filter(({ isEnabled, isActive }) => isEnabled || isActive);
  if (armed.length === 0) return success(undefined);
  return failure('init-unit-triggered', { node, triggers: armed.map(({ id }) => id).join(' ') });
}

export function planInit(request: InitRequest, hosts: Both<HostFacts>): Result<InitPlan> {
  const [here, there] = hosts;
  const refused = hosts.map((host) => checkHost(host, here)).find((checked) => !checked.ok);
  if (refused !== undefined) return refused;
  const [namesake] = here.units.filter(({ id, project }) =>
    here.units.some((other) => other.id === id && other.project?.file !== project?.file),
  );
  if (namesake?.project !== undefined)
    return failure('compose-unusable', { file: namesake.project.file, reason: 'another project has the same name' });
  const keys = new Set(hosts.flatMap(({ authkeys }) => authkeys ?? []));
  if (keys.size > 1) return failure('init-keys-differ');
  const links = findLinks(hosts, request.devices);
  if (!links.ok) return links;
  const placement = placeAddress(hosts, request.address);
  if (!placement.ok) return placement;
  const morePlacements: Placement[] = [];
  for (const address of request.moreAddresses ?? []) {
    const placed = placeAddress(hosts, address);
    if (!placed.ok) return placed;
    morePlacements.push(placed.value);
  }
  const needsWatchdog = request.witness !== '' && here.units.length > 0;
  const watchdog =
    request.watchdog ?? (needsWatchdog && here.hasWatchdog && there.hasWatchdog ? '/dev/watchdog' : undefined);
  const warnings = hosts
    .flatMap(unmanagedTriggers)
    .map(({ id }) => `${id} must stay stopped on the standby. If the service needs it, name it first with --service.`);
  warnings.push(...hosts.flatMap(({ units }) => units.flatMap((unit) => unit.warnings ?? [])));
  warnings.push(...withChoiceHint(hosts.flatMap(({ dataChoices = [] }) => dataChoices)));
  if (needsWatchdog && watchdog === undefined)
    warnings.push(
      'The pair will be UNPROTECTED, because a witness needs /dev/watchdog on both hosts to protect a service. Run "pairbeat add witness" afterwards, which provides one.',
    );
  for (const { address } of [placement.value, ...morePlacements].filter(({ isRouted }) => isRouted))
    warnings.push(
      `${address.ip} is in no network of the hosts. Clients reach it only if your router or provider sends it to the active node, and init neither arranges nor tests that.`,
    );
  return success({
    ...placement.value,
    ...(morePlacements.length > 0 && { morePlacements }),
    nodes: [here.name, there.name],
    // A service that runs on one host only may have its data there.
    firstNode: (hosts.find(({ units }) => units.some(({ isActive }) => isActive)) ?? here).name,
    purpose: purposeOf(request, here),
    links: links.value,
    timers: timersFor(request.deadtimeMs),
    watchdog,
    keepsKey: keys.size > 0,
    installsUnit: hosts.some(({ daemon }) => daemon.load === 'not-found'),
    rehearses: request.mode === 'crm' && here.units.length > 0 && !hosts.some(({ isRehearsalOff }) => isRehearsalOff),
    warnings: [...new Set(warnings)],
  });
}

export function filesOf(plan: InitPlan): Omit<NewFiles, 'authkeys'> {
  const { nodes, firstNode, links, timers, address, morePlacements = [], purpose } = plan;
  const { mode, units } = purpose;
  const service = { firstNode, address, moreAddresses: morePlacements.map((one) => one.address), units };
  return {
    'ha.cf': haCfText({ command: 'pairbeat init', nodes, linkLines: linkLines(links), timers, mode }),
    ...(mode === 'crm' ? { 'cib.xml': cibText(nodes, service) } : { haresources: haresourcesText(service) }),
  };
}
