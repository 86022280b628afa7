/**
 * Collects the input of `pairbeat export pacemaker`, and converts it. In haresources mode the CIB comes from the
 * conversion that `pairbeat import haresources` uses. In crm mode that conversion supplies only the fence devices of ha.cf.
 */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { cibToTree, parseCib } from '../../../core/cib/xml.ts';
import { createReporter } from '../../../core/config/findings.ts';
import { normalizeText } from '../../../core/config/syntax/normalize-text.ts';
import { importHaresources } from '../../../core/migration/import-cib.ts';
import {
  agentsIn,
  fenceDevicesIn,
  memberNodesOf,
  pairValue,
  propertyOf,
} from '../../../core/migration/pacemaker/cib-queries.ts';
import { exportCib } from '../../../core/migration/pacemaker/export-cib.ts';
import { exportCorosync } from '../../../core/migration/pacemaker/export-corosync.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { readSnapshot } from '../../cib-session.ts';
import { readHaresourcesCluster } from '../../local/haresources-source.ts';
import { openCib } from '../../open-cib.ts';
import { type CibConverter, type Converted, cibBytesMax, readInput, refused } from './conversion.ts';
import { addressesOf, remoteMachine, thisMachine } from './machine.ts';

export interface PairbeatInput {
  readonly directories: Directories;
  readonly cib?: string | undefined;
  readonly peerHost?: string | undefined;
  /** A switch needs crm mode, because only there do resources survive the end of the daemon. */
  readonly isSwitch: boolean;
}

/** Corosync takes any 256 bytes as its key. These are printable, and hold 192 random bytes. */
const newAuthkey = (): string => randomBytes(192).toString('base64');

export async function convertToPacemaker(input: PairbeatInput): Promise<Converted> {
  const { haDir } = input.directories;
  const haCf = readSettings(haDir, 'ha.cf');
  if (!haCf.ok) return refused(haCf.problem);
  const pairbeatConf = existsSync(join(haDir, 'pairbeat.conf')) ? readSettings(haDir, 'pairbeat.conf') : success('');
  if (!pairbeatConf.ok) return refused(pairbeatConf.problem);
  const isCrm = /^\s*(crm|pacemaker)\s+(?!(off|no|n|false|0)\b)\w/im.test(haCf.value);
  if (!isCrm && input.isSwitch) return refused({ code: 'switch-haresources', fields: {} });
  const source = readHaresourcesCluster(haDir, isCrm ? '' : undefined);
  if (!source.ok) return refused(source.problem);
  const { nodes } = source.value.cluster;
  const fromFiles = importHaresources(source.value.cluster, source.value.places);
  const usesCib = isCrm || input.cib !== undefined;
  const cib = usesCib ? await readCib(input) : success({ cib: fromFiles.cib, isLive: false });
  if (!cib.ok) return refused(cib.problem);
  const exported = exportCib(cibToTree(cib.value.cib), nodes, isCrm ? cibToTree(fromFiles.cib) : undefined);
  if (exported.refusals.length > 0) return refused(...exported.refusals);

  const { root, canFence } = exported;
  const serviceAddresses = agentsIn(root).map((resource) => pairValue(resource, 'ip', 'ipv6addr'));
  const nodeinfo = readInput(join(haDir, 'nodeinfo'));
  const self = (nodeinfo.ok ? nodeinfo.value.trim() : hostname()).toLowerCase();
  // The peer is asked only if this is a running pair, or the user has named it.
  const asksPeer = nodes.includes(self) && (cib.value.isLive || input.peerHost !== undefined);
  const described = memberNodesOf(root).map(async ({ id, uname: name }) => {
    const machine = name === self ? thisMachine(name) : remoteMachine(name, input.peerHost ?? name);
    const found = name === self || asksPeer ? await addressesOf(machine) : undefined;
    return {
      id,
      name,
      addresses: found?.ok ? found.value.filter(({ address }) => !serviceAddresses.includes(address)) : [],
    };
  });
  const clusterName = (propertyOf(root, 'cluster-name') ?? nodes.join('-')).replace(/[^\w.-]/g, '-');
  const corosync = exportCorosync({
    haCf: haCf.value,
    pairbeatConf: pairbeatConf.value,
    nodes: await Promise.all(described),
    clusterName,
    canFence,
  });
  const ofHaresources = usesCib ? [] : [{ code: 'export-haresources', fields: {} }, ...fromFiles.remarks];
  return success({
    nodes,
    files: { 'corosync.conf': corosync.text, authkey: newAuthkey(), 'cib.xml': writeXml(root) },
    remarks: [...ofHaresources, ...corosync.remarks, ...exported.remarks],
    usesSbdDisk: fenceDevicesIn(root).some(({ attributes }) => attributes['type']?.endsWith('sbd')),
  });
}

export function cibForPacemaker(haDir: string): CibConverter {
  return (cib) => {
    const source = readHaresourcesCluster(haDir, '');
    if (!source.ok) return source;
    const fencing = importHaresources(source.value.cluster, source.value.places).cib;
    const { root, refusals } = exportCib(cibToTree(cib), source.value.cluster.nodes, cibToTree(fencing));
    return refusals[0] === undefined ? success(writeXml(root)) : { ok: false, problem: refusals[0] };
  };
}

function readSettings(haDir: string, file: 'ha.cf' | 'pairbeat.conf'): Result<string> {
  const text = readInput(join(haDir, file));
  return text.ok ? success(normalizeText(file, text.value, createReporter()).text) : text;
}

async function readCib({ cib: file, directories }: PairbeatInput): Promise<Result<{ cib: Cib; isLive: boolean }>> {
  if (file !== undefined) {
    const text = readInput(file, cibBytesMax);
    const parsed = text.ok ? parseCib(text.value) : text;
    return parsed.ok ? success({ cib: parsed.value.cib, isLive: false }) : parsed;
  }
  const source = await openCib({ environment: {}, directories });
  if (!source.ok) return source;
  const stored = join(directories.stateDir, 'crm', 'cib.xml');
  if (!source.value.isLive && !existsSync(stored))
    return failure('pacemaker-file-unreadable', { path: stored, reason: 'it does not exist' });
  const snapshot = await readSnapshot(source.value);
  return snapshot.ok ? success({ cib: snapshot.value.cib, isLive: source.value.isLive }) : snapshot;
}
