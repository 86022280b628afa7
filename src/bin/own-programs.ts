/**
 * Locates the Pairbeat programs that `crm` starts, in the directory of the running program. So `crm` prefers them to
 * programs of the same name from Pacemaker or from another installation.
 */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const here = dirname(fileURLToPath(import.meta.url));
const names = ['crm', 'pairbeat', 'heartbeat', 'hb_standby', 'hb_takeover', 'crm_attribute', 'crm_resource'];

/** The paths by program name. A program that is missing here is looked up in PATH. */
export const ownPrograms: ReadonlyMap<string, string> = new Map(
  names.map((name) => [name, join(here, `${name}.js`)] as const).filter(([, path]) => existsSync(path)),
);
