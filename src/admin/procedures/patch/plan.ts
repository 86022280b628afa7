/** Decides whether the pair can be patched, and which host is first. */

import { randomUUID } from 'node:crypto';
import { basename } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { describeWithAdvice } from '../../../messages/catalogue.ts';
import { type ClusterModel, startingCode } from '../../../protocol/cluster-model.ts';
import { modelOf } from '../../../protocol/model-of-status.ts';
import { namesOf, peerOf } from '../../everyday/units.ts';
import { checkBeforeMove, unreadyTargets } from '../../readiness.ts';
import { emptyingMoves, needsManualRejoin } from '../../replication.ts';
import { partsOf } from '../features.ts';
import { movableFrom } from '../rolling/ready.ts';
import { type Both, onBoth } from '../runner/running-pair.ts';
import type { TaskContext } from '../runner/task.ts';
import { commandSteps, type Launch } from './command-unit.ts';

export interface PatchRequest {
  /** It may be empty if the hosts only reboot. */
  readonly command: readonly string[];
  readonly reboots: boolean;
  readonly watchSeconds: number;
  readonly skipsRehearsal?: true;
  readonly isForced?: true;
}

export interface PatchPlan extends PatchRequest, Launch {
  readonly order: readonly [first: string, second: string];
  /** The names of the services that move to the first host. */
  readonly services: string;
  /** The keys of the replicas and other clones, which run on both hosts. */
  readonly clones: readonly string[];
  /** The digest of both hosts' packages. It is set only if they are equal, and the command changes nothing else. */
  readonly packages?: string;
  /** It adds a step, so the records of 1.2.0 must not have it. */
  readonly rehearses?: true;
  /** The units with local data, which are stopped while their host is patched. */
  readonly staying?: string;
}

const commandBytesMax = 16_384;
const packageCommand =
  /^(\S*\/)?(apt|apt-get|dnf|yum)( -\S+)* (update|((full|dist)-)?upgrade|install|autoremove)( \S+)*$/;

/** Such a command is known to have done nothing if the list of packages is unchanged. */
export function changesOnlyPackages(command: readonly string[]): boolean {
  const line = command.join(' ').replace(/^(ba)?sh -c /, '');
  const parts = line.split('&&').map((part) => part.trim());
  const isPlain = !/[;|<>`$\n]|--reinstall|--download/.test(line) && parts.every((part) => packageCommand.test(part));
  return isPlain && !parts.every((part) => /apt(-get)? .*update/.test(part));
}

export function checkRequest(request: PatchRequest): Result<PatchRequest> {
  const { command, reboots } = request;
  const usage = (reason: string): Result<never> => failure('usage', { reason });
  if (command.length === 0 && !reboots) return usage('Name a command, as in "pairbeat patch -- apt upgrade".');
  if (Buffer.byteLength(command.join(' ')) > commandBytesMax)
    return usage(`The command is longer than ${commandBytesMax} bytes. Put it into a script on both hosts.`);
  const [program = '', verb = ''] = command;
  if (/^(reboot|shutdown|poweroff|halt)$/.test(basename(program) === 'systemctl' ? verb : basename(program)))
    return usage('To reboot both hosts in turn, run "pairbeat patch --reboot".');
  const relative = command.find((word) => /^\.\.?\//.test(word));
  return relative === undefined
    ? success(request)
    : usage(`The command runs in / on both hosts. Copy ${relative} to both, and give its full path.`);
}

/** The passive host may have failures, because a patch is also the way to repair it. */
function obstacleOf(cluster: ClusterModel): string | undefined {
  const { verdict, nodes, resources } = cluster;
  const standby = nodes.find((node) => node.standby)?.name;
  if (standby !== undefined) return `${standby} is in standby. Run "pairbeat online ${standby}" first.`;
  if (nodes.some(({ maintenance }) => maintenance) || resources.some(({ managed, shouldRun }) => shouldRun && !managed))
    return 'A resource or node is in maintenance. End that with "pairbeat maintenance off" or "pairbeat manage RESOURCE".';
  const down = verdict.reasons.find(({ state, code }) => state === 'down' || code === startingCode);
  if (down !== undefined) return `${down.text} ${down.advice}`;
  const [emptying] = emptyingMoves(resources);
  if (emptying !== undefined) return describeWithAdvice(emptying);
  const manual = resources.find(needsManualRejoin);
  return manual && `After a move, ${manual.key} gets its replica back only by hand, so patch one host at a time.`;
}

export function planOf(request: PatchRequest, cluster: ClusterModel, [here, there]: Both<string>): Result<PatchPlan> {
  const reason = obstacleOf(cluster);
  if (reason !== undefined) return failure('patch-refused', { reason });
  // If neither host is passive, this one is last, so that the terminal shows as much as possible before its reboot.
  const first = movableFrom(cluster, here).length < movableFrom(cluster, there).length ? here : there;
  const second = peerOf(cluster, first);
  const onBothHosts = cluster.resources.filter(
    ({ clone, on }) => clone !== undefined && on[second]?.state === 'running',
  );
  return success({
    ...request,
    id: randomUUID(),
    order: [first, second],
    services: namesOf([first, second].flatMap((node) => movableFrom(cluster, node))),
    clones: onBothHosts.filter(({ on }) => on[first]?.state === 'running').map(({ key }) => key),
  });
}

export async function makePlan(request: PatchRequest, { pair, warn }: TaskContext): Promise<Result<PatchPlan>> {
  const { command, reboots } = request;
  await checkBeforeMove(pair.directories.runDir);
  const status = await pair.status();
  if (!status.ok) return status;
  const cluster = modelOf(status.value);
  const withData = cluster.resources.filter(({ data, servingOn }) => data && servingOn.length > 0);
  const [parting] = withData.flatMap(unreadyTargets).filter(({ code }) => code === 'move-leaves-data');
  if (parting && !request.isForced) return { ok: false, problem: parting };
  const staying = withData.map(({ id }) => id).join(', ');
  const hasUnits = cluster.resources.some(
    ({ agent, clone }) => clone === undefined && /^(systemd|service|lsb)\b/.test(agent),
  );
  if (command.length > 0 && hasUnits && status.value.unitGuard?.isOn === false) return failure('patch-unguarded');
  const ordered = planOf(request, cluster, pair.nodes);
  if (!ordered.ok) return ordered;
  const folders: string[] = [];
  for (const hiddenFolders of partsOf('patch')) {
    const found = await hiddenFolders(pair, cluster);
    if (!found.ok) return found;
    folders.push(...found.value);
  }
  const isAutomatic = status.value.rehearsal?.isOn === true;
  if (request.skipsRehearsal && !isAutomatic) warn({ code: 'rehearsal-not-planned', fields: {} });
  const rehearses = isAutomatic && !request.skipsRehearsal && ordered.value.services !== '';
  const plan = {
    ...ordered.value,
    ...(folders.length > 0 && { folders }),
    ...(rehearses && { rehearses }),
    ...(staying && { staying }),
  };
  const checked = await onBoth(pair, commandSteps, (host) => host.check({ command, reboots }));
  if (!checked.ok) return checked;
  if (reboots || !changesOnlyPackages(command)) return success(plan);
  const digests = await onBoth(pair, commandSteps, (host) => host.readPackages({}));
  if (!digests.ok) return digests;
  const [packages, peers] = digests.value;
  return success(packages !== '' && packages === peers ? { ...plan, packages } : plan);
}
