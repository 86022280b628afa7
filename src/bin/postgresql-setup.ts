/** Performs one step of `pairbeat add postgresql` on this node, writes its result to a file, and exits. */
import { performStep } from '../admin/procedures/postgresql/node/perform.ts';
import { replacePlainFile } from '../io/files/plain-file.ts';
import { setupSteps } from '../protocol/postgresql-setup.ts';

const [name, node = '', runDir = '', stateDir = '', resultFile] = process.argv.slice(2);
const step = setupSteps.find((known) => known === name);
const input = process.env['PAIRBEAT_SETUP_INPUT'];
if (step === undefined || input === undefined || resultFile === undefined) {
  process.stderr.write('postgresql-setup: Invalid request. This program is started by heartbeat.\n');
  process.exit(2);
}
// The input may hold a password, which no child must inherit.
delete process.env['PAIRBEAT_SETUP_INPUT'];
process.chdir('/');
process.umask(0o022);
const hasAgent = process.env['PAIRBEAT_HAS_POSTGRESQL_AGENT'] === '1';
replacePlainFile(resultFile, await performStep({ node, runDir, stateDir, hasAgent }, step, input), 0o600);
process.exit(0);
