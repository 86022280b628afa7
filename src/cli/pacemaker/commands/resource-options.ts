/**
 * `crm_resource --get-parameter`, `--set-parameter` and `--delete-parameter`. They work on the parameters of a
 * resource, on its meta attributes with `--meta`, or on its utilization with `--utilization`.
 * `src/admin/resource-options.ts` makes the change, and this file prints Pacemaker's messages.
 *
 * An `OptionAddress` names a value by the ID of its resource (`owner`), its `kind` and its `name`.
 * `pacemakerConventions` makes the XML come out as with Pacemaker's tool: for example, a set that becomes empty is
 * kept.
 */

import { findId, type MutableElement } from '../../../admin/cib-session.ts';
import type { ClusterView } from '../../../admin/cluster-view.ts';
import { metaAttributeWarnings } from '../../../admin/option-warnings.ts';
import { instancesOf } from '../../../admin/resource-locations.ts';
import {
  checkOptionValue,
  deleteOption,
  findOption,
  inheritsParameter,
  type OptionAddress,
  type OptionKind,
  pacemakerConventions,
  readOption,
  setOption,
} from '../../../admin/resource-options.ts';
import { parentsOf, withoutInstanceNumber } from '../../../admin/resources.ts';
import { keptByOption } from '../../../admin/temporary-change.ts';
import { type DeclaredParameter, readMetadata } from '../../../core/agent-kit/read-metadata.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { hasCibErrors, validateCib } from '../../../core/cib/validate.ts';
import { parseCib, printCib } from '../../../core/cib/xml.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';
import { commitEditedCib } from '../../common/pacemaker/commit.ts';
import { element } from '../../common/pacemaker/element.ts';
import { describePastedValue } from '../../common/pacemaker/pasted-values.ts';
import { usageError } from './argument-checks.ts';
import { affectedOptions, optionsOfDependents, refuseAmbiguity } from './parameter-edits.ts';

const resourceElementNames = ['primitive', 'group', 'clone', 'master', 'bundle', 'template'];

/** Returns the XML element that defines a resource or a clone instance. */
export function resourceElement({ tree }: ClusterView, id: string): MutableElement | undefined {
  return findId(tree.root, withoutInstanceNumber(id), resourceElementNames);
}

function optionKindOf({ options }: Call): OptionKind {
  if (options.has('meta')) return 'meta';
  return options.has('utilization') ? 'utilization' : 'params';
}

export function runGetParameter(call: Call, cluster: ClusterView, id: string, name: string): number {
  const value = effectiveValue(cluster, id, optionKindOf(call), name, call.options.get('node'));
  // Pacemaker exits with 0 for an option that is not set, and scripts rely on that.
  if (value === undefined) call.terminal.error(`Attribute '${name}' not found for '${id}'\n`);
  else {
    const item = { name: 'item', attributes: { name }, children: [], text: value };
    call.printValue(value, element('list', { name: 'attributes', count: 1 }, [item]));
  }
  return exitCodes.ok;
}

/**
 * A meta attribute may be inherited from a parent or the defaults. A parameter or utilization may come from a template,
 * and a parameter also from a parent.
 */
function effectiveValue(
  cluster: ClusterView,
  id: string,
  kind: OptionKind,
  name: string,
  nodeName: string | undefined,
): string | undefined {
  // The scheduler's model has the inherited values already. Of a cloned resource, the first instance is used.
  const [instance] = instancesOf(cluster.clusterState, id);
  if (kind === 'meta') return instance?.options.meta.get(name);
  if (kind === 'params' && instance?.kind === 'primitive') {
    // Rules are evaluated for the named node, or else for the one that runs the resource.
    const named = cluster.clusterState.nodes.find((node) => node.name.toLowerCase() === nodeName?.toLowerCase());
    return instance.parametersOn(named ?? instance.active[0]?.node).get(name);
  }
  const { cib } = cluster.tree;
  const resource = withoutInstanceNumber(id);
  const template = resourceElement(cluster, id)?.attributes['template'];
  const parents = kind === 'params' ? parentsOf(cib, resource).map((parent) => parent.id) : [];
  return [resource, ...(template === undefined ? [] : [template]), ...parents]
    .map((owner) => readOption(cib, { owner, kind, name }))
    .find((value) => value !== undefined);
}

export async function runSetParameter(call: Call, cluster: ClusterView, id: string, name: string): Promise<number> {
  const value = call.options.get('parameter-value');
  if (value === undefined) return usageError(call, 'Give the new value with -v');
  if (value === '' && !call.options.has('force'))
    return usageError(call, 'Give the new value with -v. To remove one, use -d. To store an empty one, add --force.');
  if (name === '') return usageError(call, 'The name of the parameter is empty');
  // The value has a typographic quote or a carriage return, of which `runCrmCommand` has already warned. A wrong
  // parameter would restart the resource, so it is refused.
  if (describePastedValue('parameter-value', value) !== undefined && !call.options.has('force'))
    return usageError(call, 'Nothing was changed. To store the value as it is, add --force.');
  const address = addressOf(call, id, name);
  // A value that is not valid for this option is refused, unless the user insists with `--force`.
  const checked = checkOptionValue(address, value);
  if (!checked.ok && !call.options.has('force')) return call.failWithProblem(checked.problem);
  if (address.kind === 'params') await warnOfUnknownParameter(call, cluster, address);
  const { cib } = cluster.tree;
  const isRecursive = call.options.has('recursive') && address.kind === 'meta';
  const requested = [address, ...(isRecursive ? optionsOfDependents(cluster, address) : [])];
  const addresses = requested.flatMap((each) => affectedOptions(call, cluster, each));
  const refusal = refuseAmbiguity(call, cib, addresses);
  if (refusal !== undefined) return refusal;
  const changed = addresses.reduce((before, each) => setOption(before, each, value, pacemakerConventions), cib);
  // `--set-name` and `--nvpair` may name an ID that is malformed, or that another element has.
  if (call.options.has('set-name', 'nvpair') && isInvalid(changed) && !isInvalid(cib))
    return call.fail(exitCodes.configuration, 'The ID is in use or malformed');
  for (const other of addresses.slice(1)) {
    const former = readOption(cib, other);
    if (former !== undefined && former !== value)
      call.warn(`${other.owner} has its own ${name}=${former}, which is changed as well`);
  }
  for (const warning of metaAttributeWarnings(changed, addresses[0]!, value)) call.warn(warning);
  const code = await commitEditedCib(call, cluster.tree, changed, 'configuration', addresses.flatMap(keptByOption));
  if (code !== exitCodes.ok || call.options.has('quiet')) return code;
  for (const each of addresses) {
    const [stored] = findOption(changed, each);
    const newSet = findOption(cib, each).length === 0 ? ` set=${stored?.set.id}` : '';
    call.print(`Set '${each.owner}' option: id=${stored?.pair.id}${newSet} name=${name} value=${value}`);
  }
  return code;
}

function isInvalid(cib: Cib): boolean {
  const parsed = parseCib(printCib(cib));
  return !parsed.ok || hasCibErrors(validateCib(parsed.value.cib, parsed.value.positions));
}

/**
 * Pacemaker stores any parameter, and agents store undeclared ones for themselves, so a likely typo only gets a
 * warning.
 */
async function warnOfUnknownParameter(call: Call, cluster: ClusterView, { owner, name }: OptionAddress): Promise<void> {
  // `trace_ra` turns on tracing in every OCF shell agent, although none declares it.
  if (name === 'trace_ra') return;
  const declared = await declaredParameters(call, cluster, owner);
  if (declared.length > 0 && !declared.some((parameter) => parameter.name === name))
    call.warn(
      `the agent ${resourceElement(cluster, owner)?.attributes['type']} of ${owner} has no parameter "${name}"`,
    );
}

/** Returns the parameters in the metadata of a primitive's OCF agent. It returns none if the agent cannot be asked. */
async function declaredParameters(call: Call, cluster: ClusterView, id: string): Promise<readonly DeclaredParameter[]> {
  const { class: agentClass, provider = '', type = '' } = resourceElement(cluster, id)?.attributes ?? {};
  if (agentClass !== 'ocf') return [];
  const metadata = (await call.terminal.agents?.())?.metadata(agentClass, provider, type) ?? '';
  return readMetadata(metadata).parameters;
}

/** Returns whether the agent requires a parameter that the resource does not have in `changed`. */
async function lacksRequiredParameter(
  call: Call,
  cluster: ClusterView,
  changed: Cib,
  address: OptionAddress,
): Promise<boolean> {
  // `inheritsParameter` is true if the value may still come from a template, a parent or a set with a rule.
  if (address.kind !== 'params' || inheritsParameter(changed, address)) return false;
  const declared = await declaredParameters(call, cluster, address.owner);
  return declared.some(({ name, required }) => name === address.name && required);
}

export async function runDeleteParameter(call: Call, cluster: ClusterView, id: string, name: string): Promise<number> {
  const address = addressOf(call, id, name);
  const { cib } = cluster.tree;
  const addresses = affectedOptions(call, cluster, address);
  const refusal = refuseAmbiguity(call, cib, addresses);
  if (refusal !== undefined) return refusal;
  // `deleteOption` returns the same object if there was nothing to delete.
  const changed = addresses.reduce((before, each) => deleteOption(before, each, pacemakerConventions), cib);
  // Without a required parameter, a resource of a running cluster (`isLive`) would stop and fail to start. A CIB in a
  // file may be incomplete, as in Pacemaker.
  const isChecked = cluster.tree.source.isLive && changed !== cib && !call.options.has('force');
  if (isChecked && (await lacksRequiredParameter(call, cluster, changed, address)))
    return usageError(
      call,
      `The agent of ${address.owner} requires the parameter "${name}". Nothing was changed. To delete it anyway, add --force.`,
    );
  const code = await commitEditedCib(call, cluster.tree, changed, 'configuration', addresses.flatMap(keptByOption));
  if (code === exitCodes.ok && !call.options.has('quiet'))
    for (const each of addresses)
      for (const { pair } of findOption(cib, each))
        call.print(`Deleted '${each.owner}' option: id=${pair.id} name=${name}`);
  return code;
}

function addressOf(call: Call, id: string, name: string): OptionAddress {
  const [setId, pairId] = [call.options.get('set-name'), call.options.get('nvpair')];
  return { owner: withoutInstanceNumber(id), kind: optionKindOf(call), name, setId, pairId };
}
