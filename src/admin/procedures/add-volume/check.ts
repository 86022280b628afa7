/** Examines both hosts for `pairbeat add volume`, and returns the plan or the reason against it. */
import { randomBytes, randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { newId } from '../../../core/cib/ids.ts';
import { isWithin } from '../../../core/kept-files/entries.ts';
import { type ConfiguredVolume, volumesIn } from '../../../core/volume/configured.ts';
import { engineVolumeAt } from '../../../core/volume/engine-volume.ts';
import { isPlainPath } from '../../../core/volume/settings.ts';
import { pathsOf, readSets } from '../../../io/kept-files/records.ts';
import { findDefinition, primitivesWithin } from '../../resources.ts';
import { checkPair } from '../postgresql/add.ts';
import { followsPrimary } from '../postgresql/configured.ts';
import { timeStamp } from '../replace/replica.ts';
import { findPlace, takenIds } from '../resources/place.ts';
import { checkManaged, findNamed, readSituation, type Situation, stateOf, unitOf } from '../resources/situation.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { type Both, onBoth, type RunningPair } from '../runner/running-pair.ts';
import type { TaskCheck } from '../runner/task.ts';
import { type Disk, logicalVolumePath, sizeText } from '../volume/disks.ts';
import { dockerObstacle } from '../volume/docker.ts';
import { type Content, measureFolder, restrictionsAt } from '../volume/folder.ts';
import { type HostSurvey, volumeSteps } from '../volume/host-steps.ts';
import { planLink } from './link.ts';
import type { DiskRequest, VolumePlan, VolumeRequest } from './plan.ts';

const volumesMax = 16;
const ownersMax = 1000;
/** Each host needs these, and so all folders above them, while it is passive. */
const systemFolders = ['/etc/systemd', '/etc/drbd.d', '/usr/lib', '/usr/bin', '/var/log', '/var/tmp', '/tmp', '/root'];
const kernelFolders = ['/proc', '/sys', '/dev', '/run', '/boot'];

const overlaps = (left: string, right: string): boolean => isWithin(left, right) || isWithin(right, left);

function checkPath({ directories, nodes: [node] }: RunningPair, { cib }: Situation, directory: string): Result<void> {
  const { haDir, stateDir } = directories;
  const system =
    systemFolders.find((folder) => isWithin(directory, folder)) ??
    [...kernelFolders, haDir, stateDir].find((folder) => overlaps(folder, directory));
  const other = volumesIn(cib).find((volume) => overlaps(volume.directory, directory));
  const copied = pathsOf(readSets(directories)).find((path) => overlaps(path, directory));
  const reason =
    (system && `each host needs ${system} for itself`) ??
    (other && `${other.directory} is a volume already`) ??
    (copied && `"pairbeat add files" copies ${copied}; end that with "pairbeat remove files ${copied}"`);
  return reason === undefined ? success(undefined) : failure('volume-folder-unsuitable', { node, directory, reason });
}

async function checkProtected(pair: RunningPair, { cib }: Situation): Promise<Result<unknown>> {
  const status = await pair.status();
  const checked = status.ok ? checkPair(status.value, cib) : status;
  if (checked.ok || !status.ok) return checked;
  const { code, fields } = checked.problem;
  return failure(code === 'postgresql-needs-fencing' ? 'volume-needs-fencing' : 'procedure-node-unavailable', fields);
}

/** A file keeps the number of its owner, so that number must be the same account on both hosts. */
async function checkOwners(pair: RunningPair, { uids, gids }: Content): Promise<Result<unknown>> {
  if (uids.length + gids.length > ownersMax) return failure('volume-too-many-owners', { limit: ownersMax });
  for (const [database, ids] of [['passwd', uids] as const, ['group', gids] as const]) {
    const names = await onBoth(pair, volumeSteps, (steps) => steps.namesOf({ database, ids }));
    if (!names.ok) return names;
    const [here, there] = names.value;
    const id = ids.find((one) => here[one] !== undefined && here[one] !== there[one]);
    if (id === undefined) continue;
    const [kind, command] = database === 'passwd' ? ['user', 'usermod -u'] : ['group', 'groupmod -g'];
    const other = there[id] ?? 'unused';
    return failure('volume-owner-differs', { kind, command, id, name: here[id]!, other, peer: pair.nodes[1] });
  }
  return success(undefined);
}

function planDisks(pair: RunningPair, id: string, request: DiskRequest): Promise<Result<Both<Disk>>> {
  return onBoth(pair, volumeSteps, async (steps, node): Promise<Result<Disk>> => {
    if ('devices' in request) return steps.examineDisk({ device: request.devices[node === pair.nodes[0] ? 0 : 1] });
    const { bytes, volumeGroup } = request;
    const groups = await steps.volumeGroups({});
    if (!groups.ok) return groups;
    const fitting = groups.value.filter(({ name, freeBytes }) => freeBytes >= bytes && (volumeGroup ?? name) === name);
    const found = groups.value.map(({ name, freeBytes }) => `${name} has ${sizeText(freeBytes)} free`).join(', ');
    const path = logicalVolumePath(fitting[0]?.name ?? '', id);
    if (fitting.length === 1 && isPlainPath(path)) return success({ path, bytes });
    const code = fitting.length > 1 ? 'volume-several-groups' : 'volume-no-space';
    return failure(code, { node, size: sizeText(bytes), found: found || 'it has no volume group' });
  });
}

/** ext4 and DRBD need some of the disk, and ext4 has one inode for every 16 KiB. */
const neededBytes = ({ bytes, files }: Content): number => Math.max(1.15 * bytes, 17_000 * files) + 2 ** 25;

const firstFree = (first: number, taken: readonly number[]): number =>
  taken.includes(first) ? firstFree(first + 1, taken) : first;

function alreadyAdded(
  { cib }: Situation,
  volume: ConfiguredVolume,
  user: string | undefined,
): Result<TaskCheck<never>> {
  const { id, directory } = volume;
  const clone = findDefinition(cib, volume.clone);
  if (user !== undefined && clone?.kind === 'clone' && !followsPrimary(cib, user, { clone }))
    return failure('service-elsewhere', { name: directory, id, with: user });
  const line = `${directory} is already the volume ${id}. Nothing was changed. "pairbeat volume" shows its disks, and can grow or replace them. "crm resource param ${id} set sync no" has the effect of --no-sync.`;
  return success({ unchanged: { lines: [line], data: { id, directory } } });
}

function checkSoftware(nodes: Both<string>, surveys: Both<HostSurvey>): Result<void> {
  for (const [side, { missing, hasAgent }] of surveys.entries()) {
    const node = nodes[side]!;
    if (missing.length > 0) return failure('volume-needs-software', { node, missing: missing.join(', ') });
    if (!hasAgent) return failure('volume-agent-host-too-old', { node });
  }
  return success(undefined);
}

/** A service beside a group follows its address. With a volume of its own, the two could go to different hosts. */
function leaderOf(situation: Situation, name: string): string {
  const { cib, cluster } = situation;
  const id = findNamed(situation, name)?.id;
  const primaries = cib.configuration.constraints.flatMap((one) =>
    one.kind === 'colocation' && one.dependent === id && one.score === 'INFINITY' ? (one.primary ?? []) : [],
  );
  const follows = (first: string): boolean =>
    cib.configuration.constraints.some((one) => one.kind === 'order' && one.first === first && one.then === id);
  return primaries.find((one) => stateOf(cluster, one)?.group !== undefined && follows(one)) ?? name;
}

export async function checkVolume(pair: RunningPair, request: VolumeRequest): Promise<Result<TaskCheck<VolumePlan>>> {
  const { directory } = request;
  const { nodes } = pair;
  const read = await readSituation(pair);
  if (!read.ok) return read;
  const { value: situation } = read;
  const { cib, cluster } = situation;
  const volumes = volumesIn(cib);
  const existing = volumes.find((volume) => volume.directory === directory);
  const named = request.with && leaderOf(situation, request.with);
  if (existing !== undefined) return alreadyAdded(situation, existing, named);
  if (volumes.length >= volumesMax) return failure('volume-too-many', { limit: volumesMax });
  const place = findPlace(situation, { with: named }, true);
  if (!place.ok) return place;
  const { name: user, anchor, kind } = place.value;
  if (kind === 'database')
    return failure('usage', { reason: `--with takes a group or service, but ${user} is a clone.` });
  const members = primitivesWithin(findDefinition(cib, user)!).map(({ id }) => id);
  const [active = ''] = stateOf(cluster, anchor)?.servingOn ?? [];
  if (active !== nodes[0]) return failure('volume-not-active', { user, node: active });
  const allowed = await inOrder(
    async () => checkManaged(situation, members),
    () => checkProtected(pair, situation),
    async () => checkPath(pair, situation, directory),
    () => onBoth(pair, volumeSteps, (steps) => steps.checkFolder({ directory })),
  );
  const surveys = allowed.ok ? await onBoth(pair, volumeSteps, (steps) => steps.survey({})) : allowed;
  if (!surveys.ok) return surveys;
  const software = checkSoftware(nodes, surveys.value);
  if (!software.ok) return software;
  // If the cluster starts Docker itself, all its folders can follow it.
  const hasDocker = cluster.resources.some((one) => members.includes(one.id) && unitOf(one) === 'docker.service');
  const obstacle = dockerObstacle(directory, ...(hasDocker ? [] : surveys.value.map(({ dockerRoot }) => dockerRoot)));
  if (obstacle !== undefined)
    return failure('volume-folder-unsuitable', { node: nodes[0], directory, reason: obstacle });
  const [name, taken] = [
    (engineVolumeAt(directory) ?? basename(directory)).replace(/[^\w-]/g, '_').slice(0, 30),
    takenIds(cib),
  ];
  const id = request.name ?? newId(taken, taken.has(name) || !/^[a-z]/i.test(name) ? `volume-${name}` : name);
  if (taken.has(id)) return failure('usage', { reason: `The name ${id} is in use. Choose another one with --name.` });
  const disks = await planDisks(pair, id, request.disk);
  if (!disks.ok) return disks;
  const content: Content = existsSync(directory)
    ? measureFolder(directory)
    : { bytes: 0, files: 0, uids: [], gids: [] };
  if (content.nested !== undefined) {
    const reason = `${content.nested} is a subvolume or another file system`;
    return failure('volume-folder-unsuitable', { node: nodes[0], directory, reason });
  }
  const small = disks.value.findIndex(({ bytes }) => bytes < neededBytes(content));
  if (small >= 0) {
    const { path: device, bytes } = disks.value[small]!;
    const sizes = { size: sizeText(bytes), needed: sizeText(neededBytes(content)) };
    return failure('volume-too-small', { node: nodes[small]!, device, directory, ...sizes });
  }
  const owners = await checkOwners(pair, content);
  if (!owners.ok) return owners;
  const used = [...surveys.value, { minors: volumes.map((one) => one.minor), ports: volumes.map((one) => one.port) }];
  const minor = firstFree(
    100,
    used.flatMap(({ minors }) => minors),
  );
  const port = firstFree(
    7790,
    used.flatMap(({ ports }) => ports),
  );
  const secret = randomBytes(24).toString('hex');
  const link = await planLink(pair, cluster, { port, secret, encrypt: request.encrypt });
  if (!link.ok) return link;
  const perNode = (values: readonly string[]) => Object.fromEntries(nodes.map((node, side) => [node, values[side]!]));
  const options = restrictionsAt(directory);
  const settings = {
    directory,
    minor,
    port,
    uuid: randomUUID(),
    secret,
    disks: perNode(disks.value.map(({ path }) => path)),
    hosts: link.value.hosts,
    ...(link.value.encrypts ? { encrypted: 'yes' } : request.encrypt === false && { encrypted: 'no' }),
    ...(request.sync === false && { sync: 'no' }),
    ...(options !== '' && { options }),
  };
  return success({
    plan: {
      ...{ id, settings, nodes, user, members, blocks: link.value.blocks, whyShared: link.value.whyShared },
      diskBytes: [disks.value[0].bytes, disks.value[1].bytes],
      isLogical: 'bytes' in request.disk,
      typedDisks: 'devices' in request.disk ? request.disk.devices : undefined,
      content: { bytes: content.bytes, files: content.files },
      kept: `${directory}.before-volume-${timeStamp()}`,
    },
  });
}
