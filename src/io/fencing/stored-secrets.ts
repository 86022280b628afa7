/** Stock agents can fetch a password from a script, but not a token or an SNMP community. So `pairbeat add fencing` puts a reference into the CIB. */
import { readFileSync } from 'node:fs';
import type { FenceDevice } from '../../core/config/fencing/fence-device.ts';

export const referenceTo = (file: string): string => `file:${file}`;

const reference = /^file:(.+)(\/fencing\/[\da-f]{8}\/\w[\w.-]*\/\w+)$/;

/** Throws if a file cannot be read, so that the device fails without a wrong login. */
export function withStoredSecrets(device: FenceDevice, haDir: string): FenceDevice {
  if (device.parameters.form !== 'named') return device;
  const values = Object.entries(device.parameters.values).map(([name, value]) => {
    // Another user may control any other folder.
    const [, folder, rest] = reference.exec(value) ?? [];
    return [name, folder === haDir ? readFileSync(`${folder}${rest}`, 'utf8').split('\n')[0] : value];
  });
  return { ...device, parameters: { form: 'named', values: Object.fromEntries(values) } };
}
