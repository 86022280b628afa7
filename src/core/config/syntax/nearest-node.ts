/** Suggests which configured node was intended by an unknown node name, for the "Did you mean ...?" of findings. */
import { nearestWord } from './nearest.ts';

/**
 * Returns the node that has the same name apart from its domain, or else a node with a similar name. `node1` is not
 * taken for a misspelling of `node2`, nor `db-a` of `db-b`, because such names denote different machines.
 */
export function nearestNode(written: string, names: readonly string[]): string | undefined {
  const name = written.toLowerCase().replace(/[:;]+$/, '');
  const sameHost = names.find((other) => other === name || hostOf(other) === hostOf(name));
  return (
    sameHost ??
    nearestWord(
      name,
      names.filter((other) => seriesOf(other) !== seriesOf(name)),
    )
  );
}

const hostOf = (name: string): string => (/^[\d.]+$/.test(name) ? name : name.split('.')[0]!);

/** Replaces numbers and a final letter by `#`, so that `node1` and `node2`, or `db-a` and `db-b`, become equal. */
const seriesOf = (name: string): string => name.replace(/\d+|[a-z]$/g, '#');
