/** Nothing lies about that no program uses: files that none of them reaches, events that nobody sends. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { fileGraph } from './circles.ts';
import { readImports, sourceFiles } from './imports.ts';

const root = join(import.meta.dirname, '../..');
const files = sourceFiles(root, ['src', 'resource-agents']);
const textOf = new Map(files.map((file) => [file, readFileSync(join(root, file), 'utf8')]));

/** Source that no program in src/bin reaches, and why it is there all the same. */
const excused: Readonly<Record<string, string>> = {
  'resource-agents/reference.ts': 'writes docs/reference/agents.md',
  'src/core/config/messages/reference-pages.ts': 'writes pages of docs/reference',
  'src/core/config/messages/differences-page.ts': 'writes docs/reference/differences.md',
  'src/core/config/directives/json-schema.ts': 'describes what `check --json` answers',
  'src/protocol/problem-reference.ts': 'writes docs/reference/problems.md',
  'src/cli/pacemaker/crm-commands-reference.ts': 'writes docs/reference/crm-commands.md',
  'src/protocol/option-reference.ts': 'writes docs/reference/cluster-options.md',
  'src/simulator/': 'the checkers of test/sim',
};

function reached(from: readonly string[]): Set<string> {
  const graph = fileGraph(readImports(root, files));
  const found = new Set<string>();
  const open = [...from];
  for (let file = open.pop(); file !== undefined; file = open.pop()) {
    if (found.has(file)) continue;
    found.add(file);
    open.push(...(graph.get(file) ?? []));
  }
  return found;
}

it('has no file that no program reaches', () => {
  const found = reached(files.filter((file) => file.startsWith('src/bin/')));
  expect(found.size).toBeGreaterThan(400);
  const lost = files.filter((file) => !found.has(file));
  const isExcused = (file: string): boolean => Object.keys(excused).some((name) => file.startsWith(name));
  expect(lost.filter((file) => !isExcused(file))).toEqual([]);
  // An excuse that is no longer needed goes.
  expect(Object.keys(excused).filter((name) => !lost.some((file) => file.startsWith(name)))).toEqual([]);
});

const eventFiles = ['src/core/node/events.ts', 'src/core/transport/events.ts'];

/** `{ type: 'x'` as a value: not in a type, not in what takes it. */
function sent(type: string): boolean {
  const value = new RegExp(`(?<!readonly )\\btype: (?:[^,{}]*[?:] )?'${type}'`);
  return [...textOf].some(
    ([file, text]) =>
      !eventFiles.includes(file) &&
      !file.startsWith('src/simulator/') &&
      text.split('\n').some((line) => value.test(line) && !/Extract<|EventOf</.test(line)),
  );
}

it('has no event of the core that nobody sends', () => {
  const types = eventFiles.flatMap((file) =>
    [...textOf.get(file)!.matchAll(/readonly type: ((?:'\w+'(?: \| )?)+)/g)].flatMap(([, names = '']) =>
      [...names.matchAll(/'(\w+)'/g)].map((match) => match[1]!),
    ),
  );
  expect(types.length).toBeGreaterThan(35);
  expect(types.filter((type) => !sent(type))).toEqual([]);
  expect(sent('nobodySendsThis')).toBe(false);
});
