/** `pairbeat backup`: collects the choices of both hosts. It needs neither the peer nor a running daemon. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, join } from 'node:path';
import { liveCib, storedCib } from '../../../client/cluster-cib.ts';
import { traitsOf } from '../../../core/agent-kit/traits.ts';
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import { emptyCibText } from '../../../core/cib/empty.ts';
import { allPrimitives } from '../../../core/cib/lookup.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { parseCib, printCib } from '../../../core/cib/xml.ts';
import { serviceAddressesOf } from '../../../core/config/check/service-addresses.ts';
import { findingSentence } from '../../../core/config/messages/render-finding.ts';
import { volumesIn } from '../../../core/volume/configured.ts';
import { loadConfiguration } from '../../../daemon/configuration/load-configuration.ts';
import { parsePeers } from '../../../daemon/state/record-schemas.ts';
import { peersFile } from '../../../daemon/state/records.ts';
import { productVersion } from '../../../daemon/version.ts';
import { createDurableFiles } from '../../../io/files/durable-file.ts';
import { readIdentity } from '../../../io/files/node-identity.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { readSnapshot } from '../../cib-session.ts';
import { textAt } from '../init/record.ts';
import { type RunProgram, runProgram } from '../init/systemd.ts';
import { valueIn } from '../postgresql/configured.ts';
import { listNeeds } from '../replace/needs.ts';
import { attemptOn } from '../runner/node-steps.ts';
import { type RunningPair, runningPair } from '../runner/running-pair.ts';
import type { Summary } from '../runner/task.ts';
import { taskRecordsIn } from '../runner/task-record.ts';
import { decode, readFiles } from '../witness/witness-files.ts';
import { type Backup, completeSince, expanded, imageBytesMax, parseImage, writeBackup } from './backup-file.ts';
import { copiedDigests } from './fresh-host.ts';
import { type Image, imageSteps, pieceBytes, readImage } from './image.ts';
import { isAddress } from './restored-cib.ts';

/** A host without systemd has no units. */
const run: RunProgram = async (argv) =>
  argv[0] === 'systemctl' && !existsSync('/run/systemd/system') ? success('') : runProgram(argv);

const limited = (image: Result<Image>): Result<Image> =>
  image.ok && JSON.stringify(image.value).length > imageBytesMax
    ? failure('backup-too-large', { node: image.value.node })
    : image;

async function fetchImage(pair: RunningPair): Promise<Result<Image>> {
  let bytes = Buffer.alloc(0);
  for (let offset = 0; offset === bytes.length && offset < imageBytesMax; offset += pieceBytes) {
    const piece = await pair.on(pair.nodes[1], imageSteps).read({ offset });
    if (!piece.ok) return piece;
    bytes = Buffer.concat([bytes, Buffer.from(piece.value, 'base64')]);
  }
  const image = parseImage(expanded(bytes));
  return image.ok ? limited(image) : failure('procedure-step-failed', { reason: 'The answer cannot be read.' });
}

async function readCib({ runDir, stateDir }: Directories): Promise<Result<{ readonly cib: Cib }>> {
  const live = await liveCib(runDir);
  return live.ok ? readSnapshot(live.value ?? storedCib(stateDir)) : live;
}

async function knownUuids(stateDir: string): Promise<string[]> {
  const [own, stored] = [await readIdentity(stateDir), await createDurableFiles(stateDir).read(peersFile)];
  const peers = parsePeers(Buffer.from((stored.ok && stored.value) || []).toString());
  return [...(peers.ok ? peers.value : []), ...(own.ok ? [own.value] : [])].map(({ uuid }) => uuid);
}

const megabytesOf = (disk: string = ''): number =>
  existsSync(disk) ? Math.ceil(Number(textAt(`/sys/class/block/${basename(realpathSync(disk))}/size`) ?? 0) / 2048) : 0;

export async function makeBackup(
  directories: Directories,
  file: string,
  warn: (problem: Problem) => void,
): Promise<Result<Summary>> {
  const { haDir, stateDir } = directories;
  if (!existsSync(join(haDir, 'ha.cf'))) return failure('init-no-pair', { path: join(haDir, 'ha.cf') });
  const { configuration, findings } = await loadConfiguration({ haDir }, { awaitedDevices: 'any' });
  const errors = findings.filter(({ severity }) => severity === 'error').map(findingSentence);
  if (configuration === undefined) return failure('backup-files-invalid', { findings: errors.join(' ') });
  const { localNode: node, groups, udpport, witness, tuning } = configuration;
  const isCrm = configuration.resourceManager === 'crm';
  const nodes = [node, configuration.nodes.find((name) => name !== node) ?? ''] as const;
  const places = { ...directories, node, unitDir: '/etc/systemd/system' };
  const [own, files] = [limited(await readImage(places)), readFiles(haDir)];
  const read = isCrm ? await readCib(directories) : parseCib(emptyCibText);
  if (!own.ok) return own;
  if (!files.ok) return files;
  if (!read.ok) return read;
  const { cib } = read.value;
  const needs = await listNeeds(run, haDir, configuration, cib);
  if (!needs.ok) return needs;
  const pair = runningPair(directories, nodes, 'pairbeat backup');
  const peer = isCrm ? await attemptOn(nodes[1], () => fetchImage(pair)) : undefined;
  const backup: Backup = {
    ...{ release: productVersion, time: new Date().toISOString(), nodes, udpport, needs: needs.value },
    images: peer?.ok ? [own.value, peer.value] : [own.value],
    ...(isCrm && { cib: printCib({ ...cib, status: { nodes: [], tickets: [] } }) }),
    haCf: decode(files.value['ha.cf']),
    ...(witness && { witness: witness.kind }),
    uuids: [...new Set([...(tuning.replacedUuids?.split(',') ?? []), ...(await knownUuids(stateDir))])].slice(-16),
    addresses: [
      ...serviceAddressesOf(groups),
      ...allPrimitives(cib.configuration.resources).flatMap((one) =>
        isAddress(one) ? (valueIn(one.params, 'ip') ?? valueIn(one.params, 'ipv6addr') ?? []) : [],
      ),
    ],
    copied: copiedDigests(places),
    megabytes: Object.fromEntries(volumesIn(cib).map(({ id, disks }) => [id, megabytesOf(disks[node])])),
    replicated: groups.flatMap(({ resources }) =>
      resources.flatMap(({ type, written }) => (traitsOf(type).replication ? written : [])),
    ),
  };
  const written = writeBackup(file, backup);
  if (!written.ok) return written;
  const kept = `${realpathSync(file)}.complete`;
  const time = peer?.ok ? undefined : completeSince(kept);
  const lack = { code: 'backup-lacks-peer', fields: { node, peer: nodes[1], ...(time && { kept, time }) } };
  if (peer?.ok === false) warn({ ...lack, fields: { ...lack.fields, reason: describe(peer.problem).what } });
  const task = taskRecordsIn(stateDir).read();
  if (task.ok && task.value) warn({ code: 'backup-during-task', fields: { task: task.value.task } });
  const saved = backup.images.map((image) => image!.node);
  const lines = [
    `${file} has the configuration of ${saved.join(' and ')}, with the cluster key and all passwords. It is not encrypted, and whoever reads it can become root on both hosts. Keep an encrypted copy on another machine (docs/operate/backup-and-restore.md).`,
    ...(isCrm ? [] : [`In haresources mode, ${describe(lack).what.replace(/^T/, 't')} ${describe(lack).meaning}`]),
    `It lacks the units, settings and data of your services${Object.keys(backup.copied).length > 0 ? `, also the content of ${Object.keys(backup.copied).join(', ')}` : ''}.`,
  ];
  return success({ lines, data: { file, nodes: saved, missingNodes: nodes.filter((one) => !saved.includes(one)) } });
}
