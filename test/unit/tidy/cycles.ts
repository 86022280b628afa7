/** Finds import cycles between files, and between sibling folders. */
import { dirname, join, normalize } from 'node:path';
import type { Import } from './imports.ts';

export type Graph = ReadonlyMap<string, ReadonlySet<string>>;

export function fileGraph(imports: readonly Import[]): Graph {
  const graph = new Map<string, Set<string>>();
  for (const { file, target } of imports)
    if (target.startsWith('.')) edgesOf(graph, file).add(normalize(join(dirname(file), target)));
  return graph;
}

/**
 * Returns the import graph of sibling folders. An import counts for the two folders at which the paths diverge. Files
 * that lie directly in the parent folder are ignored, because they hold shared types or combine the subfolders.
 */
export function folderGraph(files: Graph): Graph {
  const graph = new Map<string, Set<string>>();
  for (const [file, targets] of files) {
    for (const target of targets) {
      const [from, to] = [file.split('/'), target.split('/')];
      const at = from.findIndex((part, index) => part !== to[index]);
      // The first folder is the layer. `imports.ts` checks the imports between layers.
      if (at < 1 || at + 1 >= from.length || at + 1 >= to.length) continue;
      edgesOf(graph, from.slice(0, at + 1).join('/')).add(to.slice(0, at + 1).join('/'));
    }
  }
  return graph;
}

/** Returns each cycle as a path, such as `a > b > a`. */
export function cyclesIn(graph: Graph): string[] {
  const cycles: string[] = [];
  const done = new Set<string>();
  const visit = (name: string, path: readonly string[]): void => {
    const at = path.indexOf(name);
    if (at >= 0) {
      cycles.push([...path.slice(at), name].join(' > '));
      return;
    }
    if (done.has(name)) return;
    for (const next of graph.get(name) ?? []) visit(next, [...path, name]);
    done.add(name);
  };
  for (const name of graph.keys()) visit(name, []);
  return cycles;
}

function edgesOf(graph: Map<string, Set<string>>, name: string): Set<string> {
  const known = graph.get(name) ?? new Set();
  graph.set(name, known);
  return known;
}
