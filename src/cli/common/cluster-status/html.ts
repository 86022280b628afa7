/**
 * Renders the cluster status as an HTML page, for `crm_mon --output-as=html`. It converts the text output: headings
 * become `<h2>`, indented items become nested lists, and states get colours.
 */

import type { Snapshot } from './snapshot.ts';
import { type TextOptions, textOfStatus } from './text.ts';

const style = `.bold { font-weight: bold }
.online { color: green }
.offline { color: red }
.standby { color: blue }
.rsc-failed { color: red }
.rsc-ok { color: green }`;

export function htmlOfStatus(snapshot: Snapshot, show: TextOptions, refreshS: number | undefined): string {
  const refresh = refreshS === undefined ? '' : `<meta http-equiv="refresh" content="${refreshS}">\n`;
  const head = `<title>Cluster Status</title>\n<meta charset="utf-8">\n${refresh}<style>${style}</style>`;
  const body = textOfStatus(snapshot, show)
    .split(/\n(?=\S)/)
    .map(sectionOf)
    .join('');
  return `<!DOCTYPE html>\n<html lang="en">\n<head>\n${head}\n</head>\n<body>\n${body}</body>\n</html>\n`;
}

/**
 * Converts one section of the text. Two spaces before a `*` are one level of nesting. Text without a heading becomes a
 * paragraph.
 */
function sectionOf(text: string): string {
  const [title = '', ...lines] = text.split('\n').filter((line) => line.trim() !== '');
  if (!title.endsWith(':')) return `<p>${escaped([title, ...lines].join('\n').trim())}</p>\n`;
  let depth = 0;
  let list = '';
  for (const line of lines) {
    const [, indent = '', item = ''] = /^(\s*)\* ?(.*)$/.exec(line) ?? [undefined, '  ', line.trim()];
    const now = Math.max(1, indent.length / 2);
    if (now > depth) list += '<ul>\n'.repeat(now - depth);
    else list += `</li>\n${'</ul>\n</li>\n'.repeat(depth - now)}`;
    depth = now;
    list += `<li>${itemOf(item)}`;
  }
  return `<h2>${escaped(title.slice(0, -1))}</h2>\n${list}${depth === 0 ? '' : `</li>\n${'</ul>\n</li>\n'.repeat(depth - 1)}</ul>\n`}`;
}

/** The CSS class of a list item, by the first pattern that matches its text. */
const itemClasses: readonly (readonly [RegExp, string])[] = [
  [/\):\t FAILED|UNCLEAN|returned '|could not be/, 'rsc-failed'],
  [/\):\t (?:Started|Promoted|Unpromoted)/, 'rsc-ok'],
  [/^OFFLINE/, 'offline'],
  [/^Online/, 'online'],
];

function itemOf(text: string): string {
  const name = itemClasses.find(([pattern]) => pattern.test(text))?.[1];
  return name === undefined ? escaped(text) : `<span class="${name}">${escaped(text)}</span>`;
}

const references: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };
const escaped = (text: string): string => text.replace(/[&<>]/g, (character) => references[character] ?? character);
