/** A main program with only `pairbeat simulate`. The build makes one bundle of this file, which pairbeat.ts starts. */

import { runAsProcess } from '../cli/common/terminal.ts';
import { runProgram } from '../cli/pairbeat/program.ts';
import { addSimulate } from '../cli/pairbeat/simulate/simulate.ts';
import { handleOutputErrors } from './output-errors.ts';

// Exit if the output cannot be written, as after a closed pipe.
handleOutputErrors('end');
/** cached-bundle.ts awaits this when it runs the bundle. */
export const finished = runAsProcess((argv, terminal) =>
  runProgram(argv, terminal, (program, finish) => addSimulate(program, { terminal, finish })),
);
