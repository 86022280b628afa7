/**
 * Builds the CIB that a user other than root reads from `cib-service.ts`. Its secrets are masked, and the digests in its
 * status section are those of the masked parameters. A digest of the real ones would let the reader try out passwords
 * at leisure, and without any digest `crm_simulate` would predict a restart of every resource.
 */
import { createHash } from 'node:crypto';
import { maskedValue } from '../core/base/secret.ts';
import type { Cib, RawElement, RecordedOperation } from '../core/cib/model.ts';
import { maskTree } from '../core/cib/secret.ts';
import { cibFromTree, cibToTree } from '../core/cib/xml.ts';
import { readClusterState } from '../core/scheduler/cluster-state/read-cluster-state.ts';
import type { Environment } from '../core/scheduler/model.ts';
import { primitiveFor } from './resource-keys.ts';

/** What cib.sock has always sent for a value that is secret as a whole. Scripts may test for it. */
const wholeMask = '********';

export function operatorView(cib: Cib): Cib {
  // The second argument supplies the XML comments around the root element, which the tree does not contain.
  const masked = cibFromTree(withWholeMasks(maskTree(cibToTree(cib))), cib);
  return masked.status.nodes.length === 0 ? masked : withOwnDigests(masked);
}

function withWholeMasks(element: RawElement): RawElement {
  const { attributes, children } = element;
  const shown = attributes['value'] === maskedValue ? { ...attributes, value: wholeMask } : attributes;
  return { ...element, attributes: shown, children: children.map(withWholeMasks) };
}

function withOwnDigests(cib: Cib): Cib {
  const environment: Environment = {
    nowS: Math.floor(Date.now() / 1000),
    utcOffsetS: (atS) => -60 * new Date(atS * 1000).getTimezoneOffset(),
    md5: (text) => createHash('md5').update(text).digest('hex'),
  };
  const cluster = readClusterState({ ...cib, status: { nodes: [], tickets: [] } }, environment);
  const withDigest = (record: RecordedOperation, resource: string, nodeName?: string): RecordedOperation => {
    const { 'op-digest': recorded = '', interval = '0', operation = '' } = record.attributes;
    // Any other text only marks the parameters as outdated (`resource-history.ts`).
    if (!/^[0-9a-f]{32}$/.test(recorded)) return record;
    const node = cluster.nodes.find(({ name }) => name === nodeName);
    const digest = node && primitiveFor(cluster, resource)?.digestOf(node, Number(interval), operation);
    return { ...record, attributes: { ...record.attributes, 'op-digest': digest ?? '' } };
  };
  const nodes = cib.status.nodes.map((node) => ({
    ...node,
    history: node.history.map((history) => ({
      ...history,
      operations: history.operations.map((record) => withDigest(record, history.id, node.uname)),
    })),
  }));
  return { ...cib, status: { ...cib.status, nodes } };
}
