/**
 * A story is a configuration and a list of steps, as plain data. This file has the types, short ways to write them, and
 * the XML. In XML and in commands, `%` stands before each resource ID. The player replaces it by a prefix that no
 * earlier story had, so that no history or fail count carries over.
 */
export type NodeName = 'node1' | 'node2';
export type Values = Readonly<Record<string, string | number | boolean>>;

export interface Primitive {
  readonly kind: 'primitive';
  readonly id: string;
  readonly meta: Values;
  readonly operations: readonly Values[];
}
export interface Collective {
  readonly kind: 'group' | 'clone';
  readonly id: string;
  readonly meta: Values;
  readonly members: readonly Resource[];
}
export type Resource = Primitive | Collective;

export interface Constraint {
  readonly element: 'rsc_location' | 'rsc_colocation' | 'rsc_order';
  readonly attributes: Values;
  readonly rule?: Values;
}

export interface Configuration {
  readonly resources: readonly Resource[];
  readonly constraints?: readonly Constraint[];
  readonly properties?: Values;
  readonly resourceDefaults?: Values;
  readonly operationDefaults?: Values;
}

export interface Fault {
  readonly kind: 'fault';
  readonly node: NodeName;
  readonly resource: string;
  readonly action: string;
  readonly result: number | 'hang';
  readonly repeat: 'once' | 'always';
}

export type Step =
  /** Replaces the whole configuration, including node attributes and the constraints of a move. */
  | { readonly kind: 'commit'; readonly configuration: Configuration }
  | { readonly kind: 'command'; readonly argv: readonly string[] }
  | Fault
  | { readonly kind: 'repair' }
  | { readonly kind: 'stop-service' | 'start-service' | 'power-cut'; readonly node: NodeName };

export interface Story {
  readonly name: string;
  /** The first step is a commit. */
  readonly steps: readonly Step[];
}

export const monitor: Values = { name: 'monitor', interval: '1s' };

export function primitive(id: string, meta: Values = {}, operations: readonly Values[] = [monitor]): Primitive {
  return { kind: 'primitive', id, meta, operations };
}
export function group(id: string, members: readonly Primitive[], meta: Values = {}): Collective {
  return { kind: 'group', id, meta, members };
}
export function clone(id: string, member: Resource, meta: Values = {}): Collective {
  return { kind: 'clone', id, meta, members: [member] };
}
/** The promotable clone `dbs` of `db`. The agent gives node1 the higher promotion score. */
export function database(meta: Values = {}, promotedMonitor: Values = {}): Collective {
  const monitors = [
    { name: 'monitor', interval: '2s', role: 'Unpromoted' },
    { ...monitor, role: 'Promoted', ...promotedMonitor },
  ];
  return clone('dbs', primitive('db', {}, monitors), { promotable: true, 'promoted-max': 1, ...meta });
}

export function prefer(id: string, node: NodeName = 'node1', more: Values = {}): Constraint {
  return { element: 'rsc_location', attributes: { rsc: `%${id}`, node, score: 100, ...more } };
}
export function colocate(id: string, other: string, more: Values = {}): Constraint {
  const attributes = { rsc: `%${id}`, 'with-rsc': `%${other}`, score: 'INFINITY', ...more };
  return { element: 'rsc_colocation', attributes };
}
export function order(first: string, next: string, more: Values = {}): Constraint {
  return { element: 'rsc_order', attributes: { first: `%${first}`, then: `%${next}`, ...more } };
}

export const commit = (configuration: Configuration): Step => ({ kind: 'commit', configuration });
/**
 * The commits that begin a story. A promotable clone is probed before it may start. Otherwise the first promotion score
 * races with the other node's probe, and Pacemaker's calls differ from run to run.
 */
export function opening(configuration: Configuration): Step[] {
  const stopped = { ...configuration, resourceDefaults: { 'target-role': 'Stopped' } };
  const isPromotable = configuration.resources.some(({ meta }) => meta['promotable'] === true);
  return isPromotable ? [commit(stopped), commit(configuration)] : [commit(configuration)];
}
const command = (...argv: string[]): Step => ({ kind: 'command', argv });
export const onResource = (id: string, ...words: string[]): Step => command('crm_resource', '-r', `%${id}`, ...words);
export const setParameter = (id: string, name: string, value: string): Step => onResource(id, '-p', name, '-v', value);
export const setMeta = (id: string, name: string, value: string): Step =>
  onResource(id, '--meta', '-p', name, '-v', value);
export const setProperty = (name: string, value: string): Step => command('crm_attribute', '-n', name, '-v', value);
export const setAttribute = (node: NodeName, name: string, value: string): Step =>
  command('crm_attribute', '-N', node, '-l', 'forever', '-n', name, '-v', value);
export const standby = (node: NodeName, value = 'on'): Step => setAttribute(node, 'standby', value);
export const move = (id: string, node: NodeName): Step => onResource(id, '--move', '-N', node);
export const cleanup = (id: string): Step => onResource(id, '--cleanup');
/** A fault of a monitor takes effect at once. Any other waits for the next call of that action. */
export function fail(
  node: NodeName,
  resource: string,
  action: string,
  result: Fault['result'] = 1,
  repeat: Fault['repeat'] = 'once',
): Step {
  return { kind: 'fault', node, resource, action, result, repeat };
}

export function describeStep(step: Step): string {
  if (step.kind === 'command') return step.argv.join(' ').replaceAll('%', '');
  return step.kind === 'commit' ? 'commit' : Object.values(step).join(' ');
}

function element(name: string, attributes: Values, content = ''): string {
  const written = Object.entries(attributes).map(([key, value]) => ` ${key}="${value}"`);
  return `<${name}${written.join('')}>${content}</${name}>`;
}

function valueSet(name: string, id: string, values: Values): string {
  const pairs = Object.entries(values).map(([key, value]) =>
    element('nvpair', { id: `${id}-${key}`, name: key, value }),
  );
  return pairs.length === 0 ? '' : element(name, { id }, pairs.join(''));
}

function resourceXml(resource: Resource): string {
  const id = `%${resource.id}`;
  const meta = valueSet('meta_attributes', `${id}-meta`, resource.meta);
  if (resource.kind !== 'primitive')
    return element(resource.kind, { id }, meta + resource.members.map(resourceXml).join(''));
  const parameters = valueSet('instance_attributes', `${id}-parameters`, { tag: id, port: 1, level: 1 });
  const operations = resource.operations.map((op, at) => element('op', { id: `${id}-op${at}`, interval: 0, ...op }));
  const agent = { id, class: 'ocf', provider: 'test', type: 'Recorder' };
  return element('primitive', agent, parameters + meta + element('operations', {}, operations.join('')));
}

function constraintXml({ element: name, attributes, rule }: Constraint, at: number): string {
  const id = `%constraint${at}`;
  const expression = rule && element('expression', { id: `${id}-expression`, ...rule });
  const content = expression && element('rule', { id: `${id}-rule`, score: '-INFINITY' }, expression);
  return element(name, { id, ...attributes }, content);
}

/** The `configuration` element. It always has the fence device. `nodes` is the cluster's own section, since node IDs differ. */
export function configurationXml(configuration: Configuration, nodes: string): string {
  const { resources, constraints = [], properties, resourceDefaults = {}, operationDefaults = {} } = configuration;
  const hostList = valueSet('instance_attributes', 'strip-parameters', { pcmk_host_list: 'node1 node2' });
  const strip = element('primitive', { id: 'strip', class: 'stonith', type: 'fence_strip' }, hostList);
  const stripPlace = element('rsc_location', { id: 'strip-place', rsc: 'strip', node: 'node2', score: 'INFINITY' });
  const options = { 'stonith-enabled': true, ...properties };
  const sections = [
    element('crm_config', {}, valueSet('cluster_property_set', 'cib-bootstrap-options', options)),
    nodes,
    element('resources', {}, strip + resources.map(resourceXml).join('')),
    element('constraints', {}, stripPlace + constraints.map(constraintXml).join('')),
    element('rsc_defaults', {}, valueSet('meta_attributes', 'resource-defaults', resourceDefaults)),
    element('op_defaults', {}, valueSet('meta_attributes', 'operation-defaults', operationDefaults)),
  ];
  return element('configuration', {}, sections.join(''));
}

/** The pairs of primitives that a group or a mandatory order of the story puts in sequence. */
export function orderedPairs(story: Story): [string, string][] {
  const withMembers = (resource: Resource): Resource[] =>
    resource.kind === 'primitive' ? [resource] : [resource, ...resource.members.flatMap(withMembers)];
  const pairs = (firsts: string[], nexts: string[]): [string, string][] =>
    firsts.flatMap((first) => nexts.map((next): [string, string] => [first, next]));
  return story.steps.flatMap((step) => {
    if (step.kind !== 'commit') return [];
    const all = step.configuration.resources.flatMap(withMembers);
    const idsIn = (reference: unknown): string[] =>
      all.filter(({ id }) => `%${id}` === reference).flatMap((found) => withMembers(found).map(({ id }) => id));
    const groups = all.flatMap((found) => (found.kind === 'group' ? [found.members.map(({ id }) => id)] : []));
    const orders = (step.configuration.constraints ?? []).filter(
      ({ element: name, attributes }) => name === 'rsc_order' && attributes['kind'] === undefined,
    );
    return [
      ...groups.flatMap((ids) => ids.flatMap((id, at) => pairs([id], ids.slice(at + 1)))),
      ...orders.flatMap(({ attributes }) => pairs(idsIn(attributes['first']), idsIn(attributes['then']))),
    ];
  });
}
