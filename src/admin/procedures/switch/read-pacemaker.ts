/** Collects the input of `pairbeat import pacemaker` from files and from the running Pacemaker, and converts it. */
import { lookup } from 'node:dns/promises';
import { existsSync, statSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { cibToTree, parseCib } from '../../../core/cib/xml.ts';
import { isLoopback } from '../../../core/config/syntax/witness-address.ts';
import { parseCorosyncConf, type Section } from '../../../core/migration/pacemaker/corosync-conf.ts';
import { type NetworkFacts, ringsOf } from '../../../core/migration/pacemaker/import-links.ts';
import { importPacemaker } from '../../../core/migration/pacemaker/import-pacemaker.ts';
import { importPacemakerCib } from '../../../core/migration/pacemaker/import-pacemaker-cib.ts';
import { isAddress } from '../../../core/migration/pacemaker/interfaces.ts';
import { authkeysText } from '../../keygen.ts';
import { type CibConverter, type Converted, cibBytesMax, readInput, refused } from './conversion.ts';
import { addressesOf, thisMachine } from './machine.ts';
import { managers, queryCib } from './managers.ts';

export interface PacemakerInput {
  /** corosync.conf, or a directory with it and perhaps with cib.xml and sbd. Default: this node's files. */
  readonly corosync?: string | undefined;
  readonly cib?: string | undefined;
  readonly sbd?: string | undefined;
  readonly devices?: readonly string[] | undefined;
}

const ownCorosyncConf = '/etc/corosync/corosync.conf';

export async function convertFromPacemaker(input: PacemakerInput): Promise<Converted> {
  const named = input.corosync ?? ownCorosyncConf;
  const path = existsSync(named) && statSync(named).isDirectory() ? join(named, 'corosync.conf') : named;
  const isOwn = path === ownCorosyncConf;
  const text = readInput(path);
  const corosync = text.ok ? parseCorosyncConf(text.value) : text;
  if (!corosync.ok) return refused(corosync.problem);
  const cib = await readCib(input.cib ?? (isOwn ? undefined : [join(dirname(path), 'cib.xml')].find(existsSync)));
  if (!cib.ok) return refused(cib.problem);
  const sbdPath =
    input.sbd ?? (isOwn ? ['/etc/default/sbd', '/etc/sysconfig/sbd'] : [join(dirname(path), 'sbd')]).find(existsSync);
  const sbd = sbdPath === undefined ? success('') : readInput(sbdPath);
  if (!sbd.ok) return refused(sbd.problem);

  const isNode = isOwn || cib.value.configuration.nodes.some(({ uname }) => uname === hostname());
  const network = { ...(await networkOf(corosync.value, isNode)), devices: input.devices };
  const imported = importPacemaker({ corosync: corosync.value, cib: cibToTree(cib.value), sbd: sbd.value, network });
  if (!imported.ok) return imported;
  const { nodes, haCf, pairbeatConf, remarks, usesSbdDisk, witness } = imported.value;
  const authkeys = authkeysText();
  const files = { 'ha.cf': haCf, authkeys, 'pairbeat.conf': pairbeatConf, 'cib.xml': imported.value.cib };
  return success({ nodes, files, remarks, usesSbdDisk, witness });
}

export function cibForPairbeat(nodes: readonly string[]): CibConverter {
  return (cib) => {
    const { root, refusals } = importPacemakerCib(cibToTree(cib), nodes);
    return refusals[0] === undefined ? success(writeXml(root)) : { ok: false, problem: refusals[0] };
  };
}

/** Without a file, this returns the CIB of the running Pacemaker, or else the one that it has left on the disk. */
async function readCib(file: string | undefined): Promise<Result<Cib>> {
  const { Pacemaker } = managers;
  const live = file === undefined ? await queryCib(thisMachine('this node'), Pacemaker) : undefined;
  if (live?.ok && live.value.status.nodes.length > 0) return live;
  const text = readInput(file ?? `${Pacemaker.cibDirectory}/cib.xml`, cibBytesMax);
  const parsed = text.ok ? parseCib(text.value) : text;
  return parsed.ok ? success(parsed.value.cib) : parsed;
}

/** The devices and host names of a machine that is not one of the nodes say nothing about the pair. */
async function networkOf(corosync: Section, isNode: boolean): Promise<NetworkFacts> {
  const resolved = new Map<string, string>();
  if (!isNode) return { addresses: [], resolved };
  const names = ringsOf(corosync).flatMap(({ members }) => members.slice(0, 2).filter((member) => !isAddress(member)));
  for (const name of names) {
    const found = await lookup(name, { all: true }).catch(() => []);
    const usable = found.filter(({ address }) => !isLoopback(address) && !/^fe80:/i.test(address));
    const address = (usable.find(({ family }) => family === 4) ?? usable[0])?.address;
    if (address !== undefined) resolved.set(name, address);
  }
  const addresses = await addressesOf(thisMachine('this node'));
  return { addresses: addresses.ok ? addresses.value : [], resolved };
}
