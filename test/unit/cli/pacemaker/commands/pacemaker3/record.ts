/**
 * Records answers.txt from Pacemaker 3's commands, which need no running cluster. If the file has new command lines
 * without an answer, it records only those, and otherwise all.
 *
 * Run `node test/unit/cli/pacemaker/commands/pacemaker3/record.ts [PREFIX...]`. A prefix such as
 * `chroot ROOT` reaches another system, which must share the temporary directory.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { answersFile, recordedAnswers, resultOf } from './answers.ts';

const scratch = mkdtempSync(join(tmpdir(), 'pairbeat-record-'));
const file = join(scratch, 'cib.xml');

async function run(words: readonly string[]) {
  const [program, ...argv] = [...process.argv.slice(2), 'env', `CIB_file=${file}`, 'TZ=UTC', ...words];
  const { status, stdout } = spawnSync(program!, argv, { encoding: 'utf8', timeout: 30_000 });
  return { code: status, out: stdout };
}

try {
  const { out: version } = await run(['crm_resource', '--version']);
  if (!/^Pacemaker 3\./.test(version)) throw new Error(`Pacemaker 3 is needed, but crm_resource says: ${version}`);
  const lines: string[] = [];
  const answers = recordedAnswers();
  const hasNew = answers.some(({ result }) => result.length === 0);
  for (const { line, result } of answers)
    lines.push(line, ...(hasNew && result.length > 0 ? result : await resultOf(line, file, run)));
  writeFileSync(answersFile, `${lines.join('\n')}\n`);
} finally {
  rmSync(scratch, { recursive: true });
}
