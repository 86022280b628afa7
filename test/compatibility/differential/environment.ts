/** Compares the environments of two calls byte for byte, apart from what differs between two runs of Pacemaker too. */

/** The names of meta attributes lack their prefix `OCF_RESKEY_CRM_meta_`. */
export type Environment = ReadonlyMap<string, string>;

export function parseEnvironment(text: string): Environment {
  const variables = new Map<string, string>();
  for (const entry of text.split('|')) {
    const [, name, value = ''] = /^([^=]+)=(.*)$/.exec(entry) ?? [];
    if (name !== undefined) variables.set(name, value);
  }
  return variables;
}

/** Returns the names of the variables that differ. */
export function differingVariables(theirs: Environment, ours: Environment): string[] {
  // Some recordings have only the meta attributes, whose names are in lower case.
  const names = [...new Set([...theirs.keys(), ...ours.keys()])].filter(
    (name) => theirs.has('OCF_ROOT') || !/^[A-Z]/.test(name),
  );
  const differing = (other: Environment): string[] =>
    names.filter((name) => comparable(theirs, name) !== comparable(other, name));
  const direct = differing(ours);
  const exchanged = isAnonymous(ours) ? differing(withNumbersExchanged(ours)) : direct;
  return exchanged.length < direct.length ? exchanged : direct;
}

const isAnonymous = (environment: Environment): boolean => environment.get('globally_unique') === 'false';

function comparable(environment: Environment, name: string): string | undefined {
  const value = environment.get(name);
  if (name === 'on_node_uuid' || (name === 'clone' && isAnonymous(environment))) return value && 'set';
  // Pacemaker gives this list in no defined order.
  return name === 'notify_available_uname' ? value?.split(' ').sort().join(' ') : value;
}

/** Either node's instance of an anonymous clone can be number 0. The lists are sorted by instance, so their order follows. */
function withNumbersExchanged(environment: Environment): Environment {
  const exchanged = new Map(environment);
  for (const [name, value] of environment) {
    if (!/^notify_\w+_resource$/.test(name)) continue;
    const instances = value.split(' ').map((one) => one.replace(/(?<=:)[01]$/, (number) => String(1 - Number(number))));
    const sorted = instances.toSorted();
    exchanged.set(name, sorted.join(' '));
    const ofNodes = name.replace(/resource$/, 'uname');
    const nodes = environment.get(ofNodes)?.split(' ');
    if (nodes?.length === sorted.length)
      exchanged.set(ofNodes, sorted.map((one) => nodes[instances.indexOf(one)]).join(' '));
  }
  return exchanged;
}
