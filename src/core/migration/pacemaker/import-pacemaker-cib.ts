/**
 * Adapts a CIB of Pacemaker to Pairbeat, and finds what in it cannot work or will behave differently. Resources,
 * constraints, node IDs and permanent node attributes (among them the promotion scores of some agents) stay as they are.
 */
import type { Problem } from '../../base/result.ts';
import { checkLimits, clusterLimits } from '../../cib/limits/limits.ts';
import type { RawElement } from '../../cib/model.ts';
import { ensureSection, type MutableElement, toMutableTree, walk } from '../../cib/mutable-tree.ts';
import { validateCib } from '../../cib/validate.ts';
import { cibFromTree } from '../../cib/xml.ts';
import {
  agentsIn,
  elementsNamed,
  fenceDevicesIn,
  isFencingEnabled,
  pairValue,
  propertyOf,
  removeRuntimeState,
} from './cib-queries.ts';

export interface ImportedCib {
  readonly root: MutableElement;
  readonly refusals: readonly Problem[];
  readonly remarks: readonly Problem[];
}

const lockManagerAgents = ['controld', 'dlm', 'lvmlockd', 'clvm', 'clvmd', 'o2cb', 'cmirrord'];
/** The agents of the provider `pacemaker` that Pairbeat has built in. The others go with Pacemaker's package. */
const builtInAgents = ['attribute', 'Dummy', 'HealthCPU', 'ping', 'pingd', 'Stateful'];
const unusedFenceAgents = /^(null|(external\/)?ssh|fence_(dummy|watchdog|ifmib|compute|evacuate|aws_vpc_net))$/;

/** @param nodes - the names of the two nodes, as Pacemaker spells them. */
export function importPacemakerCib(original: RawElement, nodes: readonly string[]): ImportedCib {
  const root = toMutableTree(original);
  const limited = checkLimits(original, clusterLimits);
  if (!limited.ok) return { root, refusals: [limited.problem], remarks: [] };
  const refusals = refusalsOf(root);
  const remarks = [...agentsIn(root).flatMap(agentRemarks), ...fencingRemarks(root)];
  const failCounts = elementsNamed(ensureSection(root, 'status'), 'nvpair').filter(
    ({ attributes }) => attributes['name']?.startsWith('fail-count-') && attributes['value'] !== '0',
  );
  if (failCounts.length > 0) remarks.push({ code: 'pacemaker-fail-counts', fields: {} });
  removeRuntimeState(root);

  const section = ensureSection(root, 'nodes');
  const lowerNames = nodes.map((node) => node.toLowerCase());
  section.children = section.children.filter(({ name, attributes: { uname = '' } }) => {
    const isFormer = name === 'node' && !lowerNames.includes(uname.toLowerCase());
    if (isFormer) remarks.push({ code: 'pacemaker-former-node', fields: { node: uname } });
    return !isFormer;
  });
  for (const node of nodes.filter((name) => name !== name.toLowerCase())) {
    lowerNodeName(root, node);
    remarks.push({ code: 'pacemaker-node-renamed', fields: { node, name: node.toLowerCase() } });
  }
  if (refusals.length === 0)
    for (const { severity, code, fields } of validateCib(cibFromTree(root)))
      (severity === 'error' ? refusals : remarks).push({ code, fields });
  return { root, refusals, remarks };
}

function refusalsOf(root: MutableElement): Problem[] {
  const refusals: Problem[] = [];
  const refuse = (code: string, { attributes }: MutableElement): void => {
    refusals.push({ code, fields: { id: attributes['id'] ?? '' } });
  };
  for (const resource of agentsIn(root)) {
    const { class: standard, type = '' } = resource.attributes;
    const isSharedStorage =
      /^(gfs2|ocfs2)$/i.test(pairValue(resource, 'fstype') ?? '') ||
      /^(lvmlockd|clvmd)$/.test(pairValue(resource, 'vg_access_mode') ?? '');
    if (lockManagerAgents.includes(type) || isSharedStorage) refuse('pacemaker-needs-dlm', resource);
    if ((standard === 'ocf' && type === 'remote') || pairValue(resource, 'remote-node'))
      refuse('pacemaker-remote-node', resource);
    if (type === 'fence_scsi' && pairValue(resource, 'key') === undefined) refuse('pacemaker-scsi-key', resource);
    if (elementsNamed(resource, 'nvpair').some(({ attributes }) => attributes['value'] === 'lrm://'))
      refuse('pacemaker-cib-secret', resource);
  }
  const configuration = ensureSection(root, 'configuration');
  for (const bundle of elementsNamed(configuration, 'bundle')) refuse('pacemaker-bundle', bundle);
  for (const constraint of elementsNamed(configuration, 'rsc_ticket')) refuse('pacemaker-ticket', constraint);
  return refusals;
}

function agentRemarks({ attributes: { id = '', provider, type = '' } }: MutableElement): Problem[] {
  if (type === 'drbd') return [{ code: 'pacemaker-drbd-handler', fields: { id } }];
  if (provider === 'pacemaker' && !builtInAgents.includes(type))
    return [{ code: 'pacemaker-own-agent', fields: { id, type } }];
  return unusedFenceAgents.test(type) ? [{ code: 'pacemaker-device-unused', fields: { id, type } }] : [];
}

function fencingRemarks(root: MutableElement): Problem[] {
  if (!isFencingEnabled(root)) return [{ code: 'pacemaker-no-fencing', fields: {} }];
  const devices = fenceDevicesIn(root);
  const codes = new Set<string>();
  for (const device of devices) {
    const type = device.attributes['type'] ?? '';
    if (/^fence_(scsi|mpath)$/.test(type)) codes.add('pacemaker-storage-fencing');
    else if (!type.endsWith('sbd')) codes.add('pacemaker-fence-sequence');
    if (pairValue(device, 'pcmk_delay_max', 'pcmk_delay_base') !== undefined) codes.add('pacemaker-fence-delay');
  }
  if (propertyOf(root, 'priority-fencing-delay') !== undefined) codes.add('pacemaker-fence-delay');
  return [...codes].map((code) => ({ code, fields: {} }));
}

/** Pairbeat's node names are in lower case. This changes a name wherever the cluster compares it with a node's. */
function lowerNodeName(root: MutableElement, node: string): void {
  const lower = node.toLowerCase();
  for (const { at } of walk(root)) {
    const { attributes } = at;
    for (const name of ['uname', 'node', 'target']) if (attributes[name] === node) attributes[name] = lower;
    const namesNodes =
      attributes['attribute'] === '#uname' ||
      /^(pcmk_host_list|pcmk_delay_base|node_list)$/.test(attributes['name'] ?? '');
    const value = attributes['value'];
    if (value === undefined) continue;
    if (namesNodes) attributes['value'] = value.replace(/[\w.-]+/g, (word) => (word === node ? lower : word));
    // The right side of a mapping is the device's name for the node, which must stay.
    if (attributes['name'] === 'pcmk_host_map')
      attributes['value'] = value.replace(/[\w.-]+(?=[:=])/g, (word) => (word === node ? lower : word));
  }
}
