/** Ends the containers of stopped units after a stop by the cluster, or with an engine's name, before that engine starts any. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { engineHost, holdDockerStrays, stopStrays } from '../readiness/containers/strays.ts';
import { runProgram } from '../readiness/program.ts';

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
  await (engine === 'docker' ? holdDockerStrays(host).catch(cancelDocker) : stopStrays(host, { engines: [engine] }));

/** The drop-in ignores this program's exit code, so that Docker still starts after Pairbeat was deleted. */
async function cancelDocker({ message }: Error): Promise<void> {
  process.stderr.write(
    `Docker is not started, because Pairbeat could not keep it from starting containers that may run on the peer: ${message}. Fix that, and start Docker again.\n`,
  );
  // Docker waits for this process, which systemd ends when the stop begins.
  for (;;) await Promise.all([runProgram('systemctl', ['stop', 'docker.service']), delay(1000)]);
}
