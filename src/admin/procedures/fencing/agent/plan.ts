/** Examines a stock agent and its devices from both hosts, and plans `pairbeat add fencing AGENT`. */
import { createHash, randomBytes } from 'node:crypto';
import { failure, type Result, success } from '../../../../core/base/result.ts';
import { referenceTo } from '../../../../io/fencing/stored-secrets.ts';
import { type Both, peerOf, type RunningPair } from '../../runner/running-pair.ts';
import {
  agentIdsOf,
  checkFolder,
  type FencingSetup,
  folderOf,
  hasForeignLevels,
  readSetup,
  valuesOf,
} from '../devices.ts';
import { fencingSteps, listOtherDevices } from '../host-steps.ts';
import { agentSteps, type Feed } from './host-steps.ts';
import { checkedValues, type Declared, isSecret, outletOf, suppliesOf, type Values } from './parameters.ts';

/** It is a function, so that the record of the task leaves it out. */
type Secrets = () => Readonly<Record<string, Values>>;

export interface AgentRequest {
  readonly agent: string;
  /** The parameters of each node's device, apart from the secrets. */
  readonly values: Readonly<Record<string, Values>>;
  readonly secrets: Secrets;
  readonly resets: boolean;
  /** The command line with the nodes exchanged. */
  readonly swappedCommand: string;
}

export interface Target extends Feed {
  readonly queryMs: number;
  /** The description of the devices. Its digest changes with a parameter, and with the host. */
  readonly proof: string;
  readonly wasProved: boolean;
}

export interface AgentPlan extends Pick<AgentRequest, 'agent' | 'swappedCommand'> {
  /** The name of the folder of the secrets. */
  readonly id: string;
  readonly secrets?: Secrets;
  /** The peer comes first. */
  readonly targets: Both<Target>;
  readonly former: FencingSetup;
  readonly earlierDevices: readonly string[];
}

const withoutId = (supplies: readonly Values[]): string =>
  JSON.stringify(supplies.map((values) => Object.entries(values).sort())).replace(/\/fencing\/[\da-f]{8}\//g, '');

async function describeAgent(agent: string, pair: RunningPair): Promise<Result<readonly Declared[]>> {
  const [here, there] = await Promise.all(pair.nodes.map((node) => pair.on(node, agentSteps).describe({ agent })));
  if (here!.ok) return there!.ok ? here! : there!;
  const { code, fields } = here!.problem;
  return !there!.ok && there!.problem.code === code
    ? failure(code, { ...fields, node: pair.nodes.join(' and ') })
    : here!;
}

/** Returns the target with its secrets. They reach the agent from memory, because a check changes nothing. */
async function examine(
  request: AgentRequest,
  node: string,
  { declared, id, former }: Pick<AgentPlan, 'id' | 'former'> & { readonly declared: readonly Declared[] },
  pair: RunningPair,
): Promise<Result<readonly [Target, Values]>> {
  const { agent } = request;
  const hidden = request.secrets()[node] ?? {};
  const checked = checkedValues(declared, { ...request.values[node], ...hidden }, { agent, node });
  if (!checked.ok) return checked;
  const given = suppliesOf({ ...checked.value, pcmk_host_list: node });
  if (given === undefined)
    return failure('usage', { reason: 'A list in ip or plug must have two entries, one for each power supply.' });
  const peer = peerOf(pair, node);
  const named = given.find(({ plug }) => plug?.toLowerCase() === peer);
  if (named !== undefined) return failure('fencing-swapped', { node, peer, machine: outletOf(named) });
  const secrets = Object.entries(checked.value).filter(([name]) => isSecret(name) || name in hidden);
  const folder = folderOf(pair.directories.haDir, id, node);
  const references = Object.fromEntries(secrets.map(([name]) => [name, referenceTo(`${folder}/${name}`)]));
  const supplies = given.map((values) => ({ ...values, ...references }));
  const queryMs = await pair.on(peer, agentSteps).examine({ agent, node, supplies: given });
  if (!queryMs.ok) return queryMs;
  const host = await pair.on(node, fencingSteps).survey({});
  if (!host.ok) return host;
  const facts = [agent, withoutId(supplies), host.value.uuid, host.value.machineId];
  const proof = `Proved by a reset (${createHash('sha256').update(facts.join()).digest('hex').slice(0, 12)})`;
  const present = former.devices.filter((device) => agentIdsOf(node).includes(device.id));
  const wasProved =
    present.every(({ type, description }) => type === agent && description === proof) &&
    withoutId(present.map(valuesOf).map(({ pcmk_delay_max: _, ...values }) => values)) === withoutId(supplies);
  if (!wasProved && !host.value.startsAtBoot) return failure('fencing-not-at-boot', { node });
  return success([{ agent, node, supplies, queryMs: queryMs.value, proof, wasProved }, Object.fromEntries(secrets)]);
}

export async function makePlan(request: AgentRequest, pair: RunningPair): Promise<Result<AgentPlan>> {
  const { agent, swappedCommand } = request;
  const [cib, declared, others] = await Promise.all([
    pair.readCib(),
    describeAgent(agent, pair),
    listOtherDevices(pair),
  ]);
  if (!cib.ok) return cib;
  if (!declared.ok) return declared;
  if (!others.ok) return others;
  if (hasForeignLevels(cib.value, pair.nodes)) return failure('fencing-topology-in-use');
  const usable = checkFolder(pair.directories.haDir);
  if (!usable.ok) return usable;
  const [former, bmcs] = [readSetup(cib.value, pair.nodes, agentIdsOf), readSetup(cib.value, pair.nodes)];
  if (!former.ok) return former;
  if (!bmcs.ok) return bmcs;
  const common = { id: randomBytes(4).toString('hex'), former: former.value };
  const known = { ...common, declared: declared.value };
  // Many power strips allow only one login at a time.
  const there = await examine(request, pair.nodes[1], known, pair);
  if (!there.ok) return there;
  const here = await examine(request, pair.nodes[0], known, pair);
  if (!here.ok) return here;
  const targets = [there.value[0], here.value[0]] as const;
  const [{ node }, { node: peer }] = targets;
  const outlets = targets.flatMap(({ supplies }) =>
    supplies.map(({ pcmk_host_list: _, ...values }) => withoutId([values]).replace(/"file:.*?"/g, '')),
  );
  const twice = targets.flatMap(({ supplies }) => supplies)[outlets.findIndex((one, at) => outlets.indexOf(one) < at)];
  if (twice !== undefined) return failure('fencing-outlet-twice', { machine: outletOf(twice), node: peer, peer: node });
  const otherDevices = [...new Set(others.value.flat())];
  if (otherDevices.length > 0 && outlets.length > 2)
    return failure('usage', {
      reason: `Two power supplies need a fencing topology, which would leave out ${otherDevices.join(', ')}. Delete that first.`,
    });
  const secrets = { [node]: there.value[1], [peer]: here.value[1] };
  const earlierDevices = [...bmcs.value.devices.map(({ id }) => id), ...otherDevices];
  return success({ ...common, agent, swappedCommand, targets, earlierDevices, secrets: () => secrets });
}
