/**
 * Enforces the structural rules of the project: the layering, no import cycles, a pure core, and a complete list of
 * invariants. Each rule must also detect a planted violation, because a rule that examines nothing would always pass.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { cyclesIn, fileGraph, folderGraph } from './cycles.ts';
import { importsOf, impurities, layeringViolations, readImports, sourceFiles } from './imports.ts';

const root = join(import.meta.dirname, '../../..');
const files = sourceFiles(root, ['src', 'resource-agents']);
const imports = readImports(root, files);

describe('layering', () => {
  it('finds the files of every layer', () => {
    for (const layer of [
      'src/core',
      'src/ports',
      'src/protocol',
      'src/io',
      'src/daemon',
      'src/simulator',
      'src/client',
      'src/messages',
      'src/admin',
      'src/cli',
      'src/demo',
      'src/bin',
      'resource-agents',
    ]) {
      expect(files.filter((file) => file.startsWith(`${layer}/`)).length, layer).toBeGreaterThan(0);
    }
    expect(imports.length).toBeGreaterThan(files.length);
  });

  it('has only imports that point downward', () => {
    expect(layeringViolations(imports).map((found) => `${found.file}:${found.line} ${found.rule}`)).toEqual([]);
  });

  it.each([
    ['src/core/planted.ts', "import type { Log } from '../ports/log.ts';"],
    ['src/core/planted.ts', "import { readFileSync } from 'node:fs';"],
    ['src/core/transport/planted.ts', "export { x } from '../../io/clock.ts';"],
    ['src/cli/planted.ts', "import { createClock } from '../io/clock.ts';"],
    ['src/client/planted.ts', "const later = import('../daemon/driver.ts');"],
    ['src/daemon/planted.ts', "import { World } from '../simulator/world/world.ts';"],
    ['src/cli/planted.ts', "import { runDemo } from '../demo/demo.ts';"],
    ['src/io/planted.ts', "import { describe } from '../messages/catalogue.ts';"],
  ])('detects a planted import in %s: %s', (file, text) => {
    expect(layeringViolations(importsOf(file, text))).toHaveLength(1);
  });
});

describe('import cycles', () => {
  const all = fileGraph(imports);
  const atRunTime = fileGraph(imports.filter(({ isType }) => !isType));

  it('do not exist at run time', () => {
    expect(atRunTime.size).toBeGreaterThan(300);
    expect(cyclesIn(atRunTime)).toEqual([]);
  });

  it('do not exist between folders', () => {
    // The simulated world and its checkers import each other.
    const folders = new Map([...folderGraph(all)].filter(([name]) => !name.startsWith('src/simulator/')));
    expect(folders.size).toBeGreaterThan(20);
    expect(cyclesIn(folders)).toEqual([]);
  });

  it('do not exist in the node machine, even between types', () => {
    const node = new Map([...all].filter(([name]) => /^src\/core\/(node|journal|transport)\//.test(name)));
    expect(cyclesIn(node)).toEqual([]);
  });

  it('are detected when they are planted', () => {
    const planted = fileGraph([
      ...importsOf('src/a/one.ts', "import { b } from '../b/two.ts';"),
      ...importsOf('src/b/two.ts', "export { c } from './three.ts';"),
      ...importsOf('src/b/three.ts', "import type { A } from '../a/other.ts';"),
      ...importsOf('src/a/one.ts', "import { d } from './one.ts';"),
    ]);
    expect(cyclesIn(planted)).toEqual(['src/a/one.ts > src/a/one.ts']);
    expect(cyclesIn(folderGraph(planted))).toEqual(['src/a > src/b > src/a']);
  });

  it('are not hidden by many files directly in src/core', () => {
    expect(files.filter((file) => /^src\/core\/[^/]+$/.test(file)).length).toBeLessThanOrEqual(6);
  });
});

describe('purity of the core', () => {
  const core = files.filter((file) => file.startsWith('src/core/'));

  it('reads no clock, no randomness, no environment, and waits for nothing', () => {
    const found = core.flatMap((file) => impurities(file, readFileSync(join(root, file), 'utf8')));
    expect(found.map((violation) => `${violation.file}:${violation.line} ${violation.target}`)).toEqual([]);
  });

  it.each([
    'const now = Date.now();',
    'const x = Math.random();',
    'setTimeout(f, 1);',
    'async function f() {}',
    'left.localeCompare(right)',
    'process.exit(1)',
  ])('detects a planted %s', (text) => {
    expect(impurities('src/core/planted.ts', text).length).toBeGreaterThan(0);
  });

  it('ignores the same names in comments and strings', () => {
    expect(impurities('src/core/fine.ts', "// Date.now() is not read here\nconst text = 'Math.random()';")).toEqual([]);
  });
});

describe('invariants', () => {
  const text = readFileSync(join(root, 'docs/internals/invariants.md'), 'utf8');
  const numbers = [...text.matchAll(/^\| ([SL]\d+) \|([^|]*)\|([^|]*)\|([^|]*)\|$/gm)];

  it('are all listed', () => {
    const expected = [
      ...Array.from({ length: 23 }, (_, index) => `S${index + 1}`),
      ...Array.from({ length: 10 }, (_, index) => `L${index + 1}`),
    ];
    expect(numbers.map((match) => match[1])).toEqual(expected);
  });

  it('name an existing enforcer and an existing checker', () => {
    const missing = numbers.flatMap(([, number, , enforcer = '', checker = '']) =>
      [enforcer, checker]
        .flatMap((cell) => [...cell.matchAll(/`([^`]+\.ts)`/g)].map((match) => match[1]!))
        .filter((file) => !exists(file))
        .map((file) => `${number}: ${file}`),
    );
    const empty = numbers
      .filter(([, , , enforcer = '', checker = '']) => enforcer.trim() === '' || checker.trim() === '')
      .map((match) => match[1]);
    expect({ missing, empty }).toEqual({ missing: [], empty: [] });
  });
});

function exists(file: string): boolean {
  try {
    readFileSync(join(root, file));
    return true;
  } catch {
    return false;
  }
}
