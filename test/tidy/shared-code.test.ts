/**
 * Rules that keep two concerns out of the shared code of the node machine: which mode the node is in, and the former names of renamed
 * resources. Each rule also has to detect a planted violation.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { sourceFiles } from './imports.ts';

const root = join(import.meta.dirname, '../..');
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

  it.each(['const order = state.options.crm?.lettingGo;', 'if (report.crm !== undefined) encode(report.crm);'])(
    'permits reading the configuration or a report: %s',
    (code) => {
      expect(testsTheMode(code)).toBe(false);
    },
  );
});
