/** Examines the way to a peer that the daemon has not met, writes its observations to a file, and exits. */
import { gatherEvidence } from '../admin/local/contact-evidence.ts';
import { parseProbeRequest } from '../daemon/contact/evidence.ts';
import { replacePlainFile } from '../io/files/plain-file.ts';

const request = parseProbeRequest(process.env['PAIRBEAT_CONTACT_PROBE'] ?? '');
if (!request.ok) {
  process.stderr.write('contact-probe: Invalid request. This program is started by heartbeat.\n');
  process.exit(2);
}
// The agent host does not wait for this program when it exits.
const parent = process.ppid;
setInterval(() => process.ppid === parent || process.exit(1), 100).unref();
replacePlainFile(request.value.resultFile, JSON.stringify(await gatherEvidence(request.value)), 0o600);
// An exit would wait for the thread of a name lookup that gets no answer. The daemon reads only the file.
process.kill(process.pid, 'SIGKILL');
