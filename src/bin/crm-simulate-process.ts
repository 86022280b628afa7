/** `crm_simulate` itself: what scripts/bundle.mjs makes one file of. */

import { runAsProcess } from '../cli/common/terminal.ts';
import { runCrmSimulate } from '../cli/pacemaker/crm-simulate/crm-simulate.ts';
import { productVersion } from '../daemon/version.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('end');
export const finished = runAsProcess((argv, terminal) => runCrmSimulate(argv, terminal, productVersion));
