/**
 * Compares the commands for CIB files with those of Pacemaker 3, which must be in the folder that the argument names:
 * `node test/compatibility/pacemaker/record-effects.ts /usr/sbin`. No cluster is needed or touched.
 *
 * It records the effect of each command line in answers/effects.txt anew, for effects.test.ts. It also lets each side
 * apply the other's patches of random documents, and exits with 1 if a result differs.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { toMutableTree } from '../../../src/core/cib/mutable-tree.ts';
import { applyPatch } from '../../../src/core/cib/patch/apply-patch.ts';
import { createPatch } from '../../../src/core/cib/patch/create-patch.ts';
import { writeXml } from '../../../src/core/cib/xml/write.ts';
import { effectOf, effectsFile, recordedEffects, treeOf } from '../../unit/cli/pacemaker/commands/effects.ts';
import { randomDocuments } from '../../unit/core/cib/patch/random-documents.ts';

const [folder = '/usr/sbin', seeds = '200'] = process.argv.slice(2);
const scratch = mkdtempSync(join(tmpdir(), 'pairbeat-record-'));
const file = join(scratch, 'cib.xml');

function pacemaker(name: string, argv: string[], input = '') {
  const env = { PATH: process.env['PATH'], CIB_file: file };
  const { status, stdout, error } = spawnSync(join(folder, name), argv, {
    env,
    input,
    encoding: 'utf8',
    timeout: 60_000,
  });
  if (error !== undefined) throw error;
  return { code: status ?? 255, out: stdout };
}

const version = pacemaker('cibadmin', ['--version']).out;
if (!version.startsWith('Pacemaker 3.')) throw new Error(`${folder} does not have the commands of Pacemaker 3`);
let text = `Recorded from ${version.split('\n')[0]} by test/compatibility/pacemaker/record-effects.ts.\n`;
for (const [line] of recordedEffects())
  text += `$ ${line}\n${await effectOf(line, file, async (name, argv) => pacemaker(name, argv))}`;
writeFileSync(effectsFile, text);

const [oldFile, newFile] = [join(scratch, 'old.xml'), join(scratch, 'new.xml')];
const failures: string[] = [];
for (let seed = 0; seed < Number(seeds); seed++) {
  const [before, after] = randomDocuments(seed, seed % 2 === 1);
  const [original, ours, wanted] = [writeXml(before), createPatch(before, after), writeXml(after)];
  if (ours === undefined) continue;
  writeFileSync(oldFile, original);
  writeFileSync(newFile, wanted);
  writeFileSync(file, writeXml(ours));
  const patched = pacemaker('crm_diff', ['-o', oldFile, '-p', file]);
  if (patched.code !== 0 || writeXml(treeOf(patched.out)) !== wanted)
    failures.push(`seed ${seed}: Pacemaker with our patch`);
  const theirs = pacemaker('crm_diff', ['-o', oldFile, '-n', newFile]).out;
  writeFileSync(file, theirs);
  const own = pacemaker('crm_diff', ['-o', oldFile, '-p', file]);
  // Pacemaker's own patch does not always lead to the new document. Such a patch proves nothing.
  if (own.code !== 0 || writeXml(treeOf(own.out)) !== wanted) continue;
  const root = toMutableTree(before);
  const result = applyPatch(root, treeOf(theirs)) ?? writeXml(root);
  if (result !== wanted) failures.push(`seed ${seed}: we with Pacemaker's patch`);
}
rmSync(scratch, { recursive: true });
process.stdout.write([...failures, `${failures.length} differences in ${seeds} pairs of documents\n`].join('\n'));
process.exitCode = failures.length === 0 ? 0 : 1;
