/** Performs one step of a task for root on the peer, writes its result to a file, and exits. */
import { packResult } from '../admin/procedures/runner/packing.ts';
import { performRelayedStep } from '../admin/procedures/step-tables.ts';
import { replacePlainFile } from '../io/files/plain-file.ts';

const [step = '', node = '', runDir = '', stateDir = '', resultFile = '', haDir = '', logDir = '', table] =
  process.argv.slice(2);
const input = process.env['PAIRBEAT_SETUP_INPUT'];
if (table === undefined || input === undefined) {
  process.stderr.write('procedure-step: Invalid request. This program is started by heartbeat.\n');
  process.exit(2);
}
// The input may hold a password, which no child must inherit.
delete process.env['PAIRBEAT_SETUP_INPUT'];
process.chdir('/');
process.umask(0o022);
const result = await performRelayedStep({ node, haDir, stateDir, runDir, logDir }, table, step, input);
replacePlainFile(resultFile, packResult(result, 'procedure-too-large'), 0o600);
process.exit(0);
