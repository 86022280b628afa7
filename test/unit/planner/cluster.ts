import { createHash } from 'node:crypto';
import { parseCib } from '../../../src/core/cib/xml.ts';
import type { CrmNode, CrmPresence, CrmQuestion } from '../../../src/core/node/crm-plan.ts';

export const nowS = 1_700_000_000;
export const environment = { nowS, md5: (text: string): string => createHash('md5').update(text).digest('hex') };

export function cibOf(resources: string, options: Record<string, string> = {}, constraints = '', defaults = '') {
  const pairs = Object.entries({ 'stonith-enabled': 'false', ...options }).map(
    ([name, value]) => `<nvpair id="o-${name}" name="${name}" value="${value}"/>`,
  );
  const parsed = parseCib(`<cib admin_epoch="0" epoch="1" num_updates="0"><configuration>
    <crm_config><cluster_property_set id="cib-bootstrap-options">${pairs.join('')}</cluster_property_set></crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources>${resources}</resources><constraints>${constraints}</constraints>${defaults}</configuration><status/></cib>`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problem));
  return parsed.value.cib;
}

export const dummy = (id: string, more = ''): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy">${more}</primitive>`;

export function node(name: string, resources: Record<string, CrmPresence>, more: Partial<CrmNode> = {}): CrmNode {
  return { name, state: 'member', resources, failures: [], attributes: {}, ...more };
}

export function ask(...nodes: readonly CrmNode[]): CrmQuestion {
  return { id: 1, configuration: '', quorum: true, canFence: false, nodes };
}
