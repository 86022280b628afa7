/** Formats what the nodes have checked and found, for `pairbeat status` and `pairbeat readiness`. */
import { findingCodes, type NodeReadiness } from '../../../protocol/readiness.ts';
import type { Terminal } from '../../common/terminal.ts';
import { wrap } from '../../common/text.ts';

const subjectsShown = 8;
const { openPage, plainVolume } = findingCodes;

const line = (terminal: Terminal, text: string): string => wrap(text, terminal.columns, '    ', '  ');

function checkedLines(checked: NodeReadiness['checked']): string[] {
  const bySubject = new Map<string, Set<string>>();
  for (const { resource = 'the host', what } of checked)
    bySubject.set(resource, (bySubject.get(resource) ?? new Set<string>()).add(what));
  return [...bySubject].map(([subject, items]) => `${subject}: ${[...items].join('; ')}`);
}

/** The other findings are reasons of the verdict, or part of the closing note about `pairbeat upgrade`. */
export function checkedText(terminal: Terminal, nodes: readonly NodeReadiness[]): string {
  const lines = checkedLines(nodes.flatMap(({ checked }) => checked));
  if (lines.length === 0) return '';
  const more =
    lines.length > subjectsShown ? [`and ${lines.length - subjectsShown} more: see "pairbeat readiness"`] : [];
  const notes = nodes.flatMap(({ node, findings }) =>
    findings
      .filter(({ level, code }) => level === 'note' && code !== openPage && code !== plainVolume)
      .map(({ resource = 'the host', text }) => `${resource} on ${node}: ${text}`),
  );
  const head = `Checked on ${nodes.map(({ node }) => node).join(' and ')}${nodes.length === 1 ? ' only' : ''}\n`;
  return head + [...lines.slice(0, subjectsShown), ...more, ...notes].map((text) => line(terminal, text)).join('');
}

export function readinessText(terminal: Terminal, nodes: readonly NodeReadiness[]): string {
  const section = (head: string, lines: readonly string[]): string =>
    lines.length === 0 ? '' : `${head}\n${lines.map((text) => line(terminal, text)).join('')}\n`;
  const ofNodes = nodes.map(({ node, checked, findings }) => {
    const found = findings
      .filter(({ differences }) => differences === undefined)
      .map(({ level, resource, text }) => `${level.toUpperCase()}${resource ? ` for ${resource}` : ''}: ${text}`);
    return section(`Checked on ${node}`, [...checkedLines(checked), ...found]);
  });
  const differing = nodes[0]?.findings.flatMap(({ resource, differences = [] }) =>
    differences.map((name) => `${resource}: ${name}`),
  );
  const unchecked = nodes.length === 1 ? ['The peer is offline, is starting, or runs an earlier release.'] : [];
  return ofNodes.join('') + section('Not checked', unchecked) + section('Different on the two hosts', differing ?? []);
}
