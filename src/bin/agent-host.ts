/**
 * The entry point of the agent host, the process that runs resource agents and stops the resources if the daemon dies.
 * The daemon starts it with the run directory as its only argument. It is not a command for users.
 */
import { runAgentHost } from '../agent-host/main.ts';

const [runDir] = process.argv.slice(2);
if (runDir === undefined) {
  process.stderr.write('agent-host: This program is started by heartbeat, with the run directory as its argument.\n');
  process.exit(2);
}
await runAgentHost(runDir);
