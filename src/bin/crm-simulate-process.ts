/** The main program of `crm_simulate`. The build makes one bundle of this file, which crm_simulate.ts starts. */

import { runAsProcess } from '../cli/common/terminal.ts';
import { runCrmSimulate } from '../cli/pacemaker/crm-simulate/crm-simulate.ts';
import { productVersion } from '../daemon/version.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('end');
export const finished = runAsProcess((argv, terminal) => runCrmSimulate(argv, terminal, productVersion));
