/** Checks whether this node could serve, and replaces the request in the given file by the result. */
import { readPlainFile, replacePlainFile } from '../io/files/plain-file.ts';
import { residentOption, serveChecks, shouldStay, startResident } from '../readiness/resident.ts';
import { parseCheckRequest, runChecks } from '../readiness/run-checks.ts';

async function answer(program: string, file: string): Promise<never> {
  const request = parseCheckRequest(readPlainFile(file, 64 << 20)?.toString() ?? '');
  if (!request.ok) {
    process.stderr.write('readiness-check: Invalid request. This program is started by heartbeat.\n');
    process.exit(2);
  }
  const { residentSocket } = request.value;
  const outcomes = await runChecks(request.value);
  const residentPid = residentSocket && shouldStay(outcomes) ? await startResident(program, residentSocket) : undefined;
  replacePlainFile(file, JSON.stringify({ outcomes, residentPid }), 0o600);
  // A check that has timed out may still be waiting.
  process.exit(0);
}

const [program = '', first = '', second = ''] = process.argv.slice(1);
void (first === residentOption ? serveChecks(second) : answer(program, first));
