/** `npm test -- packages arm64`: builds the tarball with a Node.js for arm64, and runs a pair under QEMU (arm64.sh). */
import { join } from 'node:path';
import { exitCode, reportCheck } from '../../support/results.ts';
import { arm64Files } from './arm64-files.ts';
import { must, run, script } from './commands.ts';
import { baseImage, ensureImage } from './image.ts';
import { releaseIn } from './release.ts';

ensureImage([], 'debian12');
const emulation: string = arm64Files();
const { deb, tar } = releaseIn('PAIRBEAT_TEST_ARM64_RELEASE', () => [
  '--format',
  'deb,tar',
  '--node',
  join(emulation, 'root'),
]);

const fields: string = await must(['dpkg-deb', '--field', deb, 'Architecture', 'Pre-Depends']);
reportCheck(
  'the Debian package is for arm64, and names the libraries of that Node.js',
  /: arm64\n.*libc6 \(>= 2\.\d+\), .*libstdc\+\+6\n$/.test(fields),
  fields,
);

const argv: string[] = ['setpriv', '--pdeathsig', 'KILL', script('arm64.sh'), baseImage('debian12'), emulation, tar];
const { stdout, stderr } = await run(argv, { timeoutMs: 1_800_000 });
for (const [name, line] of [
  ['the tarball installs, and its Node.js is for arm64', 'architecture arm64'],
  ['node1 answers for the address', 'before 02:00:00:00:00:01'],
  ['after hb_standby, node2 answers', 'after 02:00:00:00:00:02'],
  ['node1 has released the address', 'released yes'],
] as const)
  reportCheck(name, stdout.split('\n').includes(line), `${stdout}${stderr}`);
process.exitCode = exitCode();
