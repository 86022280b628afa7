/**
 * The entry point of the planner, the process that stores the CIB and runs the scheduler in crm mode. The daemon starts
 * it with the store's directory and the node names. If no daemon runs, commands start it with `--stored DIRECTORY` to
 * reach the CIB on disk. It is not a command for users.
 */
import { hostname } from 'node:os';
import { answerFromDisk } from '../planner/offline-request.ts';
import { runPlanner } from '../planner/planner-process.ts';
import { handleOutputErrors } from './output-errors.ts';

// After a crash of the daemon, a write can fail before the planner has read the end of its input.
handleOutputErrors('end');
const [directory, node, peer] = process.argv.slice(2);
// In this form the second argument is the directory.
if (directory === '--stored' && node !== undefined) {
  await answerFromDisk(node, hostname());
  process.exit(0);
}
if (directory === undefined || node === undefined) {
  process.stderr.write(
    'planner: This program is started by heartbeat, with the configuration directory and the two node names.\n',
  );
  process.exit(2);
}
const names = { node, ...(peer === undefined ? {} : { peer }) };
// The code of the commands is loaded on first use, because many clusters never call them.
await runPlanner(directory, names, async (query, context) =>
  (await import('../cli/pacemaker/run-in-process.ts')).runInProcess(query, context),
);
