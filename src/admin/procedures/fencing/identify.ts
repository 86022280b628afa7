/**
 * Identifies the machines of `pairbeat add fencing` again, after `restore` or `replace`. A device that still controls an
 * old machine answers ON while that one runs, so the daemon cannot notice the mistake.
 */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { completeIds } from '../../../core/cib/ids.ts';
import type { Cib, Primitive, ResourceDefinition } from '../../../core/cib/model.ts';
import { unidentifiedAttribute } from '../../../core/config/fencing/fence-device.ts';
import { toNvSets } from '../../../core/migration/attribute-sets.ts';
import { setMetaOnResources } from '../../resource-options.ts';
import { valueIn } from '../postgresql/configured.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { peerOf, type RunningPair } from '../runner/running-pair.ts';
import { agentIdsOf, credentialsIdsIn, deviceIdOf, folderOf, valuesOf } from './devices.ts';
import { fencingSteps, textOf } from './host-steps.ts';
import { type Access, kindNames } from './kinds/kind.ts';
import { kinds, parametersOf } from './kinds/kinds.ts';

/** A device that was configured by hand may have the same ID, but has no stored credentials. */
const addedFor = ({ configuration }: Cib, node: string): Primitive[] =>
  configuration.resources.filter(
    (one): one is Primitive =>
      one.kind === 'primitive' &&
      (agentIdsOf(node).includes(one.id) || (one.id === deviceIdOf(node) && credentialsIdsIn(one).length > 0)),
  );

function withDevice(cib: Cib, device: Primitive): Cib {
  const resources = cib.configuration.resources.map((one): ResourceDefinition => (one.id === device.id ? device : one));
  return completeIds({ ...cib, configuration: { ...cib.configuration, resources } });
}

/** Keeps the devices of these nodes from being used. The proof by a reset was that of the old machine. */
export function withUnidentified(cib: Cib, nodes: readonly string[]): Result<Cib> {
  const devices = nodes.flatMap((node) => addedFor(cib, node)).map(({ description: _, ...device }) => device);
  const ids = devices.map(({ id }) => id);
  return setMetaOnResources(devices.reduce(withDevice, cib), ids, unidentifiedAttribute, 'true');
}

/** Returns the device with the parameters for the machine that has the node's UUID or MAC address, if there is one. */
async function identify(pair: RunningPair, device: Primitive, node: string): Promise<Primitive | undefined> {
  const kind = kindNames.find((name) => device.id === deviceIdOf(node) && kinds[name].agent === device.type);
  if (kind === undefined) return undefined;
  const values = valuesOf(device);
  const folder = folderOf(pair.directories.haDir, credentialsIdsIn(device)[0]!, node);
  const sshKey = textOf(`${folder}/key`);
  const access: Access = {
    host: (values['ip'] ?? '').replace(/^\[(.*)\]$/, '$1'),
    ...(values['ipport'] !== undefined && { port: Number(values['ipport']) }),
    user: values['username'] ?? '',
    secret: sshKey === '' ? { password: textOf(`${folder}/password`).slice(0, -1) } : { sshKey },
    isInsecure: values['ssl_insecure'] !== undefined,
  };
  const onPeer = pair.on(peerOf(pair, node), fencingSteps);
  const [target, peer] = [await pair.on(node, fencingSteps).survey({}), await onPeer.survey({})];
  if (!target.ok || !peer.ok) return undefined;
  const found = await onPeer.examine({ kind, accesses: [access], target: target.value, peer: peer.value });
  if (!found.ok || found.value.evidence === 'none') return undefined;
  const parameters = parametersOf(kind, { ...access, folder }, found.value.machine, node);
  return { ...device, params: toNvSets({ ...values, ...parameters }) };
}

export async function checkIdentified(pair: RunningPair): Promise<Result<unknown>> {
  const cib = await pair.readCib();
  const devices = cib.ok ? pair.nodes.flatMap((node) => addedFor(cib.value, node)) : [];
  const device = devices.find(({ meta }) => valueIn(meta, unidentifiedAttribute) === 'true');
  return device === undefined ? cib : failure('fencing-unidentified', { device: device.id });
}

/** Only the devices that it can identify stay in use. The status names the others, with the remedy. */
export function identifyMachines(pair: RunningPair, nodes: readonly string[]): Promise<Result<unknown>> {
  async function identifyNode(node: string): Promise<Result<unknown>> {
    const before = await pair.readCib();
    if (!before.ok) return before;
    const [device] = addedFor(before.value, node);
    if (device === undefined) return success(undefined);
    const found = await identify(pair, device, node);
    return pair.changeCib((cib) => {
      const marked = withUnidentified(cib, [node]);
      if (!marked.ok || found === undefined) return marked;
      return setMetaOnResources(withDevice(marked.value, found), [found.id], unidentifiedAttribute, undefined);
    });
  }
  return inOrder(...nodes.map((node) => () => identifyNode(node)));
}
