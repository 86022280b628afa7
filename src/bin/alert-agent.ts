/**
 * Runs an alert agent of the CIB as an unprivileged user: `alert-agent USER FILE`. It is started as root by the agent
 * host, the process that runs programs for the daemon. The host does not change the user itself, because it may be of an
 * earlier release, which would ignore that request and run the agent as root. The agent stays in this process group, so
 * a timeout ends both.
 */
import { judgeProgram } from '../io/process/program-trust.ts';
import { launchOptions } from '../io/process/script-launch.ts';
import { spawnAs } from '../io/process/spawn-as-user.ts';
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
  fail(`the agent was not run, because the user ${name} does not exist; see docs/reference/alerts.md`);
const env = restoreVariables({ ...process.env, HOME: user.home ?? '/', USER: name, LOGNAME: name });
const cannotRun = (reason: string): never => fail(`the agent cannot be run as ${name}: ${reason}`);
try {
  const verdict = judgeProgram({ file, args: [] }, { uid: user.uid, searchPath: env['PATH'] }, (launch) => {
    // `process.setuid` is not used, because some releases of Node.js have disabled it.
    const { child } = spawnAs(user, launch.file, launch.args, launchOptions(launch, env, [0, 1, 2]));
    child.on('error', ({ message }) => cannotRun(message));
    child.on('exit', (exitCode, signal) => {
      process.exitCode = exitCode ?? fail(`the agent was ended by ${signal}`);
    });
  });
  if (verdict.kind !== 'approved') cannotRun(verdict.reason);
} catch (error) {
  cannotRun((error as Error).message);
}
