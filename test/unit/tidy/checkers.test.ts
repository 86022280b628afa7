/** A checker of the simulator must not ask the product whether the product was right. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from '@babel/parser';
import { describe, expect, it } from 'vitest';
import { importsOf, sourceFiles } from './imports.ts';

const root = join(import.meta.dirname, '../../..');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');

/** What a checker may import from the product, apart from types. None of it decides anything for the checker. */
const permitted: ReadonlySet<string> = new Set([
  // Units and names.
  ...['usPerMs', 'usPerSecond', 'peersFile', 'promotedSuffix', 'instanceOf', 'partType', 'guardianReportType'],
  // The decoders of the wire format.
  ...[
    'openPacket',
    'readHeader',
    'textOf',
    'bytesOf',
    'ByteBuilder',
    'decodeNetstring',
    'decodeReport',
    'decodeOwnership',
  ],
  // Seeded random numbers.
  ...['createRandom', 'nextUint32'],
  // A lookup in the configuration that the simulator has given to the daemon.
  'crmResource',
  // What the daemon reports about itself, which the checkers compare with the world.
  ...['stageOf', 'protectionOf'],
]);

/** This file only counts events. */
const observer = 'src/simulator/checkers/coverage-observer.ts';
/** This file loads the cores of the releases, and gives the checkers two accessors for their state. */
const cores = 'src/simulator/world/versions.ts';

/** Returns the checkers, and every file of the simulator whose code they import. */
function judgingFiles(): string[] {
  const files = new Set([...sourceFiles(root, ['src/simulator/checkers']), 'src/simulator/world/history.ts']);
  for (const file of files) {
    for (const { target, isType } of importsOf(file, read(file))) {
      const path = join(dirname(file), target);
      if (!isType && target.startsWith('.') && path.startsWith('src/simulator/') && path !== cores) files.add(path);
    }
  }
  return [...files].filter((file) => file !== observer);
}

/** Returns the names that a file imports from the product. Any other form than a named import counts as `*`. */
function productImports(file: string, text: string): string[] {
  const { body } = parse(text, { sourceType: 'module', plugins: ['typescript'] }).program;
  return importsOf(file, text).flatMap(({ target, isType, line }) => {
    if (isType || join(dirname(file), target).startsWith('src/simulator/')) return [];
    const statement = body.find(({ loc }) => loc?.start.line === line);
    if (statement?.type !== 'ImportDeclaration') return ['*'];
    return statement.specifiers.flatMap((each) => {
      if (each.type !== 'ImportSpecifier' || each.imported.type !== 'Identifier') return ['*'];
      return each.importKind === 'type' ? [] : [each.imported.name];
    });
  });
}

describe("the simulator's checkers", () => {
  it('import no decision of the product, directly or through another file', () => {
    const files = judgingFiles();
    expect(files).toContain('src/simulator/world/started-instance.ts');
    const forbidden = files.flatMap((file) =>
      productImports(file, read(file)).flatMap((name) => (permitted.has(name) ? [] : `${file}: ${name}`)),
    );
    expect(forbidden).toEqual([]);
    expect(read(observer)).not.toContain('violate');
  });

  it.each([
    ['import { type PeerFacts, evidenceFor as textOf }', ['evidenceFor']],
    ['import * as gate', ['*']],
    ['export { evidenceFor }', ['*']],
    ['import type { PeerFacts }', []],
  ])('are seen to use the product by "%s" as %j', (clause, names) => {
    const text = `${clause} from '../../core/node/ownership/gate.ts';`;
    expect(productImports('src/simulator/checkers/new.ts', text)).toEqual(names);
  });
});
