/**
 * Reads transient node attributes from the files that the daemon publishes in `known/reboot/NODE/NAME` under its run
 * directory. This is much faster than reading the CIB, which matters to agents that query an attribute in every
 * monitor. `reboot` is Pacemaker's lifetime for such attributes, and the file `known/self` has the local node's name.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface PublishedAttribute {
  readonly node: string;
  readonly value: string;
}

/**
 * Returns the attribute's value for each selected node that has it.
 *
 * @param of - a node name, `all`, or `undefined` for the local node.
 */
export function readPublishedAttributes(runDir: string, name: string, of?: string): readonly PublishedAttribute[] {
  const directory = join(runDir, 'known');
  const read = (...path: string[]): string | undefined => {
    try {
      return readFileSync(join(directory, ...path), 'utf8').replace(/\n$/, '');
    } catch {
      return undefined;
    }
  };
  // An attribute's name is escaped so that it is a plain file name: no slash, and no leading dot.
  const file = name.replace(/[%/]/g, encodeURIComponent).replace(/^\./, '%2E');
  const nodes = of === 'all' ? nodesIn(directory) : [of ?? read('self') ?? ''];
  return nodes.flatMap((node) => {
    const value = read('reboot', node, file);
    return value === undefined ? [] : [{ node, value }];
  });
}

function nodesIn(directory: string): string[] {
  try {
    return readdirSync(join(directory, 'reboot'))
      .filter((name) => !name.startsWith('.'))
      .sort();
  } catch {
    return [];
  }
}
