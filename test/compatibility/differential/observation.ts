/** What a story made a cluster do, in a form without process IDs, node IDs and repeated monitors. All of it is pure. */
import { readXml } from '../../../src/core/cib/xml/read.ts';
import type { XmlElement } from '../../../src/core/cib/xml/tree.ts';

export interface StepObservation {
  readonly step: string;
  /** The agent's lines: `begin NODE RESOURCE ACTION NAME=VALUE|...` and `end NODE RESOURCE ACTION CODE`. */
  readonly log: readonly string[];
  readonly fenced: readonly string[];
  /** A command that failed, or a wait that ran out. */
  readonly trouble: readonly string[];
}

export interface Observation {
  readonly steps: readonly StepObservation[];
  /** The nodes, resources and fail counts after the last step. */
  readonly status: readonly string[];
}

/**
 * Removes process IDs, and each monitor that only repeats the last one: the same interval and result, with no change of
 * role in between. A monitor that has not ended counts only when another call has overtaken it, which means a timeout.
 * Lines are only ever added to the result as the log grows, apart from such monitors.
 */
export function notableLines(log: string): string[] {
  const lines = log
    .split('\n')
    .slice(0, -1)
    .map((line) => line.split(' '));
  const seen = new Map<string, Set<string>>();
  const kept = new Set<string[]>();
  for (const [at, line] of lines.entries()) {
    const [edge, node, resource, action, pid] = line;
    if (edge !== 'begin') continue;
    const later = lines.slice(at + 1).filter((other) => other[1] === node && other[2] === resource);
    const end = later.find((other) => other[0] === 'end' && other[4] === pid);
    const place = `${node} ${resource}`;
    if (action === 'monitor') {
      if (end === undefined && later.length === 0) continue;
      const result = `${/[ |]interval=(\d+)/.exec(line.join(' '))?.[1]} ${end?.[5]}`;
      const results = seen.get(place) ?? new Set();
      if (results.has(result)) continue;
      seen.set(place, results.add(result));
    } else if (!['notify', 'probe', 'reload-agent'].includes(action!)) seen.delete(place);
    kept.add(line);
    if (end !== undefined) kept.add(end);
  }
  return lines.filter((line) => kept.has(line)).map((line) => line.toSpliced(4, 1).join(' '));
}

/** Reads the XML of `crm_mon`. Instance numbers and stopped instances are left out, and so is the fence device. */
export function statusLines(xml: string): string[] {
  const document = readXml(xml);
  if (!document.ok) return ['crm_mon printed no XML'];
  const lines = new Set<string>();
  const visit = (element: XmlElement, parent: XmlElement): void => {
    const value = (name: string, of = element): string | undefined => of.attributes[name];
    const flags = (...names: string[]): string[] => names.filter((name) => value(name) === 'true');
    const { children } = element;
    const id = value('id')?.replace(/:\d+$/, '');
    if (element.name === 'node' && parent.name === 'nodes')
      lines.add(['node', value('name'), ...flags('online', 'standby', 'maintenance', 'unclean')].join(' '));
    if (element.name === 'resource' && id !== 'strip' && value('active') === 'true') {
      const nodes = children.map((child) => value('name', child));
      const unmanaged = value('managed') === 'false' ? ['unmanaged'] : [];
      lines.add(['resource', id, value('role'), ...nodes, ...flags('failed', 'blocked'), ...unmanaged].join(' '));
    }
    if (element.name === 'resource_history' && value('fail-count') !== undefined)
      lines.add(`fail count ${id} ${value('name', parent)} ${value('fail-count')?.replace('1000000', 'INFINITY')}`);
    for (const child of children) visit(child, element);
  };
  visit(document.value.root, document.value.root);
  return [...lines].sort();
}
