/** Runs the built commands on input that is too large: a sparse file, and a device that never ends. */
import { closeSync, openSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, describe, expect, it } from 'vitest';
import { exceededLimit, statementLimits } from '../../../src/cli/crm/configure/text-limits.ts';
import { InputTooLarge, inputBytesMax, readBounded } from '../../../src/client/bounded-input.ts';
import { emptyPair } from '../../bench/size-shapes.ts';
import { cibWith, doublingRules, primitives } from '../../support/limits/documents.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

const folder = temporaryDirectory();
const cib = join(folder, 'cib.xml');
const large = join(folder, 'large');
writeFileSync(cib, emptyPair);
writeFileSync(large, '');
truncateSync(large, inputBytesMax.configuration + 1);
const zeros = openSync('/dev/zero', 'r');
afterAll(() => {
  closeSync(zeros);
});

async function refusalOf(command: string, file = cib): Promise<string> {
  const [name, ...words] = command.split(' ');
  const program = join(import.meta.dirname, `../../../dist/bin/${name}.js`);
  const { exitCode, all } = await execa(process.execPath, [program, ...words], {
    cwd: folder,
    env: { CIB_file: file, HOME: folder, PAIRBEAT_RUN_DIR: folder, PAIRBEAT_STATE_DIR: folder },
    // execa's type allows only the standard descriptors, but it passes any other on.
    stdin: zeros as 0,
    all: true,
    reject: false,
  });
  expect(exitCode).toBeGreaterThan(0);
  expect(readFileSync(cib, 'utf8')).toBe(emptyPair);
  // Some commands wrap their messages.
  return String(all).replace(/\s+/g, ' ');
}

describe('a command names the limit and changes nothing', () => {
  it.each([
    'crm',
    'crm -f large',
    'crm configure load update /dev/zero',
    'crm configure load replace -',
    'cibadmin --replace -p',
    'crm_verify -p',
    'crm_simulate -x large',
    'crm_diff -o cib.xml -n /dev/zero',
    'crm_rule -c -r rule -X -',
  ])('%s', async (command) => {
    expect(await refusalOf(command)).toContain('the limit of 64 MiB');
  });

  it('CIB_file', async () => {
    expect(await refusalOf('crm configure show', large)).toContain('the limit of 64 MiB');
  });

  it.each(['crm_verify -x rules', 'crm_simulate -x rules', 'crm_mon -1', 'crm verify'])(
    '%s with references that multiply',
    async (command) => {
      writeFileSync(join(folder, 'rules'), cibWith(primitives(1), doublingRules(30)));
      expect(await refusalOf(command, 'rules')).toContain('the limit of 2000000 elements');
    },
  );

  it('a text with too many lines', async () => {
    writeFileSync(join(folder, 'lines'), `primitive a Dummy${'\n'.repeat(statementLimits.lines + 1)}`);
    expect(await refusalOf('crm configure load update lines')).toContain('more lines than the limit of 500000');
  });
});

it('accepts input of exactly the limit', () => {
  const bytes = Buffer.byteLength(emptyPair);
  expect(readBounded(cib, bytes).toString()).toBe(emptyPair);
  expect(() => readBounded(cib, bytes - 1)).toThrow(InputTooLarge);
});

it('counts quoted text as one word', () => {
  const words = 'a '.repeat(statementLimits.words);
  expect(exceededLimit(words)).toBeUndefined();
  expect(exceededLimit(`${words}a`)).toContain('more words');
  expect(exceededLimit(`a "\\" ${words}" b`)).toBeUndefined();
});
