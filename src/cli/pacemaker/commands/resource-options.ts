/** `crm_resource -g -p -d`: parameters, meta attributes and utilization of a resource. */

import { commitTree, findId, type MutableElement, walk } from '../../../admin/cib-session.ts';
import type { ClusterView } from '../../../admin/cluster-view.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';

const resourceNames = ['primitive', 'group', 'clone', 'master', 'bundle', 'template'];

export function resourceElement({ tree }: ClusterView, id: string): MutableElement | undefined {
  return findId(tree.root, id.replace(/:\d+$/, ''), resourceNames);
}

const setNameOf = ({ options }: Call): string =>
  options.has('meta') ? 'meta_attributes' : options.has('utilization') ? 'utilization' : 'instance_attributes';

export function printOption(call: Call, cluster: ClusterView, id: string, name: string): number {
  const value = call.options.has('meta')
    ? cluster.facts.resourceById.get(id)?.options.meta.get(name)
    : (
        pairOf(resourceElement(cluster, id), setNameOf(call), name)?.pair ??
        pairOf(templateOf(cluster, id), setNameOf(call), name)?.pair
      )?.attributes['value'];
  // Scripts rely on it: that there is none is no failure.
  if (value === undefined) call.terminal.error(`Attribute '${name}' not found for '${id}'\n`);
  else {
    const item = { name: 'item', attributes: { name }, children: [], text: value };
    call.print(value, element('list', { name: 'attributes', count: 1 }, [item]));
  }
  return exitCodes.ok;
}

function templateOf(cluster: ClusterView, id: string): MutableElement | undefined {
  const template = resourceElement(cluster, id)?.attributes['template'];
  return template === undefined ? undefined : resourceElement(cluster, template);
}

function pairOf(resource: MutableElement | undefined, setName: string, name: string) {
  for (const set of resource?.children ?? []) {
    if (set.name !== setName) continue;
    const pair = set.children.find((each) => each.name === 'nvpair' && each.attributes['name'] === name);
    if (pair !== undefined) return { set, pair };
  }
  return undefined;
}

export async function setOption(call: Call, cluster: ClusterView, id: string, name: string): Promise<number> {
  const value = call.options.get('parameter-value');
  if (value === undefined) {
    call.printError(`${call.name}: You need to supply a value with the -v option`);
    return exitCodes.usage;
  }
  const holder = holderOf(call, cluster, id);
  const setName = setNameOf(call);
  const known = pairOf(holder, setName, name);
  const setId = `${holder.attributes['id']}-${setName}`;
  if (known === undefined) {
    const set =
      holder.children.find((each) => each.name === setName && each.attributes['id'] === setId) ??
      addTo(holder, { name: setName, attributes: { id: setId }, children: [] });
    addTo(set, { name: 'nvpair', attributes: { id: `${setId}-${name}`, name, value }, children: [] });
  } else known.pair.attributes['value'] = value;
  const committed = await commitTree(cluster.tree, call);
  if (!committed.ok) return call.failWithProblem(committed.problem);
  const where = known === undefined ? `id=${setId}-${name} set=${setId}` : `id=${known.pair.attributes['id']}`;
  if (!call.options.has('quiet'))
    call.print(`Set '${holder.attributes['id']}' option: ${where} name=${name} value=${value}`);
  return exitCodes.ok;
}

export async function deleteOption(call: Call, cluster: ClusterView, id: string, name: string): Promise<number> {
  const holder = holderOf(call, cluster, id);
  const known = pairOf(holder, setNameOf(call), name);
  if (known === undefined) return exitCodes.ok;
  known.set.children.splice(known.set.children.indexOf(known.pair), 1);
  const committed = await commitTree(cluster.tree, call);
  if (!committed.ok) return call.failWithProblem(committed.problem);
  if (!call.options.has('quiet'))
    call.print(`Deleted '${holder.attributes['id']}' option: id=${known.pair.attributes['id']} name=${name}`);
  return exitCodes.ok;
}

/** What is wanted of an instance is wanted of its clone, unless the resource itself says something. */
function holderOf(call: Call, cluster: ClusterView, id: string): MutableElement {
  const resource = resourceElement(cluster, id)!;
  const name = call.options.get('set-parameter') ?? call.options.get('delete-parameter') ?? '';
  if (!call.options.has('meta') || pairOf(resource, 'meta_attributes', name) !== undefined) return resource;
  for (const { at, parent } of walk(cluster.tree.root)) {
    if (at !== resource || (parent?.name !== 'clone' && parent?.name !== 'master')) continue;
    const [child, clone] = [resource.attributes['id'], parent.attributes['id']];
    call.print(`Performing update of '${name}' on '${clone}', the parent of '${child}'`);
    return parent;
  }
  return resource;
}

function addTo(parent: MutableElement, child: MutableElement): MutableElement {
  parent.children.push(child);
  return child;
}
