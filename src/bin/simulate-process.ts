/** `pairbeat simulate` alone: what scripts/bundle.mjs makes one file of. */

import { runAsProcess } from '../cli/common/terminal.ts';
import { runProgram } from '../cli/pairbeat/program.ts';
import { addSimulate } from '../cli/pairbeat/simulate/simulate.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('end');
export const finished = runAsProcess((argv, terminal) =>
  runProgram(argv, terminal, (program, finish) => addSimulate(program, { terminal, finish })),
);
