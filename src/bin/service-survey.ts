/** Finds the ports of the services on this node, and writes the result to the given file. Or it prints the outcome of a trial. */

import { surveyServices } from '../admin/local/service-survey.ts';
import { runProgram } from '../admin/procedures/init/systemd.ts';
import { parseSurveyOrder } from '../daemon/requests/programs.ts';
import { replacePlainFile } from '../io/files/plain-file.ts';
import { tryWithoutClients } from '../io/requests/trial.ts';
import { listenersCommand, parseListeners, unitListeners } from '../io/system/listening-ports.ts';
import { containerListeners, listenersIn, unitContainers } from '../readiness/containers/workload.ts';
import { showUnits } from '../readiness/unit-properties.ts';

const [file = '', text = ''] = process.argv.slice(2);
const order = parseSurveyOrder(text);
if (!order.ok) {
  process.stderr.write('service-survey: Invalid request. This program is started by heartbeat.\n');
  process.exit(2);
}
const { trial } = order.value;
if (trial === undefined)
  replacePlainFile(file, JSON.stringify(await surveyServices(runProgram, order.value, containerListeners)), 0o600);
else {
  const [unit = new Map()] = await showUnits([trial.unit]).catch(() => []);
  const containers = await unitContainers(trial.unit);
  const listed = await runProgram(listenersCommand);
  const sockets = parseListeners(listed.ok ? listed.value : '');
  // With an empty range, no port counts as chosen at random.
  const own = [...unitListeners(sockets, unit, [0, -1]), ...listenersIn(containers, sockets)];
  const listeners = [...own, ...containers.flatMap(({ published }) => published)];
  const inner = containers.flatMap((one) => one.inner ?? []);
  console.log(await tryWithoutClients(runProgram, trial.request, listeners, inner));
}
