/**
 * Adapts Pairbeat's CIB to Pacemaker, for `pairbeat export pacemaker`. Built-in agents are replaced by the stock agents
 * that take the same parameters, and the fence devices of ha.cf become `stonith` resources.
 */
import type { Problem } from '../../base/result.ts';
import type { RawElement } from '../../cib/model.ts';
import { ensureSection, findId, type MutableElement, toMutableTree } from '../../cib/mutable-tree.ts';
import { agentsIn, elementsNamed, fenceDevicesIn, isFencingEnabled, removeRuntimeState } from './cib-queries.ts';

export interface ExportedCib {
  readonly root: MutableElement;
  readonly canFence: boolean;
  readonly refusals: readonly Problem[];
  readonly remarks: readonly Problem[];
}

/** The provider and type of the stock agent for each built-in one. */
const stockAgents = new Map<string, readonly [string, string]>([
  ...['IPaddr', 'IPaddr2', 'IPv6addr'].map((type) => [type, ['heartbeat', 'IPaddr2']] as const),
  ...['IPsrcaddr', 'Delay', 'Dummy', 'MailTo', 'portblock', 'Route', 'SendArp'].map(
    (type) => [type, ['heartbeat', type]] as const,
  ),
  ['Stateful', ['pacemaker', 'Stateful']],
]);

/** @param fencing - a CIB with the fence devices of ha.cf and their constraints, if they are not in `original` yet. */
export function exportCib(original: RawElement, nodes: readonly string[], fencing?: RawElement): ExportedCib {
  const root = toMutableTree(original);
  const refusals: Problem[] = [];
  const remarks: Problem[] = [];
  removeRuntimeState(root);
  // Without this, Pacemaker's crm_verify warns that it could not fence. A running Pacemaker sets the true value.
  root.attributes['have-quorum'] = '1';
  numberNodes(root, nodes);
  for (const name of fencing === undefined ? [] : ['resources', 'constraints'])
    for (const element of ensureSection(toMutableTree(fencing!), name).children)
      if (findId(root, element.attributes['id'] ?? '') === undefined) ensureSection(root, name).children.push(element);

  for (const { attributes } of agentsIn(root)) {
    const { id = '', class: standard, provider, type = '' } = attributes;
    const agent = [standard, provider, type].filter((part) => part !== undefined).join(':');
    const stock = provider === 'pairbeat' ? stockAgents.get(type) : undefined;
    if (stock !== undefined) {
      [attributes['provider'], attributes['type']] = stock;
      remarks.push({ code: 'export-agent-replaced', fields: { id, agent, stock: `ocf:${stock.join(':')}` } });
    } else if (provider === 'pairbeat' || standard === 'heartbeat') {
      refusals.push({ code: 'export-agent-unknown', fields: { id, agent } });
    } else if (standard === 'stonith' && type.endsWith('sbd')) {
      remarks.push({ code: 'export-sbd', fields: { id } });
    }
  }
  const hasDevice = fenceDevicesIn(root).length > 0;
  if (isFencingEnabled(root) && !hasDevice) remarks.push({ code: 'export-no-fence-device', fields: {} });
  // Schemas before 3.7 do not know the role names Promoted and Unpromoted, which Pairbeat accepts with any schema.
  const hasNewRoles = elementsNamed(root, 'op', 'rule', 'rsc_location', 'rsc_colocation', 'resource_set').some(
    ({ attributes }) => Object.values(attributes).some((value) => /^(Promoted|Unpromoted)$/.test(value)),
  );
  if (hasNewRoles && /^pacemaker-([12]\.\d+|3\.[0-6])$/.test(root.attributes['validate-with'] ?? ''))
    root.attributes['validate-with'] = 'pacemaker-3.7';
  return { root, canFence: hasDevice && isFencingEnabled(root), refusals, remarks };
}

/** Lists exactly the given nodes, each with a number as its ID, because Corosync's node ID must be the same. */
function numberNodes(root: MutableElement, names: readonly string[]): void {
  const section = ensureSection(root, 'nodes');
  section.children = names.map(
    (uname) =>
      section.children.find(({ attributes }) => attributes['uname'] === uname) ?? {
        name: 'node',
        attributes: { uname },
        children: [],
      },
  );
  for (const { attributes } of section.children) {
    if (/^[1-9]\d{0,9}$/.test(attributes['id'] ?? '')) continue;
    attributes['id'] = section.children.some((node) => node.attributes['id'] === '1') ? '2' : '1';
  }
}
