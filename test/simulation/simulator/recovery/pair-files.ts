/** Builds the pairs of the recovery matrix from real configuration files, as `pairbeat prove` does. */
import { createHash } from 'node:crypto';
import { parseCib } from '../../../../src/core/cib/xml.ts';
import type { Configuration } from '../../../../src/core/config/configuration.ts';
import { parseConfiguration } from '../../../../src/core/config/parse-configuration.ts';
import type { CrmPlan, CrmQuestion } from '../../../../src/core/node/crm-plan.ts';
import { buildPair } from '../../../../src/prove/crm/build-pair.ts';
import { type Planner, plannerFor } from '../../../../src/prove/crm/planner.ts';
import { userPair } from '../../../../src/prove/user-pair.ts';
import { nodeNames, type Setup } from '../../../../src/simulator/world/setup.ts';
import { inTurn } from '../crm-configurations.ts';
import type { SimulatedCase } from './cases.ts';

type PairKind = Pick<SimulatedCase, 'mode' | 'protection' | 'first' | 'workload'>;

/** What the operator has changed in the CIB. */
export interface CibEdits {
  /** The name of a node, or `both`. */
  readonly standby?: string | undefined;
  /** The node that may neither promote nor run the group. */
  readonly banned?: string | undefined;
  /** The agent of an additional clone. */
  readonly cloned?: string | undefined;
  readonly movedTo?: string;
  readonly isInMaintenance?: boolean;
}

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
const bootUs = [8_000_000, 9_000_000] as const;
const witnessLines: Readonly<Record<PairKind['protection'], string>> = {
  none: '',
  device: '',
  etcd: 'witness etcd http://192.0.2.9:2379 name=pair',
  qnetd: 'witness qnetd 192.0.2.9:5403 name=pair',
  'device-and-witness': 'witness etcd http://192.0.2.9:2379 name=pair',
};

const hasService = (workload: PairKind['workload']): boolean => workload === 'service' || workload === 'no-watchdog';

function readFiles({ mode, protection, first, workload }: PairKind, nodeName: string): Configuration {
  const haCf = [
    'node node1 node2\nbcast eth0\nkeepalive 650ms\nwarntime 1\ndeadtime 2\ninitdead 8',
    mode === 'crm' ? 'crm respawn' : 'auto_failback off',
    protection.startsWith('device') ? 'stonith_host * fence_apc ip=192.0.2.8 pcmk_host_map=node1:1;node2:2' : '',
    witnessLines[protection] !== '' && workload !== 'addresses' && workload !== 'no-watchdog'
      ? 'watchdog /dev/watchdog'
      : '',
  ];
  const haresources = `${first} 192.0.2.1/24/eth0 192.0.2.2/24/eth0 ${hasService(workload) ? 'db' : ''}\n`;
  const texts = {
    haCf: `${haCf.join('\n')}\n`,
    authkeys: `auth 1\n1 sha256 ${sha256('key')}\n`,
    pairbeatConf: `fence_timeout 5\n${witnessLines[protection]}\n`,
    ...(mode === 'crm' ? {} : { haresources }),
  };
  const { configuration, findings } = parseConfiguration(texts, { nodeName, directory: '/etc/ha.d', sha256 });
  if (configuration === undefined) throw new Error(JSON.stringify(findings));
  return configuration;
}

function attributes(tag: string, id: string, values: Readonly<Record<string, unknown>>): string {
  const pairs = Object.entries(values).map(
    ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`,
  );
  return `<${tag} id="${id}">${pairs.join('')}</${tag}>`;
}

function primitive(id: string, type: string, parameters = {}): string {
  return `<primitive id="${id}" class="ocf" provider="heartbeat" type="${type}">
    ${attributes('instance_attributes', `${id}-p`, parameters)}
    <operations><op id="${id}-m" name="monitor" interval="10s"/><op id="${id}-s" name="stop" interval="0" timeout="5s"/></operations></primitive>`;
}

function cibText({ protection, first, workload }: PairKind, edits: CibEdits): string {
  const options = { 'stonith-enabled': protection !== 'none', 'maintenance-mode': edits.isInMaintenance === true };
  const nodes = nodeNames.map(
    (name) =>
      `<node id="${name}" uname="${name}">${attributes('instance_attributes', `${name}-a`, { standby: [name, 'both'].includes(edits.standby ?? '') })}</node>`,
  );
  const addresses = [1, 2].map((at) =>
    primitive(`ip${at}`, 'IPaddr2', { ip: `192.0.2.${at}`, cidr_netmask: 24, nic: 'eth0' }),
  );
  const clone = `<clone id="ms">${attributes('meta_attributes', 'ms-m', { promotable: true })}${primitive('db', 'Stateful')}</clone>`;
  const promotion = `<rsc_location id="score" rsc="ms"><rule id="score-r" role="Promoted" score="10">
      <expression id="score-e" attribute="#uname" operation="defined"/></rule></rsc_location>
    <rsc_colocation id="with" rsc="all" with-rsc="ms" with-rsc-role="Promoted" score="INFINITY"/>
    <rsc_order id="after" first="ms" first-action="promote" then="all" then-action="start"/>`;
  const ban = (id: string, role: string): string =>
    edits.banned
      ? `<rsc_location id="ban-${id}" rsc="${id}" role="${role}" node="${edits.banned}" score="-INFINITY"/>`
      : '';
  const extra = edits.cloned ? `<clone id="extras">${primitive('extra', edits.cloned)}</clone>` : '';
  return `<cib validate-with="pacemaker-3.9"><configuration>
    <crm_config>${attributes('cluster_property_set', 'options', options)}</crm_config><nodes>${nodes.join('')}</nodes>
    <resources>${workload === 'promotable' ? clone : ''}${extra}
      <group id="all">${addresses.join('')}${hasService(workload) ? primitive('db', 'Dummy') : ''}</group></resources>
    <constraints>${workload === 'promotable' ? promotion + ban('ms', 'Promoted') : ban('all', 'Started')}
      <rsc_location id="prefer" rsc="all" node="${edits.movedTo ?? first}" score="${edits.movedTo ? 'INFINITY' : 50}"/></constraints>
    <rsc_defaults>${attributes('meta_attributes', 'defaults', { 'resource-stickiness': 100 })}</rsc_defaults>
    </configuration></cib>`;
}

const startOrders: Readonly<Record<PairKind['workload'], readonly string[]>> = {
  addresses: ['ip1', 'ip2'],
  service: ['ip1', 'ip2', 'db'],
  'no-watchdog': ['ip1', 'ip2', 'db'],
  promotable: ['db', 'db#promoted', 'ip1', 'ip2'],
};

const setups = new Map<string, Setup>();
const planners = new Map<string, Planner>();

function buildSetup(kind: PairKind, edits: CibEdits, digest: string): Setup {
  const views = [readFiles(kind, 'node1'), readFiles(kind, 'node2')] as const;
  if (kind.mode === 'haresources') return userPair(views).setup;
  const parsed = parseCib(cibText(kind, edits));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problem));
  const { setup, crm } = buildPair(views, parsed.value.cib, 1_700_000_000).pair;
  planners.set(digest, plannerFor(crm, nodeNames));
  const daemonSettings = (setup.daemonSettings ?? []).map((each) => ({
    ...each,
    crm: each.crm && { ...each.crm, digest },
  }));
  const unmanaged = edits.isInMaintenance ? startOrders[kind.workload] : [];
  const maintenance = Object.fromEntries(nodeNames.map((name) => [name, { unmanaged }]));
  return { ...setup, daemonSettings, maintenance, orders: inTurn(startOrders[kind.workload]) };
}

export function setupOf(kind: PairKind, edits: CibEdits): Setup {
  const digest = sha256(JSON.stringify([kind.mode, kind.protection, kind.first, kind.workload, edits])).slice(0, 32);
  const setup = setups.get(digest) ?? buildSetup(kind, edits, digest);
  setups.set(digest, setup);
  return {
    ...setup,
    // A stop must have failed for good by the time that the status is judged.
    stopRetryMax: Math.min(setup.stopRetryMax, 2),
    serviceActionUs: [200_000, 300_000],
    fencing: setup.fencing && { ...setup.fencing, latencyUs: [300_000, 500_000], bootUs },
    ...(setup.witness && { witness: { ...setup.witness, bootUs } }),
  };
}

export const planner = (question: CrmQuestion): CrmPlan | undefined => planners.get(question.configuration)?.(question);
