/** Which named node a name may mean. */
import { nearestWord } from './nearest.ts';

/**
 * The same machine with or without its domain, else a misspelling. `node1` is none of `node2`, nor `db-a` of `db-b`:
 * such names are given to different machines on purpose.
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

const seriesOf = (name: string): string => name.replace(/\d+|[a-z]$/g, '#');
