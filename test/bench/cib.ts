/** Writes parts of a CIB for the Pacemaker pairs of the benchmarks. */

type Values = Readonly<Record<string, string>>;

export function set(tag: string, id: string, values: Values): string {
  const pairs = Object.entries(values).map(
    ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`,
  );
  return `<${tag} id="${id}">${pairs.join('')}</${tag}>`;
}

export function primitive(
  id: string,
  agent: string,
  values: Values,
  monitors: readonly string[] = ['interval="10s"'],
): string {
  const operations = monitors.map((monitor, index) => `<op id="${id}-monitor-${index}" name="monitor" ${monitor}/>`);
  return `<primitive id="${id}" ${agent}>${set('instance_attributes', `${id}-values`, values)}<operations>${operations.join('')}</operations></primitive>`;
}

export const ocf = (provider: string, type: string): string => `class="ocf" provider="${provider}" type="${type}"`;
