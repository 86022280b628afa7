/**
 * A fact is one detail of the public interface, written as `SUBJECT | ITEM`, for example `command pairbeat status |
 * --watch`. A release keeps the contract if it has all facts of the frozen releases. So an addition passes, and a removal,
 * a new name or a new type does not.
 */
export type Fact = `${string} | ${string}`;

export const factsOf = (subject: string, items: readonly string[]): Fact[] =>
  items.map((item): Fact => `${subject} | ${item.replaceAll(/\s/g, '_')}`);

/** Writes one line for each subject, with all its items. */
export function formatFacts(facts: Iterable<Fact>): string {
  const itemsOf = new Map<string, string[]>();
  for (const fact of [...new Set(facts)].sort()) {
    const [subject = '', item = ''] = fact.split(' | ');
    itemsOf.set(subject, [...(itemsOf.get(subject) ?? []), item]);
  }
  return [...itemsOf].map(([subject, items]) => `${subject} | ${items.join(' ')}\n`).join('');
}

export function parseFacts(text: string): Fact[] {
  return text.split('\n').flatMap((line) => {
    const [subject = '', items] = line.split(' | ');
    return items === undefined ? [] : factsOf(subject, items.split(' '));
  });
}

export function missingFrom(present: Iterable<Fact>, frozen: readonly Fact[]): Fact[] {
  const known = new Set(present);
  return frozen.filter((fact) => !known.has(fact));
}

/** The keys of these objects depend on what has happened: a counter appears with its first event. */
const openObjects = /\.(counters|(findings|moments)\[\]\.fields)$/;

/** Returns the name and type of each field of a JSON value. The elements of a list count as one, and `null` as absent. */
export function fieldFacts(subject: string, value: unknown, path = ''): Fact[] {
  if (typeof value !== 'object' || value === null || openObjects.test(path)) return [];
  const members: [string, unknown][] = Array.isArray(value) ? value.map((one) => ['[]', one]) : Object.entries(value);
  return members.flatMap(([key, member]) => {
    if (member === null) return [];
    const name = key.replace(/^node[12]$/, 'NODE');
    const type = Array.isArray(member) ? 'array' : typeof member;
    const inner = name === '[]' ? `${path}[]` : `${path}.${name}`;
    const own = name === '[]' && type === 'object' ? [] : factsOf(`${subject} ${path || '.'}`, [`${name}:${type}`]);
    return [...own, ...fieldFacts(subject, member, inner)];
  });
}

/** Returns the type and the label names of each metric on a page for Prometheus. */
export function metricFacts(subject: string, page: string): Fact[] {
  const types = [...page.matchAll(/^# TYPE (\w+) (\w+)$/gm)].map(([, name, type]) => `${name}:${type}`);
  const labels = [...page.matchAll(/^(\w+)\{(.*)\} /gm)].flatMap(([, name, list = '']) =>
    [...list.matchAll(/(\w+)="(?:[^"\\]|\\.)*"/g)].map(([, label]) => `${name}{${label}}`),
  );
  return factsOf(subject, [...types, ...labels]);
}
