/** Ends the containers of stopped units after a stop by the cluster, or with an engine's name, before that engine starts any. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { engineStarters } from '../io/agents/unit-drop-in.ts';
import { engineHost, holdDockerStrays, stopStrays } from '../readiness/containers/strays.ts';
import { runProgram } from '../readiness/program.ts';

/** Docker's unit permits three starts in a minute. */
const retrySeconds = 30;

const [runDir = '', engine, haDir = ''] = process.argv.slice(2);
if (!runDir.startsWith('/')) {
  process.stderr.write('stray-containers: Invalid request. This program is started by heartbeat and systemd.\n');
  process.exit(2);
}
const host = engineHost(runDir);
const report = ({ message }: Error): void => void process.stderr.write(`${message}\n`);
// The timeout of the cluster's stop ends the attempts.
if (engine === undefined) while (!(await stopStrays(host).catch(report))) await delay(1000);
else if (existsSync(join(haDir, 'ha.cf')))
  await (engine === 'docker' ? holdDockerStrays(host) : stopStrays(host, { engines: [engine] })).catch((error) =>
    postponeStart(engineStarters.get(engine)!, error),
  );

/** The drop-in ignores this program's exit code, so that the engine still starts after Pairbeat was deleted. */
async function postponeStart(unit: string, { message }: Error): Promise<void> {
  process.stderr.write(
    `${unit} is not started, because Pairbeat could not keep it from starting containers that may run on the peer: ${message}. Fix that. The start is tried again every ${retrySeconds} s.\n`,
  );
  // The fixed name permits only one waiting attempt.
  const timer = [`--unit=pairbeat-start-${engine}`, `--on-active=${retrySeconds}`, '--timer-property=AccuracySec=1'];
  await runProgram('systemd-run', [...timer, '--collect', 'systemctl', 'start', '--no-block', unit]);
  // The unit waits for this process, which systemd ends when the stop begins. An exit would let the start go on.
  for (;;) await Promise.all([runProgram('systemctl', ['stop', unit]), delay(1000)]);
}
