/** Detects dead code: files that no program imports, and events of the core that no code creates. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from '@babel/parser';
import { expect, it } from 'vitest';
import { fileGraph } from './cycles.ts';
import { readImports, sourceFiles } from './imports.ts';

const root = join(import.meta.dirname, '../../..');
const files = sourceFiles(root, ['src', 'resource-agents']);
const textOf = new Map(files.map((file) => [file, readFileSync(join(root, file), 'utf8')]));

/** The files that no program in src/bin imports, each with its purpose. */
const exceptions: Readonly<Record<string, string>> = {
  'resource-agents/reference.ts': 'writes docs/reference/agents.md',
  'src/core/config/messages/reference-pages.ts': 'writes pages of docs/reference',
  'src/core/config/messages/differences-page.ts': 'writes docs/reference/differences.md',
  'src/core/config/directives/json-schema.ts': 'describes what `check --json` answers',
  'src/protocol/problem-reference.ts': 'writes docs/reference/problems.md',
  'src/cli/pacemaker/crm-commands-reference.ts': 'writes docs/reference/crm-commands.md',
  'src/protocol/option-reference.ts': 'writes docs/reference/cluster-options.md',
  'src/simulator/': 'the checkers of test/simulation/simulator',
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

it('has no file that no program imports', () => {
  const found = reached(files.filter((file) => file.startsWith('src/bin/') || file === 'src/web/main.tsx'));
  expect(found.size).toBeGreaterThan(400);
  const unreached = files.filter((file) => !found.has(file));
  const isException = (file: string): boolean => Object.keys(exceptions).some((name) => file.startsWith(name));
  expect(unreached.filter((file) => !isException(file))).toEqual([]);
  // An exception must be removed when it is no longer needed.
  expect(Object.keys(exceptions).filter((name) => !unreached.some((file) => file.startsWith(name)))).toEqual([]);
});

const eventFiles = ['src/core/node/events.ts', 'src/core/transport/events.ts'];

/**
 * Returns the values of all `type` properties in the object literals of a syntax tree. Type declarations do not count.
 */
function createdTypes(tree: unknown): string[] {
  return descendants(tree)
    .filter((node) => node.type === 'ObjectProperty' && node.key?.name === 'type')
    .flatMap((property) => stringsIn(property.value));
}

/** Returns the values that the `type` members of the interfaces and object types in a syntax tree can have. */
function declaredTypes(tree: unknown): string[] {
  return descendants(tree)
    .filter((node) => node.type === 'TSPropertySignature' && node.key?.name === 'type')
    .flatMap((member) => stringsIn(member.typeAnnotation));
}

interface SyntaxNode {
  readonly type?: string;
  readonly key?: { readonly name?: string };
  readonly value?: unknown;
  readonly typeAnnotation?: unknown;
}

function descendants(tree: unknown, found: SyntaxNode[] = []): SyntaxNode[] {
  if (typeof tree !== 'object' || tree === null) return found;
  if ('type' in tree) found.push(tree as SyntaxNode);
  for (const [key, child] of Object.entries(tree)) if (key !== 'loc') descendants(child, found);
  return found;
}

const stringsIn = (tree: unknown): string[] =>
  descendants(tree).flatMap((node) => (node.type === 'StringLiteral' ? [String(node.value)] : []));

const treeOf = (text: string): unknown =>
  parse(text, { sourceType: 'module', plugins: ['typescript'], attachComment: false }).program;

it('has no event of the core that no code creates', () => {
  const declared = eventFiles.flatMap((file) => declaredTypes(treeOf(textOf.get(file)!)));
  const created = new Set(
    [...textOf].flatMap(([file, text]) => (/^src\/(simulator|web)\//.test(file) ? [] : createdTypes(treeOf(text)))),
  );
  expect(declared.length).toBeGreaterThan(35);
  expect(declared.filter((type) => !created.has(type))).toEqual([]);
});

it('counts an event as created only in an object literal', () => {
  const tree = treeOf("type A = { type: 'declared' }; send({ type: up ? 'one' : 'other' }); // { type: 'comment' }");
  expect(createdTypes(tree)).toEqual(['one', 'other']);
  expect(declaredTypes(tree)).toEqual(['declared']);
});
