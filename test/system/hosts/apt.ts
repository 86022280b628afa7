/**
 * `npm test -- apt [PACKAGE [EARLIER-PACKAGE]]`: installs both Debian packages with apt beside, instead of and back to
 * Pacemaker. The checks are in apt.sh. It needs root and a Debian mirror.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { exitCode, reportCheck } from '../../support/results.ts';
import { script } from './commands.ts';
import { earlierPackage, testedPackage } from './enter.ts';
import { ensureImage } from './image.ts';
import { packageFilesOf } from './packages.ts';

const earlier: string = earlierPackage(process.argv[3]);
const files: string[] = packageFilesOf(testedPackage(process.argv[2]));
if (files.length !== 2) {
  console.error('Name a file pairbeat_*.deb that has its pairbeat-crm beside it.');
  process.exit(2);
}
const layers: string = ensureImage(['pacemaker', 'crmsh']).join(':');
const unshare: string[] = ['unshare', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
const child = spawn('setpriv', ['--pdeathsig', 'KILL', ...unshare, script('apt.sh'), layers, ...files, earlier], {
  stdio: ['ignore', 'pipe', 'inherit'],
});
createInterface(child.stdout).on('line', (line: string) => {
  const [name = '', code, output = ''] = line.split('\t');
  reportCheck(name, code === '0', Buffer.from(output, 'base64').toString());
});
const [code, signal] = await once(child, 'close');
if (code !== 0) throw new Error(`apt.sh ended with ${code ?? signal}.`);
process.exitCode = exitCode();
