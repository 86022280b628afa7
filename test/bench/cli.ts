/**
 * `npm run bench -- cli` measures the most common `crm` commands against an empty Node.js program and, with `--crmsh
 * PROGRAM`, against crmsh on the same file. The programs alternate, so that other load slows them equally.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command } from 'commander';
import { formatTable } from '../../src/demo/lab/table.ts';
import { summarize } from './statistics.ts';

const crm = fileURLToPath(new URL('../../bin/crm.js', import.meta.url));
const { runs, crmsh } = new Command('bench:cli')
  .option('--runs <number>', 'of each command', '15')
  .option('--crmsh <program>', 'the other shell, such as /usr/sbin/crm')
  .parse()
  .opts<{ runs: string; crmsh?: string }>();

const folder = mkdtempSync(join(tmpdir(), 'pairbeat-cli-'));
const file = join(folder, 'cib.xml');
const resources = Array.from(
  { length: 20 },
  (_, index) => `<primitive id="r${index}" class="ocf" provider="heartbeat" type="Dummy">
  <operations><op id="r${index}-monitor-10s" name="monitor" interval="10s"/></operations></primitive>`,
);
writeFileSync(
  file,
  `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9" crm_feature_set="3.16.1"><configuration><crm_config/>
<nodes><node id="1" uname="alpha"/><node id="2" uname="beta"/></nodes>
<resources>${resources.join('\n')}</resources><constraints/></configuration><status/></cib>`,
);
const commands = [['configure', 'show'], ['status'], ['resource', 'locate', 'r1']];
const tried = [
  { name: 'Node.js alone', program: process.execPath, argv: ['-e', '0'] },
  ...commands.map((argv) => ({ name: `crm ${argv.join(' ')}`, program: process.execPath, argv: [crm, ...argv] })),
  ...(crmsh === undefined ? [] : commands).map((argv) => ({ name: `crmsh ${argv.join(' ')}`, program: crmsh!, argv })),
].map((one) => ({ ...one, tookMs: [] as number[] }));

const env = { ...process.env, CIB_file: file, HOME: folder };
for (let run = 0; run < Number(runs); run += 1)
  for (const { program, argv, tookMs } of tried) {
    const began = performance.now();
    spawnSync(program, argv, { stdio: 'ignore', env });
    tookMs.push(performance.now() - began);
  }
rmSync(folder, { recursive: true });

const alone = summarize(tried[0]!.tookMs).medianMs;
const rows = tried.map(({ name, tookMs }) => {
  const { medianMs, minMs, maxMs } = summarize(tookMs);
  return [name, `${medianMs}`, `${minMs}`, `${maxMs}`, (medianMs / alone).toFixed(2)];
});
console.log(formatTable(['command', 'median ms', 'min', 'max', 'of Node.js'], rows));
