/**
 * `npm test -- move-in [--package FILE] [CASE...]`: moves a pair that another cluster manager runs to Pairbeat, on
 * whole hosts (test/system/hosts). A case is a program in this folder that calls `enterHosts` with the packages that it needs.
 * It gets the Pairbeat package, if one is named, as its only argument.
 */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { parseArguments } from '../../support/arguments.ts';

const cases = ['pacemaker', 'pacemaker-stay', 'pacemaker-qdevice', 'keepalived'];

const { values, positionals } = parseArguments({ options: { package: { type: 'string' } }, allowPositionals: true });
const unknown = positionals.find((name) => !cases.includes(name));
if (unknown !== undefined) {
  process.stderr.write(`There is no case ${unknown}. The cases are: ${cases.join(', ')}.\n`);
  process.exit(2);
}
for (const name of positionals.length > 0 ? positionals : cases) {
  console.log(`Moving in from ${name}`);
  const program = fileURLToPath(new URL(`./${name}.js`, import.meta.url));
  const argv = values.package === undefined ? [program] : [program, values.package];
  if (spawnSync(process.execPath, argv, { stdio: 'inherit' }).status !== 0) process.exitCode = 1;
}
