/** Generates, from a seed, the CIB of a typical two-node cluster in which one ordinary event has happened. */
import { Draw } from '../random-cib/draw.ts';
import { nowS } from '../random-cib/world.ts';
import type { Subject } from '../seeds.ts';
import { type Element, el, everyElement, parseXml } from '../xml-tree.ts';
import { events, peers, type Situation } from './events.ts';
import { type Service, services } from './services.ts';
import { featureSet, history, type Role } from './status.ts';

const nodes = ['node1', 'node2'] as const;

export function everyday(seed: number): Subject {
  const draw = new Draw(seed);
  const chosen = draw.sample(services, draw.between(1, 3));
  const fencing = draw.chance(0.7);
  const home = draw.pick(nodes);
  const cib = settled(chosen, home, fencing, draw.pick(['0', '1', '100']));
  const [atHome, peer] = stateOf(cib, home);
  const situation: Situation = { cib, nowS, home: atHome, peer };
  const [state, become] = draw.pick(peers);
  become?.(situation, draw);
  const event = draw.pick(events)(situation, draw);
  const title = `${chosen.map((service) => service.title).join(', ')}${fencing ? '' : ', no fencing'}: ${event}, ${state}`;
  return { seed, cib, nowS, features: [], title };
}

function stateOf(cib: Element, home: string): [Element, Element] {
  const states = [...everyElement(cib)].filter(({ name }) => name === 'node_state');
  const [one, other] = states as [Element, Element];
  return one.attributes['uname'] === home ? [one, other] : [other, one];
}

function settled(chosen: readonly Service[], home: string, fencing: boolean, stickiness: string): Element {
  const devices = fencing
    ? nodes.map((node) => `<primitive id="fence-${node}" class="stonith" type="fence_ipmilan"/>`).join('')
    : '';
  const away = fencing
    ? nodes.map((node) => `<rsc_location id="l-fence-${node}" rsc="fence-${node}" node="${node}" score="-INFINITY"/>`)
    : [];
  const text = `<cib validate-with="pacemaker-3.9" crm_feature_set="${featureSet}" admin_epoch="0" epoch="9" num_updates="0" have-quorum="1" dc-uuid="1"><configuration>
    <crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="o-fencing" name="stonith-enabled" value="${fencing}"/></cluster_property_set></crm_config>
    <nodes>${nodes.map((node, index) => `<node id="${index + 1}" uname="${node}"/>`).join('')}</nodes>
    <resources>${devices}${chosen.map(({ resources }) => resources).join('')}</resources>
    <constraints>${away.join('')}${chosen.map(({ constraints = '' }) => constraints).join('')}</constraints>
    <rsc_defaults><meta_attributes id="defaults"><nvpair id="d-stickiness" name="resource-stickiness" value="${stickiness}"/></meta_attributes></rsc_defaults>
  </configuration><status/></cib>`;
  const cib = parseXml(text);
  const status = cib.children.find(({ name }) => name === 'status') as Element;
  status.children = nodes.map((node, index) => nodeState(cib, chosen, node, home, String(index + 1)));
  return cib;
}

function nodeState(cib: Element, chosen: readonly Service[], node: string, home: string, id: string): Element {
  const isPromotable = (name: string): boolean => chosen.some(({ promotable }) => promotable?.includes(name));
  const roleOf = (name: string): Role => {
    if (name.startsWith('fence-')) return name === `fence-${node}` ? 'stopped' : 'started';
    if (isPromotable(name)) return node === home ? 'promoted' : 'started';
    return node === home || chosen.some(({ cloned }) => cloned?.includes(name)) ? 'started' : 'stopped';
  };
  const primitives = [...everyElement(cib)].filter(({ name }) => name === 'primitive');
  const records = primitives.map(({ attributes: { id: name = '', ...agent } }) =>
    history(name, agent, roleOf(name), nowS - 4000),
  );
  const scores = chosen.flatMap(({ promotable = [] }) => promotable);
  const pairs = scores.map((name) =>
    el('nvpair', { id: `status-${id}-master-${name}`, name: `master-${name}`, value: node === home ? 10_000 : 1000 }),
  );
  const transient = el('transient_attributes', { id }, [el('instance_attributes', { id: `status-${id}` }, pairs)]);
  return el('node_state', { id, uname: node, in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' }, [
    ...(pairs.length === 0 ? [] : [transient]),
    el('lrm', { id }, [el('lrm_resources', {}, records)]),
  ]);
}
