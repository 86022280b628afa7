/** The `<alerts>` of a CIB: agents that are told, each once for every recipient, of what they want to hear. */
import type { Cib, RawElement } from '../core/cib/model.ts';
import { parseBoolean, parseDurationMs } from '../core/cib/values.ts';
import type { AlertAgent } from '../core/config/configuration.ts';

/** More would be a mistake, and each is a process at every event. */
const agentsMax = 64;
/** Pacemaker's. */
const defaultTimeoutMs = 30_000;

export function prepareAlerts({ configuration }: Cib): readonly AlertAgent[] {
  return childrenOf(configuration.alerts, 'alert')
    .flatMap((alert) => {
      const recipients = childrenOf(alert, 'recipient');
      return recipients.length === 0 ? [agentFor(alert)] : recipients.map((recipient) => agentFor(alert, recipient));
    })
    .filter((agent) => agent !== undefined)
    .slice(0, agentsMax);
}

/** What is said at the recipient goes before what is said at the alert. */
function agentFor(alert: RawElement, recipient?: RawElement): AlertAgent | undefined {
  const file = alert.attributes['path'];
  const meta = { ...pairsIn(alert, 'meta_attributes'), ...pairsIn(recipient, 'meta_attributes') };
  if (!file || parseBoolean(meta['enabled']) === false) return undefined;
  const address = recipient?.attributes['value'];
  const format = meta['timestamp-format'];
  const [select] = childrenOf(alert, 'select');
  return {
    kind: 'agent',
    file,
    ...(address === undefined ? {} : { recipient: address }),
    parameters: { ...pairsIn(alert, 'instance_attributes'), ...pairsIn(recipient, 'instance_attributes') },
    timeoutMs: parseDurationMs(meta['timeout']) || defaultTimeoutMs,
    ...(format === undefined ? {} : { timestampFormat: format }),
    ...(select === undefined ? {} : eventFilter(select)),
    isOfCluster: true,
  };
}

function eventFilter(select: RawElement): Pick<AlertAgent, 'hears' | 'attributes'> {
  const [attributes] = childrenOf(select, 'select_attributes');
  const kinds = { select_nodes: 'node', select_fencing: 'fencing', select_resources: 'resource' } as const;
  const hears = Object.entries(kinds).flatMap(([name, kind]) => (childrenOf(select, name).length > 0 ? [kind] : []));
  if (attributes === undefined) return { hears };
  const names = childrenOf(attributes, 'attribute').flatMap((child) => child.attributes['name'] ?? []);
  return { hears: [...hears, 'attribute'], ...(names.length === 0 ? {} : { attributes: names }) };
}

function pairsIn(element: RawElement | undefined, set: string): Record<string, string> {
  const pairs: Record<string, string> = {};
  for (const { attributes } of childrenOf(element, set).flatMap((child) => childrenOf(child, 'nvpair')))
    if (attributes['name'] !== undefined) pairs[attributes['name']] ??= attributes['value'] ?? '';
  return pairs;
}

function childrenOf(element: RawElement | undefined, name: string): readonly RawElement[] {
  return element?.children.filter((child) => child.name === name) ?? [];
}
