/**
 * `npm test -- apt PACKAGE [EARLIER-PACKAGE]`: installs both Debian packages with apt beside, instead of and back to
 * Pacemaker. The checks are in apt.sh. It needs root and a Debian mirror.
 */
import { spawnSync } from 'node:child_process';
import { script } from './commands.ts';
import { whyNoHosts } from './enter.ts';
import { ensureImage } from './image.ts';
import { packageFilesOf } from './site.ts';

const [file = '', ...earlier] = process.argv.slice(2);
const files = packageFilesOf(file);
const obstacle = files.length === 2 ? whyNoHosts() : 'name a file pairbeat_*.deb that has its pairbeat-crm beside it';
if (obstacle !== undefined) {
  console.error(`The test cannot run: ${obstacle}.`);
  process.exit(2);
}
const layers = ensureImage(['pacemaker', 'crmsh']).join(':');
const namespaces = ['--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
const { status } = spawnSync('unshare', [...namespaces, script('apt.sh'), layers, ...files, ...earlier], {
  stdio: 'inherit',
});
process.exitCode = status ?? 1;
