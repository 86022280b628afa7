/** Finds the ports of the services on this node, and writes the result to the given file. */

import { surveyServices } from '../admin/local/service-survey.ts';
import { runProgram } from '../admin/procedures/init/systemd.ts';
import { parseSurveyOrder } from '../daemon/requests/programs.ts';
import { replacePlainFile } from '../io/files/plain-file.ts';
import { containerListeners } from '../readiness/containers/workload.ts';

const [file = '', text = ''] = process.argv.slice(2);
const order = parseSurveyOrder(text);
if (!order.ok) {
  process.stderr.write('service-survey: Invalid request. This program is started by heartbeat.\n');
  process.exit(2);
}
replacePlainFile(file, JSON.stringify(await surveyServices(runProgram, order.value, containerListeners)), 0o600);
