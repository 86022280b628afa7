/** Waits for a copy of `pairbeat add files` to end, and undoes it if it was interrupted. systemd orders the services after it. */
import { withWholeFiles } from '../admin/procedures/files/store.ts';

const [stateDir] = process.argv.slice(2);
if (stateDir === undefined) {
  process.stderr.write('undo-file-copy: Invalid request. This program is started by systemd.\n');
  process.exit(2);
}
await withWholeFiles({ stateDir }, () => {});
