/**
 * Rules that keep two concerns out of the shared code of the node machine: which mode the node is in, and the former names of renamed
 * resources. Each rule also has to detect a planted violation.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { sourceFiles } from './imports.ts';

const root = join(import.meta.dirname, '../../..');
const files = sourceFiles(root, ['src']);
const codeOf = (file: string): string => readFileSync(join(root, file), 'utf8').replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, '');

describe('code that both modes share', () => {
  /** The two managers, the files that select one, and the file that creates the state. */
  const mayKnowTheMode = /^src\/core\/node\/(crm\/|haresources\/|(managers|traits|state)\.ts$)/;
  const shared = files.filter((file) => file.startsWith('src/core/node/') && !mayKnowTheMode.test(file));
  const modeTests = [
    /\b(state|node)\.crm\b/,
    // `crm` destructured from the state, in a parameter or a declaration.
    /\{[^{}()]*\bcrm\b[^{}()]*\}\s*(: NodeState\b|= state\s*;)/,
    /(?<!report\??\.)\bcrm\s*[!=]==\s*undefined/,
  ];
  const testsTheMode = (code: string): boolean => modeTests.some((pattern) => pattern.test(code));

  it('asks for a trait of the manager instead of testing the mode', () => {
    expect(shared.length).toBeGreaterThan(50);
    expect(shared.filter((file) => testsTheMode(codeOf(file)))).toEqual([]);
  });

  it.each([
    'if (state.crm === undefined) return;',
    'const failures = state.crm?.failures;',
    'function planted({ groups, crm }: NodeState) {}',
    'const { crm, options } = state;',
    'return options.crm !== undefined;',
  ])('detects a planted mode test: %s', (code) => {
    expect(testsTheMode(code)).toBe(true);
  });

  it.each(['const order = state.options.crm?.stopOrder;', 'if (report.crm !== undefined) encode(report.crm);'])(
    'permits reading the configuration or a report: %s',
    (code) => {
      expect(testsTheMode(code)).toBe(false);
    },
  );
});

describe('renaming of resources', () => {
  const folder = 'src/core/node/groups/renaming/';
  const outside = files.filter((file) => !file.startsWith(folder));
  /** The state declares the table, the journal translates its field names, and the planner has an entry point of its own. */
  const exceptions: readonly (readonly [file: RegExp, text: RegExp])[] = [
    [/^src\/core\/node\/state\.ts$/, /formerGroups|former-group\.ts/],
    [/^src\/core\/journal\//, /formerGroups/],
    [/^src\/planner\//, /attribute-names\.ts/],
  ];
  const leaksIn = (file: string, code: string): string[] =>
    (code.match(/\bformerGroups\b|\/renaming\/(?!identity\.ts)[\w-]+\.ts/g) ?? [])
      .filter((leak) => !exceptions.some(([path, text]) => path.test(file) && text.test(leak)))
      .map((leak) => `${file}: ${leak}`);

  it('is used only through identity.ts', () => {
    expect(files).toContain(`${folder}identity.ts`);
    expect(outside.flatMap((file) => leaksIn(file, codeOf(file)))).toEqual([]);
  });

  it.each([
    "import { renamesOf } from './groups/renaming/rename-group.ts';",
    'const former = state.formerGroups?.[0];',
  ])('detects a planted leak: %s', (code) => {
    expect(leaksIn('src/core/node/planted.ts', code)).toHaveLength(1);
  });
});
