/** Parses the imports of TypeScript files, including type-only imports, and reports those that violate the layering. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize, relative } from 'node:path';
import { parse } from '@babel/parser';

export interface Import {
  readonly file: string;
  readonly line: number;
  readonly target: string;
  /** True for an import of types only, which does not exist at run time. */
  readonly isType: boolean;
}

export interface Violation extends Omit<Import, 'isType'> {
  readonly rule: string;
}

/** The layers that each layer may import from. A layer may always import from itself. */
const allowed: Readonly<Record<string, readonly string[]>> = {
  'src/core': [],
  'src/durable': [],
  'src/ports': ['src/core'],
  'src/messages': ['src/core'],
  'src/protocol': ['src/messages', 'src/core'],
  'src/io': ['src/ports', 'src/core', 'resource-agents'],
  // The agent host is a separate program. The daemon uses the client in src/io/agent-host and never imports the host.
  'src/agent-host': ['src/io', 'src/ports', 'src/core', 'resource-agents'],
  'src/daemon': ['src/io', 'src/ports', 'src/protocol', 'src/messages', 'src/core'],
  // The simulator runs the core with the daemon's own code for stored files and journal records.
  'src/simulator': ['src/agent-host', 'src/daemon', 'src/io', 'src/ports', 'src/core'],
  // `pairbeat prove` runs the planner's scheduling in its own process, for the simulated nodes.
  'src/prove': [
    'src/simulator',
    'src/planner',
    'src/daemon',
    'src/io',
    'src/ports',
    'src/protocol',
    'src/messages',
    'src/core',
  ],
  // The planner is a separate program. The daemon and the commands only send it messages.
  'src/planner': ['src/io', 'src/ports', 'src/protocol', 'src/messages', 'src/core'],
  'src/client': ['src/protocol', 'src/messages', 'src/core'],
  'src/cli': ['src/admin', 'src/client', 'src/protocol', 'src/messages', 'src/core'],
  'src/admin': ['src/client', 'src/protocol', 'src/messages', 'src/core'],
  // The page runs in a browser.
  'src/web': ['src/protocol', 'src/core'],
  'src/serve': ['src/io', 'src/client', 'src/protocol', 'src/messages', 'src/core'],
  // `pairbeat demo` runs the real programs in namespaces, and the page's server beside them.
  'src/demo': ['src/serve', 'src/client', 'src/io', 'src/protocol', 'src/messages', 'src/core'],
  'src/container': [
    'src/daemon',
    'src/client',
    'src/io',
    'src/protocol',
    'src/messages',
    'src/core',
    'resource-agents',
  ],
  'src/postgresql': ['src/io', 'src/protocol', 'src/messages', 'src/core', 'resource-agents'],
  'src/readiness': ['src/io', 'src/ports', 'src/protocol', 'src/messages', 'src/core'],
  'src/bin': [
    'src/readiness',
    'src/postgresql',
    'src/container',
    'src/demo',
    'src/agent-host',
    'src/daemon',
    'src/planner',
    'src/io',
    'src/serve',
    'src/prove',
    'src/cli',
    'src/admin',
    'src/client',
    'src/protocol',
    'src/messages',
    'src/core',
    'resource-agents',
  ],
  'resource-agents': ['src/core'],
};

/**
 * Folders that may import more than the rest of their layer. They do the daemon's work without a running daemon (reading its
 * configuration, testing links), or start it. The entry points load them lazily, so that short commands stay fast.
 */
const alsoAllowed: Readonly<Record<string, readonly string[]>> = {
  'src/admin/local': ['src/daemon', 'src/io', 'src/ports'],
  'src/admin/local/unit-guard': ['src/daemon', 'src/io', 'src/ports', 'src/postgresql'],
  'src/admin/procedures': ['src/daemon', 'src/io', 'src/ports', 'src/postgresql', 'src/readiness'],
  'src/cli/common/check': ['src/daemon'],
  'src/cli/heartbeat/daemon': ['src/daemon', 'src/io'],
};

/** Every other layer may import `src/durable`. */
const withoutFiles: readonly string[] = ['src/core', 'src/ports', 'src/messages', 'src/protocol', 'src/web'];

/** The packages that the pure core may import. */
const corePackages: ReadonlySet<string> = new Set(['xstate', 'ajv', 'json-schema-to-ts']);

const forbiddenInCore: readonly RegExp[] = [
  /\bDate\b(?!\w)/,
  /\bIntl\b/,
  /\blocaleCompare\b/,
  /\bMath\.random\b/,
  /\bsetTimeout\b/,
  /\bsetInterval\b/,
  /\bsetImmediate\b/,
  /\bprocess\.\w/,
  /\bconsole\.\w/,
  /\bnew Promise\b/,
  /\basync\b/,
  /\bawait\b/,
  /\bperformance\.\w/,
  /\btoLocale\w+/,
];

export function sourceFiles(root: string, folders: readonly string[]): string[] {
  return folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.tsx?$/.test(name))
      .map((name) => join(folder, name))
      .sort(),
  );
}

export function importsOf(file: string, text: string): Import[] {
  const tree = parse(text, {
    sourceType: 'module',
    plugins: file.endsWith('.tsx') ? ['typescript', 'jsx'] : ['typescript'],
    attachComment: false,
  });
  const found: Import[] = [];
  walk(tree.program, (node) => {
    const source = node['source'] as { value?: unknown } | undefined;
    const isImport = [
      'ImportDeclaration',
      'ExportNamedDeclaration',
      'ExportAllDeclaration',
      'ImportExpression',
    ].includes(String(node['type']));
    const dynamic = node['type'] === 'CallExpression' && (node['callee'] as { type?: string }).type === 'Import';
    const argument = dynamic
      ? (node['arguments'] as { value?: unknown }[])[0]?.value
      : isImport
        ? source?.value
        : undefined;
    if (typeof argument !== 'string') return;
    const { line } = (node['loc'] as { start: { line: number } }).start;
    found.push({ file, line, target: argument, isType: isTypeOnly(node) });
  });
  return found;
}

function isTypeOnly(node: Record<string, unknown>): boolean {
  if (node['importKind'] === 'type' || node['exportKind'] === 'type') return true;
  const named = (node['specifiers'] ?? []) as readonly { readonly importKind?: string; readonly exportKind?: string }[];
  return named.length > 0 && named.every((each) => each.importKind === 'type' || each.exportKind === 'type');
}

export function layeringViolations(imports: readonly Import[]): Violation[] {
  return imports.flatMap((entry) => {
    const layer = layerOf(entry.file);
    if (layer === undefined) return [{ ...entry, rule: 'a file outside every layer' }];
    if (!entry.target.startsWith('.')) return packageViolation(entry, layer);
    const target = layerOf(normalize(join(dirname(entry.file), entry.target)));
    if (target === layer) return [];
    if (target === 'src/durable' && !withoutFiles.includes(layer)) return [];
    if (target !== undefined && allowed[layer]?.includes(target)) return [];
    const folder = dirname(entry.file).replace(/^(src\/admin\/procedures)\/.*/, '$1');
    if (target !== undefined && alsoAllowed[folder]?.includes(target)) return [];
    return [{ ...entry, rule: `${layer} may not import from ${target ?? 'there'}` }];
  });
}

/** Finds code that reads a clock, random numbers or the environment. Comments and strings are ignored. */
export function impurities(file: string, text: string): Violation[] {
  const tree = parse(text, {
    sourceType: 'module',
    plugins: file.endsWith('.tsx') ? ['typescript', 'jsx'] : ['typescript'],
    tokens: true,
  });
  const code = (tree.tokens ?? []).filter(
    (token) =>
      token.type !== 'CommentLine' &&
      token.type !== 'CommentBlock' &&
      token.type.label !== 'string' &&
      token.type.label !== 'template',
  );
  const lines = new Map<number, string>();
  for (const token of code) {
    const line = token.loc.start.line;
    lines.set(
      line,
      (lines.get(line) ?? '') +
        (/^\w/.test(text.slice(token.start, token.start + 1)) && /\w$/.test(lines.get(line) ?? '') ? ' ' : '') +
        text.slice(token.start, token.end),
    );
  }
  return [...lines].flatMap(([line, words]) =>
    forbiddenInCore
      .filter((pattern) => pattern.test(words))
      .map((pattern) => ({
        file,
        line,
        target: words.trim().slice(0, 80),
        rule: `the core is pure: ${pattern.source}`,
      })),
  );
}

export function readImports(root: string, files: readonly string[]): Import[] {
  return files.flatMap((file) => importsOf(file, readFileSync(join(root, file), 'utf8')));
}

function packageViolation(entry: Import, layer: string): Violation[] {
  if (layer !== 'src/core' && layer !== 'src/ports') return [];
  const isPure = layer === 'src/core' && corePackages.has(entry.target);
  return isPure ? [] : [{ ...entry, rule: `${layer} may not import ${entry.target}` }];
}

function layerOf(file: string): string | undefined {
  const path = relative('.', file);
  return Object.keys(allowed).find((layer) => path === layer || path.startsWith(`${layer}/`));
}

function walk(node: unknown, visit: (node: Record<string, unknown>) => void): void {
  if (Array.isArray(node)) for (const child of node) walk(child, visit);
  else if (typeof node === 'object' && node !== null && typeof (node as { type?: unknown }).type === 'string') {
    visit(node as Record<string, unknown>);
    for (const [name, child] of Object.entries(node)) if (name !== 'loc') walk(child, visit);
  }
}
