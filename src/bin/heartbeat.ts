#!/usr/bin/env node
/**
 * The entry point of `heartbeat`: the daemon itself (`-f`), and the commands with which init scripts start, stop and
 * query it. A daemon first re-executes Node.js with real-time settings, so everything large is imported only after
 * that.
 */
import { readHeartbeatOptions } from '../cli/heartbeat/daemon/heartbeat-options.ts';
import { descriptorLimit } from '../io/system/descriptor-limit.ts';
import { replaceProcess } from '../io/system/replace-process.ts';
import { raiseStartPriority, resetPriorityOfChildren } from '../io/system/start-priority.ts';
import { handleOutputErrors } from './output-errors.ts';

/** With fewer, the daemon could join the pair and then fail to store its records. */
const descriptorsMin = 100;

const argv = process.argv.slice(2);
const script = process.argv[1] ?? '';
const options = readHeartbeatOptions(argv, process.env);
const isDaemon = options.ok && options.value.action === 'start' && options.value.foreground;
if (isDaemon && descriptorLimit() < descriptorsMin) {
  console.error(`heartbeat may open only ${descriptorLimit()} files, and needs at least ${descriptorsMin}.`);
  console.error('Nothing was started. Raise "ulimit -n" or LimitNOFILE=.');
  process.exit(1);
}
if (isDaemon) {
  raiseStartPriority();
  replaceProcess(script, argv);
}
// The daemon must keep running if its output is no longer read.
handleOutputErrors('go on');

const [{ runHeartbeatCommand }, { heartbeatServices }, { ask }] = await Promise.all([
  import('../cli/heartbeat/daemon/heartbeat-command.ts'),
  import('../cli/heartbeat/daemon/heartbeat-services.ts'),
  import('../client/connection.ts'),
  isDaemon ? import('../cli/heartbeat/daemon/heartbeat-services.ts').then(({ loadDaemon }) => loadDaemon()) : undefined,
]).catch(exitUnreadable);
if (isDaemon) resetPriorityOfChildren();
const services = heartbeatServices(script, {
  status: (runDir) => ask(runDir, 'status', {}),
  reload: (runDir) => ask(runDir, 'reload', {}, { timeoutMs: 30_000 }),
  // A restart waits for running operations, and for the peer's agreement.
  restart: (runDir) => ask(runDir, 'restart', {}, { timeoutMs: 60_000 }),
});
const code = await runHeartbeatCommand(argv, services);
// A failed start may have left sockets open, which would keep the process alive.
if (isDaemon && code !== 0) process.exit(code);
process.exitCode = code;

/**
 * Reports a failed import. The text is written here because the message catalogue may be among the files that cannot be
 * read.
 */
function exitUnreadable(error: unknown): never {
  const reason = error instanceof Error ? error.message : String(error);
  console.error(`heartbeat cannot read its own program files: ${reason}.`);
  console.error('Nothing was started. Check the permissions of these files, or install Pairbeat again.');
  process.exit(1);
}
