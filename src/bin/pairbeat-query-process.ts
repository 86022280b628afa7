/**
 * A main program with only `pairbeat status`, `check-health`, `--help` and `--version`, which people and monitoring
 * systems run most often. The build makes one bundle of this file, which pairbeat.ts starts.
 */
import { runAsProcess } from '../cli/common/terminal.ts';
import { addCheckHealth } from '../cli/pairbeat/monitoring/check-health.ts';
import { addOverview } from '../cli/pairbeat/overview.ts';
import { runProgram } from '../cli/pairbeat/program.ts';
import { addStatus } from '../cli/pairbeat/status/status.ts';
import { productVersion } from '../daemon/version.ts';
import { handleOutputErrors } from './output-errors.ts';

// Exit if the output cannot be written, as after a closed pipe.
handleOutputErrors('end');
/** cached-bundle.ts awaits this when it runs the bundle. */
export const finished: Promise<void> = runAsProcess(
  (argv, terminal) =>
    runProgram(argv, terminal, (program, finish) => {
      addOverview(program, productVersion);
      addStatus(program, { terminal, finish });
      addCheckHealth(program, { terminal, finish });
    }),
  process.argv.includes('--json') ? 'data' : 'prose',
);
