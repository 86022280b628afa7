/**
 * `pairbeat restore`: makes two newly installed hosts the pair of a backup. The nodes get new identities, and refuse those
 * of the old hosts. It keeps no record: a repeated run begins anew, unless the hosts show that a daemon may have started.
 */

import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { parseCib, printCib } from '../../../core/cib/xml.ts';
import type { ClusterResource } from '../../../protocol/cluster-model.ts';
import { isChanging } from '../../drill/plan.ts';
import { isProbing } from '../../everyday/units.ts';
import type { FirewallBlock } from '../../firewall.ts';
import { checkIdentified, identifyMachines } from '../fencing/identify.ts';
import { firstAgreementStep } from '../files/lifecycle.ts';
import { hostNetwork } from '../init/host-network.ts';
import { linkToAddress, readAddress } from '../init/networks.ts';
import { isMoved, withNewLinks } from '../replace/addresses.ts';
import { incomingOn, resolveTargets } from '../replace/check.ts';
import type { NewHost, WithHost } from '../replace/login.ts';
import { watchdogClause } from '../replace/needs.ts';
import { checkDevices, settleMs } from '../replace/old-host.ts';
import { deviceLine, renewWitnessStep } from '../replace/protection.ts';
import { timeStamp } from '../replace/replica.ts';
import { stateOf } from '../resources/situation.ts';
import { readModel } from '../rolling/ready.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { Both } from '../runner/running-pair.ts';
import type { Summary, Task, TaskContext, TaskStep } from '../runner/task.ts';
import { checkOnline, waitFor } from '../runner/wait.ts';
import { restoreStep as restoreWeb } from '../web/lifecycle.ts';
import type { Backup } from './backup-file.ts';
import type { FreshHostSteps } from './fresh-host.ts';
import type { Image } from './image.ts';
import { missingFiles, unitsWithData } from './missing-files.ts';
import { type RestoredCib, restoredCib, startingOn } from './restored-cib.ts';

export interface RestoreRequest {
  readonly backup: Backup;
  /** Those of this host come first. */
  readonly images: Both<Image>;
  readonly login: string;
}

interface RestorePlan extends RestoreRequest {
  readonly restored: RestoredCib | undefined;
  readonly isStarted: boolean;
  readonly haCfs: readonly (string | undefined)[];
  readonly blocks: Both<readonly FirewallBlock[]>;
  readonly notes: readonly string[];
}

type FreshHost = NewHost & { readonly steps: FreshHostSteps };
type OnBoth = <Value>(use: (host: FreshHost, side: 0 | 1) => Promise<Result<Value>>) => Promise<Result<Both<Value>>>;

const settingsFile = 'restored-settings.xml';

/** In haresources mode, only standby keeps these from starting without their data. */
const heldByStandby = (backup: Backup): string[] =>
  backup.cib === undefined ? [...backup.replicated, ...unitsWithData(backup)] : [];

/** A peer that the backup lacks gets the other host's files. */
export function requestFor(backup: Backup, host: string, login: string | undefined): Result<RestoreRequest> {
  const [first, saved] = backup.images;
  const trees = { ...first.trees, 'ha.d': first.trees['ha.d']!.filter(({ name }) => name !== 'nodeinfo') };
  const second = saved ?? { ...first, node: backup.nodes[1], host: backup.nodes[1], trees };
  if (host !== first.host && host !== second.host)
    return failure('restore-other-name', { name: host, names: `${first.host} and ${second.host}` });
  const images = host === first.host ? ([first, second] as const) : ([second, first] as const);
  return success({ backup, images, login: login ?? images[1].host });
}

const hostsOf =
  (withHosts: Both<WithHost>, { login }: RestoreRequest): OnBoth =>
  async (use) => {
    const [here, there] = await Promise.all([
      withHosts[0]('', (host) => use(host as FreshHost, 0)),
      withHosts[1](login, (host) => use(host as FreshHost, 1)),
    ]);
    if (!here.ok) return here;
    if (there.ok) return success([here.value, there.value]);
    return there.problem.code === 'replace-login-failed'
      ? failure('restore-login-failed', there.problem.fields)
      : there;
  };

/** An old host that still serves has the service addresses. */
async function checkAddressesFree({ addresses }: Backup): Promise<Result<unknown>> {
  const network = hostNetwork();
  const here = await network.networks();
  if (!here.ok) return here;
  const ips = addresses.flatMap((address) => readAddress(address)?.ip ?? []);
  const checked = await Promise.all(
    ips.map((ip) => network.checkAddress({ ip, device: linkToAddress(here.value, ip)?.[0].device ?? '' })),
  );
  const taken = checked.find((one) => !one.ok);
  return taken?.ok === false ? failure('restore-address-in-use', taken.problem.fields) : success(undefined);
}

async function check(request: RestoreRequest, onBoth: OnBoth): Promise<Result<{ readonly plan: RestorePlan }>> {
  const { backup, images, login } = request;
  const paths = Object.keys(backup.copied);
  const facts = await onBoth(({ steps }, side) => steps.examine({ image: images[side], paths }));
  const surveys = facts.ok
    ? await onBoth(({ steps }, side) => steps.survey({ ...backup.needs, devices: images[side].devices }))
    : facts;
  const networks = surveys.ok ? await onBoth((host) => host.networks()) : surveys;
  if (!facts.ok || !surveys.ok || !networks.ok) return networks as Result<never>;
  const { name } = surveys.value[1];
  if (name !== images[1].host) return failure('replace-other-name', { host: login, name, node: images[1].host });
  const isStarted = facts.value.every(({ started }) => started === backup.time);
  for (const [side, { existing, started }] of facts.value.entries()) {
    const [{ node }, { missing }] = [images[side]!, surveys.value[side]!];
    // If only one host has its mark, the other shows that no daemon has started: it is unused, but not wiped.
    const isOwn = started === backup.time && (isStarted || facts.value[1 - side]!.isBegun);
    if (existing.length > 0 && !isOwn) return failure('restore-configured', { node, paths: existing.join(', ') });
    if (missing.length > 0) return failure('restore-missing', { node, missing: missing.join('; ') });
  }
  const free = isStarted ? undefined : await checkAddressesFree(backup);
  if (free?.ok === false) return free;
  const sideOf = (side: 0 | 1): 0 | 1 => (images[side].node === backup.nodes[0] ? 0 : 1);
  const ordered = [networks.value[sideOf(0)], networks.value[sideOf(1)]] as const;
  // If an address is in no network of the hosts, the test of the links shows whether it works.
  const linked = withNewLinks(backup.haCf, ordered, await resolveTargets(backup.haCf));
  const { haCf, successions = [] } = linked.ok && !isStarted ? linked.value : {};
  const moved = successions.find(isMoved);
  if (moved !== undefined) return failure('restore-address-missing', { address: moved.former });
  const blocks = await onBoth(({ steps }, side) =>
    steps.findBlocks({ links: incomingOn(sideOf(side), successions, images[side].devices, backup.udpport) }),
  );
  if (!blocks.ok) return blocks;
  const haCfs = images.map(({ node }) => (backup.images.some((one) => one?.node === node) ? undefined : haCf));
  const notes = missingFiles(
    backup,
    images.map(({ node }, side) => [node, facts.value[side]!.copied]),
  );
  const [first, other] = [true, false].map(
    (isIntact) =>
      images.find((_, side) => isDeepStrictEqual(facts.value[side]!.copied, backup.copied) === isIntact)?.node,
  );
  const isMoving = first !== undefined && other !== undefined && !isStarted;
  if (isMoving)
    notes.push(
      `Only ${first} has all copied paths, so it becomes the first host of each service without a stronger preference.`,
    );
  const parsed = backup.cib === undefined ? undefined : parseCib(backup.cib);
  const restored = parsed?.ok
    ? restoredCib(
        isMoving ? startingOn(parsed.value.cib, first, other) : parsed.value.cib,
        unitsWithData(backup),
        backup.needs.units,
      )
    : parsed;
  if (restored?.ok === false) return restored;
  return success({ plan: { ...request, restored: restored?.value, isStarted, haCfs, blocks: blocks.value, notes } });
}

function preparingSteps(plan: RestorePlan, onBoth: OnBoth): TaskStep[] {
  const { backup, images, restored, haCfs, blocks } = plan;
  const { needs, uuids } = backup;
  const state = {
    ...(restored && { 'crm/cib.xml': printCib(restored.cib) }),
    ...(restored?.settings && { [settingsFile]: restored.settings }),
  };
  const common = { stamp: timeStamp(), uuids, state, isStandby: heldByStandby(backup).length > 0 };
  const firewalls = [...new Set(blocks.flat().map(({ firewall }) => firewall))].join(' and ');
  return [
    {
      title: `Stop and disable ${['heartbeat.service', ...needs.units].join(', ')} on both hosts, and set aside any files in /etc/ha.d${watchdogClause(needs)}`,
      perform: () => onBoth(({ steps }) => steps.clear({ needs, stamp: common.stamp })),
    },
    {
      title: `Write the configuration, keys and settings${firewalls && `, and open the cluster's port in ${firewalls}`}`,
      perform: () =>
        onBoth(({ steps }, side) =>
          steps.restoreFiles({ ...common, image: images[side], haCf: haCfs[side], blocks: blocks[side] }),
        ),
    },
    {
      // Nodes that cannot meet would each start the services, or fence each other.
      title: 'Test the links, and check that no old host has a service address',
      perform: () =>
        inOrder(
          () => onBoth(({ steps }) => steps.meet({})),
          () => checkAddressesFree(backup),
          () => onBoth(({ steps }) => steps.markStarted({ id: backup.time })),
        ),
    },
  ];
}

function stepsOf(plan: RestorePlan, context: TaskContext, onBoth: OnBoth): TaskStep[] {
  const { backup, images, isStarted } = plan;
  const { pair, warn } = context;
  const isPageOn = images.some(({ enabled }) => enabled.some((unit) => unit.includes('web')));
  const hasPage =
    backup.cib !== undefined && isPageOn && images[0].trees['ha.d']!.some(({ name }) => name === 'web.env');
  // The page's own step also opens its port, which it does only for a page that is not running.
  const serversOf = (side: 0 | 1): string[] => images[side].enabled.filter((unit) => !hasPage || !unit.includes('web'));
  const start: TaskStep = {
    title: 'Start both nodes, enable their start at boot, and wait for the services',
    async perform() {
      const started = await onBoth(({ steps }) => steps.start({}));
      const met = started.ok ? await waitFor(context, 2 * settleMs, () => checkOnline(pair)) : started;
      const identified = met.ok && backup.cib !== undefined ? await identifyMachines(pair, pair.nodes) : met;
      if (!identified.ok) return identified;
      return success(await waitFor(context, 2 * settleMs, () => checkServing(context)));
    },
  };
  const startServers: TaskStep = {
    title: `Start ${[...new Set([...serversOf(0), ...serversOf(1)])].join(' and ')}`,
    worksWithoutPeer: true,
    async perform() {
      const started = await onBoth(({ steps }, side) => steps.startServers({ units: serversOf(side) }));
      return success(started.ok || warn(started.problem));
    },
  };
  return [
    ...[...(isStarted ? [] : preparingSteps(plan, onBoth)), start].map((step) => ({ ...step, worksWithoutPeer: true })),
    ...(backup.witness === 'etcd' ? [renewWitnessStep(context)] : []),
    ...(Object.keys(backup.copied).length > 0 ? [firstAgreementStep(context)] : []),
    ...(hasPage ? [{ ...restoreWeb(context, backup.nodes[1]), title: 'Start the web page on both hosts' }] : []),
    ...(serversOf(0).length + serversOf(1).length > 0 ? [startServers] : []),
  ].map((step) => ({ ...step, isIrreversible: true }) as TaskStep);
}

/** Its record names an old host, so the administrator must say which new host has the restored data. */
const awaitsData = ({ data }: ClusterResource): boolean => data !== undefined && data.node === undefined;

async function checkServing({ pair }: TaskContext): Promise<Result<unknown>> {
  const cluster = await readModel(pair);
  if (!cluster.ok) return cluster;
  const { resources, nodes } = cluster.value;
  const isAbsent = (one: ClusterResource): boolean =>
    isProbing(cluster.value) || isChanging(one) || (one.shouldRun && one.servingOn.length === 0 && !awaitsData(one));
  const absent = resources.find(isAbsent);
  return absent && !nodes.every(({ standby }) => standby) ? failure('service-not-running', { id: absent.id }) : cluster;
}

function describe({ backup, images, restored, isStarted, notes }: RestorePlan): Summary {
  const nodes = images.map(({ node }) => node);
  const [omitted, stopped] = [
    restored?.lost.flatMap(({ added }) => added.map(({ id }) => id)) ?? [],
    restored?.stopped ?? heldByStandby(backup),
  ];
  const lines = [
    `${nodes.join(' and ')} become the pair of the backup of ${backup.time}. The old hosts must be off. Standby and maintenance mode are not restored.`,
    ...(isStarted ? ['An interrupted restore has written the files already.'] : []),
    ...(backup.images[1] ? [] : [`The backup lacks the files of ${backup.nodes[1]}, which gets those of its peer.`]),
    ...(omitted.length > 0 ? [`The backup has no data, so these resources are left out: ${omitted.join(', ')}.`] : []),
    ...(stopped.length > 0 ? [`These stay stopped until you have restored their data: ${stopped.join(', ')}.`] : []),
    ...notes,
    ...(notes.length > 0
      ? [
          `If you continue, the ${stopped.length > 0 ? 'other ' : ''}services start with the files that the hosts have now, and may write new data.`,
        ]
      : []),
  ];
  return { lines, data: { nodes, time: backup.time, omitted, stopped } };
}

async function report(plan: RestorePlan, context: TaskContext, onBoth: OnBoth): Promise<Summary> {
  const { backup, restored, notes } = plan;
  const { pair, warn } = context;
  const checks = [await checkServing(context), await checkDevices(pair.directories.runDir)];
  if (backup.cib !== undefined) checks.push(await checkIdentified(pair));
  const isComplete = checks.every(({ ok }) => ok);
  // Until then, the command can be repeated.
  if (isComplete) checks.push(await onBoth(({ steps }) => steps.markStarted({})));
  for (const result of checks) if (!result.ok) warn(result.problem);
  const [cluster, status] = [await readModel(pair), await pair.status()];
  const hostOf = (id = ''): Both<string> =>
    cluster.ok && stateOf(cluster.value, id)?.servingOn[0] === pair.nodes[1]
      ? [pair.nodes[1], pair.nodes[0]]
      : pair.nodes;
  const file = join(pair.directories.stateDir, settingsFile);
  const last = [
    ...(cluster.ok ? cluster.value.resources.filter(awaitsData) : []).map(
      ({ id }) => `  pairbeat allow old-data ${id}`,
    ),
    ...(restored?.settings ? [`  cibadmin --modify --xml-file ${file}`] : []),
    ...(restored?.stopped.map((id) => `  crm resource start ${id}`) ?? []),
    ...(heldByStandby(backup).length > 0 ? pair.nodes.map((node) => `  pairbeat online ${node}`) : []),
  ];
  const advice = [
    ...(restored?.lost.flatMap((lost) => lost.advice({ hostOf, megabytes: backup.megabytes })) ?? []),
    ...(last.length > 0
      ? [
          `When ${restored?.settings ? 'every "pairbeat add" above has succeeded, and ' : ''}all data is restored and replicated, run on a host that has it:`,
          ...last,
        ]
      : []),
  ];
  const lines = [
    'The pair is restored. "pairbeat status" shows its state, and "pairbeat drill" tests it.',
    ...(status.ok && status.value.fencing?.devices.length ? [deviceLine] : []),
    ...(status.ok && status.value.upgrade?.note ? [status.value.upgrade.note] : []),
    ...notes,
    ...(notes.length > 0 ? ['Stop a service before you restore its data.'] : []),
    ...advice,
  ];
  const commands = advice.filter((line) => line.startsWith(' ')).map((line) => line.trim());
  return { lines, data: { isComplete, isServing: checks[0]!.ok, commands } };
}

export const restoreTask = (withHosts: Both<WithHost>): Task<RestoreRequest, RestorePlan> => ({
  name: 'restore',
  question: 'Restore the pair?',
  worksWithoutPeer: true,
  check: (request) => check(request, hostsOf(withHosts, request)),
  describe,
  steps: (plan, context) => stepsOf(plan, context, hostsOf(withHosts, plan)),
  report: (plan, context) => report(plan, context, hostsOf(withHosts, plan)),
});
