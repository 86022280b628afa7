/** The entry point of `corosync-quorumtool`, which the Debian package `pairbeat-crm` provides for pcs. */
import { runAsProcess } from '../cli/common/terminal.ts';
import { runQuorumtool } from '../cli/pacemaker/corosync/quorumtool.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('end');
await runAsProcess(runQuorumtool);
