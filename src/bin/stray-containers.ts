/** Ends the containers of stopped units after a stop by the cluster, or with an engine's name, before that engine starts any. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { engineHost, holdDockerStrays, stopStrays } from '../readiness/containers/strays.ts';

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
  await (engine === 'docker' ? holdDockerStrays(host) : stopStrays(host, { engines: [engine] }));
