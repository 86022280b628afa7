/** Runs a Compose project for the unit that `pairbeat add service` or `init` has written. */
import {
  managed,
  pauseUntilEvent,
  startContainers,
  stopForCertain,
  watchContainers,
} from '../admin/procedures/compose/containers.ts';

const [verb, name = '', file = ''] = process.argv.slice(2);
const project = managed(name, file);
const log = (line: string): void => void process.stderr.write(`${line}\n`);

function fail(reason: string): never {
  log(`The Compose project ${name} has failed: ${reason}`);
  log(`"docker compose --project-name ${name} logs" shows the output of its containers.`);
  process.exit(1);
}

try {
  if (verb === 'start') await startContainers(project);
  else if (verb === 'stop') await stopForCertain(project, log);
  else if (verb === 'watch') fail(await watchContainers({ ...project, pause: pauseUntilEvent(name) }));
  else {
    log('compose-unit: Invalid request. This program is started by systemd.');
    process.exit(2);
  }
} catch (error) {
  fail((error as Error).message);
}
