/** Lays generated statements out as files: one for each node, or one with `@node` conditions, and with includes. */
import type { Draw } from '../scheduler/random-cib/draw.ts';
import { type Line, type NodeName, nodeNames, type Sample, sampleDirectory, type Topic } from './sample.ts';

export const line = (text: string, ...topics: readonly Topic[]): Line => ({ text, topics });

export function linePerNode(textOf: (node: NodeName) => string, ...topics: readonly Topic[]): Line[] {
  return nodeNames.map((node) => ({ text: textOf(node), topics, node }));
}

export function block(draw: Draw, head: Line, body: readonly Line[]): Line[] {
  const indent = draw.pick(['  ', '    ', '\t']);
  const opening = draw.chance(0.08) ? [head, line('{')] : [{ ...head, text: `${head.text} {` }];
  return [...opening, ...body.map((inner) => ({ ...inner, text: indent + inner.text })), line('}')];
}

/** A block of entries, whose keyword is responsible for all of them. Sometimes the keyword is repeated. */
export function list(draw: Draw, keyword: string, entries: readonly Line[]): Line[] {
  if (entries.length === 0) return [];
  const parts = entries.length > 1 && draw.chance(0.15) ? [entries.slice(0, 1), entries.slice(1)] : [entries];
  return parts.flatMap((part) => block(draw, line(keyword, ...part.flatMap(({ topics }) => topics)), part));
}

export function layOut(draw: Draw, sections: readonly (readonly Line[])[]): Pick<Sample, 'files' | 'mainFiles'> {
  const commented = sections.map((section) => section.flatMap((one) => withComment(draw, one)));
  const included = draw.chance(0.25) ? draw.pick(commented) : undefined;
  const include = line(`include ${draw.pick(['conf.d/*.conf', 'conf.d/part.conf'])}`);
  const main = commented.flatMap((section) => (section === included ? [include] : section));
  const isShared = draw.chance(0.2);
  const pathOf = (node: NodeName, name: string): string => `${sampleDirectory}/${isShared ? 'both' : node}/${name}`;
  const files = new Map<string, readonly Line[]>();
  for (const node of nodeNames) {
    const select = (lines: readonly Line[]): Line[] =>
      isShared ? lines.map((one) => withCondition(draw, one)) : lines.filter((one) => (one.node ?? node) === node);
    files.set(pathOf(node, 'keepalived.conf'), select(main));
    if (included !== undefined) files.set(pathOf(node, 'conf.d/part.conf'), select(included));
  }
  return { files, mainFiles: { node1: pathOf('node1', 'keepalived.conf'), node2: pathOf('node2', 'keepalived.conf') } };
}

function withComment(draw: Draw, one: Line): Line[] {
  if (one.text.startsWith('$') || !draw.chance(0.08)) return [one];
  const comment = draw.pick(['# see the wiki', "! don't change", '#priority 1', '# }', '']);
  return draw.chance(0.5) ? [line(comment), one] : [{ ...one, text: `${one.text}  ${comment}` }];
}

function withCondition(draw: Draw, one: Line): Line {
  if (one.node === undefined) return one;
  return { ...one, text: `@${one.node === 'node2' ? draw.pick(['node2', '^node1']) : one.node} ${one.text}` };
}
