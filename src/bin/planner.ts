/** The planner of crm mode. Started by the daemon, and by tools where no daemon runs; not a command for people. */
import { hostname } from 'node:os';
import { answerFromDisk } from '../planner/offline-request.ts';
import { runPlanner } from '../planner/planner-process.ts';

const [directory, node, peer] = process.argv.slice(2);
if (directory === '--stored' && node !== undefined) {
  await answerFromDisk(node, hostname());
  process.exit(0);
}
if (directory === undefined || node === undefined) {
  process.stderr.write(
    'planner: started by heartbeat, with the directory of the configuration and the names of the two nodes\n',
  );
  process.exit(2);
}
const names = { node, ...(peer === undefined ? {} : { peer }) };
// Loaded with the first question: most clusters have no agent that asks.
await runPlanner(directory, names, async (words, read, file) =>
  (await import('../cli/pacemaker/run-in-process.ts')).runInProcess(words, read, file),
);
