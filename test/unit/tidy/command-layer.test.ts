/**
 * Enforces the split between `src/admin`, which implements each operation once, and the front ends in `src/cli`, which parse
 * arguments and print. Each rule must also notice a planted violation.
 */
import { readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { describe, expect, it } from 'vitest';
import { importsOf, sourceFiles } from './imports.ts';

const root = join(import.meta.dirname, '../../..');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const withoutComments = (text: string): string => text.replace(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, '');

const frontEndOf = (file: string): string | undefined =>
  /^src\/cli\/(crm|pacemaker|pairbeat|heartbeat)\//.exec(file)?.[1];

function importsAnotherFrontEnd(file: string, text: string): boolean {
  // Shell completion describes the commands of several front ends.
  if (file.startsWith('src/cli/completion/')) return false;
  const targets = importsOf(file, text).map(({ target }) => frontEndOf(normalize(join(dirname(file), target))));
  return targets.some((frontEnd) => frontEnd !== undefined && frontEnd !== frontEndOf(file));
}

/** The shell's `context.commit` and the `commit` step of a restart both end in `cib-session.ts`. */
const commitsToSource = (file: string, text: string): boolean =>
  file !== 'src/admin/cib-session.ts' && /(?<!\bcontext|\bsteps)\.commit\(/.test(withoutComments(text));

const parsesOrPrints = (_file: string, text: string): boolean =>
  /\bprocess\.(argv|stdout|stderr|exit)\b|\bconsole\.|\bterminal\.(out|error)\(|'commander'/.test(
    withoutComments(text),
  );

describe.each([
  {
    rule: 'front ends share code only through src/admin and src/cli/common',
    folders: ['src/cli'],
    isViolation: importsAnotherFrontEnd,
    planted: [
      ['src/cli/crm/planted.ts', "import { x } from '../pacemaker/commands/crm-resource.ts';"],
      ['src/cli/common/planted.ts', "import type { X } from '../crm/shell.ts';"],
    ],
  },
  {
    rule: 'only src/admin/cib-session.ts commits a CIB',
    folders: ['src/cli', 'src/admin', 'src/client', 'src/serve'],
    isViolation: commitsToSource,
    planted: [
      ['src/cli/pairbeat/planted.ts', "await source.commit(text, base, 'pairbeat');"],
      ['src/cli/crm/planted.ts', 'await source.value.commit(text, base, tool);'],
    ],
  },
  {
    rule: 'src/admin reads no command line and prints nothing',
    folders: ['src/admin'],
    isViolation: parsesOrPrints,
    planted: [
      ['src/admin/planted.ts', 'const [name] = process.argv;'],
      ['src/admin/planted.ts', "terminal.error('done');"],
    ],
  },
])('$rule', ({ folders, isViolation, planted }) => {
  it('holds', () => {
    const files = sourceFiles(root, folders);
    expect(files.length).toBeGreaterThan(10);
    expect(files.filter((file) => isViolation(file, read(file)))).toEqual([]);
  });

  it.each(planted)('notices a violation in %s: %s', (file, text) => {
    expect(isViolation(file, text)).toBe(true);
  });
});
