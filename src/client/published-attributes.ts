/** Attributes as the daemon keeps them in files for whoever is in a hurry (src/io/files/attribute-files.ts). */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface PublishedAttribute {
  readonly node: string;
  readonly value: string;
}

/** @param of - a node, `all`, or by default this one. */
export function readPublishedAttributes(runDir: string, name: string, of?: string): readonly PublishedAttribute[] {
  const known = join(runDir, 'known');
  const read = (...path: string[]): string | undefined => {
    try {
      return readFileSync(join(known, ...path), 'utf8').replace(/\n$/, '');
    } catch {
      return undefined;
    }
  };
  const file = name.replace(/[%/]/g, encodeURIComponent).replace(/^\./, '%2E');
  const nodes = of === 'all' ? nodesIn(known) : [of ?? read('self') ?? ''];
  return nodes.flatMap((node) => {
    const value = read('reboot', node, file);
    return value === undefined ? [] : [{ node, value }];
  });
}

function nodesIn(known: string): string[] {
  try {
    return readdirSync(join(known, 'reboot'))
      .filter((name) => !name.startsWith('.'))
      .sort();
  } catch {
    return [];
  }
}
