/** The first process of the container image: checks the settings, and supervises the daemon until the container stops. */
import { readFileSync } from 'node:fs';
import { ask } from '../client/connection.ts';
import { type Problem, type Result, success } from '../core/base/result.ts';
import { emptyView } from '../core/network/view.ts';
import { hostFiles, lockWithin } from '../io/agent-host/host-files.ts';
import { machineNetwork } from '../io/netlink/machine-addresses.ts';
import { productFile } from '../io/system/product-files.ts';
import { describeWithAdvice } from '../messages/catalogue.ts';
import { directoriesFrom } from '../protocol/directories.ts';
import { lsb } from '../protocol/exit-codes.ts';
import { parseListenAddress } from '../protocol/serve-options.ts';
import { prepare } from './prepare.ts';
import { checkPrivileges } from './privileges.ts';
import { type Program, Supervisor } from './supervisor.ts';
import { type Environment, invalid, settingOf } from './variables.ts';

const nobody = 65_534;
const agentHostExitMs = 12_000;

const warn = (problem: Problem): void => console.error(`pairbeat: warning: ${describeWithAdvice(problem)}`);

function refuse(problem: Problem, exitCode: number): number {
  console.error(`pairbeat: not started: ${describeWithAdvice(problem)}`);
  return exitCode;
}

export async function runContainer(environment: Environment, stopped: AbortSignal): Promise<number> {
  const { runDir } = directoriesFrom({}, environment);
  const daemonAnswers = async (): Promise<boolean> => (await ask(runDir, 'status', {})).ok;
  if (await daemonAnswers())
    return refuse({ code: 'container-already-running', fields: { directory: runDir } }, lsb.error);
  const privileges = checkPrivileges();
  if (!privileges.ok) return refuse(privileges.problem, lsb.insufficientPrivilege);
  const web = webServer(environment);
  if (!web.ok) return refuse(web.problem, lsb.notConfigured);
  const prepared = await prepare(environment, machineNetwork() ?? emptyView, warn);
  if (!prepared.ok) return refuse(prepared.problem, lsb.notConfigured);
  const daemon: Program = { args: [productFile('dist/bin/heartbeat.js'), '-f'] };
  const supervisor = new Supervisor({ daemon, web: web.value, stopped, daemonAnswers, warn });
  process.on('SIGCHLD', () => supervisor.reapOrphans());
  for (const signal of ['SIGHUP', 'SIGUSR1', 'SIGUSR2'] as const)
    process.on(signal, () => supervisor.signalDaemon(signal));
  const exitCode = await supervisor.run();
  // Our exit kills the agent host, which may still be running the last notify scripts.
  await lockWithin(hostFiles(runDir).lock, agentHostExitMs);
  return exitCode;
}

/** The server has the rights of the unit pairbeat-web: no capability, and the operators' group. */
function webServer(environment: Environment): Result<Program | undefined> {
  const listen = settingOf(environment, 'PAIRBEAT_WEB');
  if (listen === undefined) return success(undefined);
  if (parseListenAddress(listen) === undefined) return invalid('PAIRBEAT_WEB', 'it must be an IP address with a port');
  const gid = Number(/^haclient:[^:]*:(\d+)/m.exec(readFileSync('/etc/group', 'utf8'))?.[1] ?? nobody);
  return success({ args: [productFile('dist/bin/pairbeat.js'), 'serve', '--listen', listen], uid: nobody, gid });
}
