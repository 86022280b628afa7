/** The main program of `crm_simulate`. The build makes one bundle of this file, which crm_simulate.ts starts. */

import { runAsProcess } from '../cli/common/terminal.ts';
import { runCrmSimulate } from '../cli/pacemaker/crm-simulate/crm-simulate.ts';
import { productVersion } from '../daemon/version.ts';
import { handleOutputErrors } from './output-errors.ts';

// Exit if the output cannot be written, as after a closed pipe.
handleOutputErrors('end');
/** cached-bundle.ts awaits this when it runs the bundle. */
export const finished = runAsProcess((argv, terminal) => runCrmSimulate(argv, terminal, productVersion));
