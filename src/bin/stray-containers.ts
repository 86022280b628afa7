/** Ends the containers of stopped units after a stop by the cluster, or with an engine's name, before that engine starts any. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { engineStarters } from '../io/agents/unit-drop-in.ts';
import { engineHost, holdDockerStrays, stopStrays } from '../readiness/containers/strays.ts';
import { runProgram } from '../readiness/program.ts';

const retrySeconds = 30;
const attemptsAfterStart = 60;

const [runDir = '', engine, haDir = '', phase] = process.argv.slice(2);
if (!runDir.startsWith('/')) {
  process.stderr.write('stray-containers: Invalid request. This program is started by heartbeat and systemd.\n');
  process.exit(2);
}
const host = engineHost(runDir);
const report = ({ message }: Error): void => void process.stderr.write(`${message}\n`);
const stopAll = (engines?: string[]): Promise<unknown> => stopStrays(host, engines && { engines });
const isPaired = existsSync(join(haDir, 'ha.cf'));
// The timeout of the cluster's stop ends the attempts.
if (engine === undefined) while (!(await stopAll().catch(report))) await delay(1000);
else if (isPaired && phase === 'started')
  for (let left = attemptsAfterStart; left > 0 && !(await stopAll([engine]).catch(report)); left--) await delay(1000);
else if (isPaired)
  await (engine === 'docker' ? holdDockerStrays(host) : stopAll([engine])).catch((error) => postpone(engine, error));

/** The drop-in ignores this program's exit code, so that the engine still starts after Pairbeat was deleted. */
async function postpone(program: string, { message }: Error): Promise<void> {
  // The fixed name permits only one waiting attempt.
  const [unit, retry] = [engineStarters.get(program)!, `pairbeat-start-${program}`];
  await runProgram('systemd-run', [
    ...[`--unit=${retry}`, '--collect', `--on-active=${retrySeconds}`, '--timer-property=AccuracySec=1'],
    // Clients of the engine's socket may have used up the unit's start limit.
    `--property=ExecStartPre=-/bin/systemctl reset-failed ${unit}`,
    ...['systemctl', 'start', '--no-block', unit],
  ]);
  const timer = await runProgram('systemctl', ['is-active', `${retry}.timer`]);
  const next =
    timer.kind === 'exited' && timer.exitCode === 0
      ? `The start is tried again every ${retrySeconds} s, until you run "systemctl stop ${retry}.timer".`
      : `Then run: systemctl start ${unit}`;
  process.stderr.write(
    `${unit} is not started, because Pairbeat could not keep it from starting containers that may run on the peer: ${message}. Fix that. ${next}\n`,
  );
  // The unit waits for this process, which systemd ends when the stop begins. An exit would let the start go on.
  for (;;) await Promise.all([runProgram('systemctl', ['stop', unit]), delay(1000)]);
}
