/**
 * Runs an alert agent of the CIB as an unprivileged user: `alert-agent USER FILE`. It is started as root by the agent
 * host, the process that runs programs for the daemon. The host does not change the user itself, because it may be of an
 * earlier release, which would ignore that request and run the agent as root. The agent stays in this process group, so
 * a timeout ends both.
 */
import { spawnSync } from 'node:child_process';
import { findUser } from '../io/system/users.ts';
import { restoreVariables } from '../protocol/alert-variables.ts';

/** The agent host logs the last line of a program that fails. */
function fail(reason: string): never {
  console.error(reason);
  process.exit(1);
}

const [name = '', file = ''] = process.argv.slice(2);
const user = await findUser(name);
if (user === undefined)
  fail(`the agent was not run, because the user ${name} does not exist; see docs/configure/alerts.md`);
try {
  // The user ID changes last, because setting the groups needs root.
  process.setgroups!([...user.groups]);
  process.setgid!(user.gid);
  process.setuid!(user.uid);
} catch (error) {
  fail(`the agent was not run, because this process cannot become ${name}: ${(error as Error).message}`);
}
const env = restoreVariables({ ...process.env, HOME: user.home ?? '/', USER: name, LOGNAME: name });
const { status, signal, error } = spawnSync(file, { env, stdio: 'inherit' });
if (error !== undefined) fail(`${name} cannot run the agent: ${error.message}`);
if (status === null) fail(`the agent was ended by ${signal}`);
process.exitCode = status;
