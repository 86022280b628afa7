/**
 * Reads the `<alerts>` section of a CIB into the list of alert agents that the daemon runs when a node, fencing,
 * resource or attribute event occurs. An alert with several recipients gives one entry for each. The planner, the
 * process that stores the CIB, sends the list with every new configuration.
 */
import type { Cib, RawElement } from '../core/cib/model.ts';
import { parseBoolean, parseDurationMs } from '../core/cib/values.ts';
import type { AlertAgent } from '../core/config/configuration.ts';

/**
 * The limit on alert agents, each of which is a process at every event. More is probably a mistake, and the rest are
 * ignored.
 */
const agentsMax = 64;
/** Pacemaker's default. */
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

/**
 * Returns the agent for one recipient, whose settings override those of the alert. Returns undefined if it is disabled
 * or has no path.
 */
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
    // Distinguishes this agent from those that pairbeat.conf configures.
    isOfCluster: true,
  };
}

/**
 * Converts `<select>`. `eventKinds` lists the kinds of event that the agent receives, and `attributes` limits attribute
 * events to those names.
 */
function eventFilter(select: RawElement): Pick<AlertAgent, 'eventKinds' | 'attributes'> {
  const [attributes] = childrenOf(select, 'select_attributes');
  const kinds = { select_nodes: 'node', select_fencing: 'fencing', select_resources: 'resource' } as const;
  const eventKinds = Object.entries(kinds).flatMap(([name, kind]) =>
    childrenOf(select, name).length > 0 ? [kind] : [],
  );
  if (attributes === undefined) return { eventKinds };
  const names = childrenOf(attributes, 'attribute').flatMap((child) => child.attributes['name'] ?? []);
  // An empty `<select_attributes>` selects the changes of all attributes.
  return { eventKinds: [...eventKinds, 'attribute'], ...(names.length === 0 ? {} : { attributes: names }) };
}

/** Merges the element's child sets of the kind `set`. The first value for a name wins, and rules are not evaluated. */
function pairsIn(element: RawElement | undefined, set: string): Record<string, string> {
  const pairs: Record<string, string> = {};
  for (const { attributes } of childrenOf(element, set).flatMap((child) => childrenOf(child, 'nvpair')))
    if (attributes['name'] !== undefined) pairs[attributes['name']] ??= attributes['value'] ?? '';
  return pairs;
}

function childrenOf(element: RawElement | undefined, name: string): readonly RawElement[] {
  return element?.children.filter((child) => child.name === name) ?? [];
}
