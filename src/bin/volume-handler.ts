/** The fence handler of a volume. DRBD starts it, and reads its exit code. */
import { runFenceHandler } from '../admin/procedures/volume/fence-peer.ts';

const [resource = '', minor = '', runDir] = process.argv.slice(2);
if (runDir === undefined) {
  process.stderr.write('volume-handler: Invalid request. This program is started by DRBD.\n');
  process.exit(2);
}
process.exit(await runFenceHandler(resource, Number(minor), runDir));
