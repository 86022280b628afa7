/**
 * IPMI and SNMP agents pass their secrets to a client program as arguments, which every user can read. So the agent gets
 * a placeholder, and runs the client through a wrapper in `fence-tools` that removes it.
 */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { productFile } from '../system/product-files.ts';
import type { DeviceCommand, FenceRun } from './fence-run.ts';

const secretName = /^(passw(or)?d|community|snmp_priv_passwd|hexadecimal_kg)(_script)?$/;

export const parseInput = (text: string): Record<string, string> =>
  Object.fromEntries(
    [...text.matchAll(/^([\w-]+)=(.*)$/gm)].map(([, name, value]) => [
      name!.replaceAll('-', '_'),
      value!.trimEnd().replace(/^"(.*)"$/, '$1'),
    ]),
  );

/** A temporary snmp.conf is created below `parent`. */
export async function callWithWrappers(
  { clients = {}, input, ...command }: DeviceCommand,
  parent: string,
  call: FenceRun['call'],
): ReturnType<FenceRun['call']> {
  const values = input === undefined ? { ...command.environment } : parseInput(input);
  const [wrappers, environment, secrets] = [productFile('fence-tools'), {} as typeof values, {} as typeof values];
  // Neither a replaced package nor a full file system may prevent a fencing.
  const unwrapped = (): ReturnType<typeof call> => call({ ...command, ...(input !== undefined && { input }) });
  if (!existsSync(wrappers)) return unwrapped();
  // The result of a script overrides a value, so the scripts come last.
  for (const name of Object.keys(values)
    .filter((one) => secretName.test(one) && values[one])
    .sort()) {
    const [plain, value = ''] = [name.replace('_script', ''), values[name]];
    // The environment cannot hold such a key, which admits nobody without the password.
    if (plain === 'hexadecimal_kg' && !/^(0x)?((?!00)[\da-f]{2})+(?<!0a)(00)*$/i.test(value)) continue;
    const end = plain === name ? undefined : await call({ file: '/bin/sh', args: ['-c', value] });
    if (end !== undefined && end.kind !== 'exited') return end;
    secrets[plain.replace(/^passwd/, 'password')] = end?.output.trimEnd() ?? value;
    delete values[name];
    values[plain] = 'pairbeat-placeholder';
  }
  for (const [name, path] of Object.entries(clients)) {
    environment[`PAIRBEAT_${name}`] = values[`${name}_path`] || path || name;
    values[`${name}_path`] = join(wrappers, name);
  }
  const { password = '', community, snmp_priv_passwd: privacy, hexadecimal_kg: key = '' } = secrets;
  const bytes = [...Buffer.from(key.replace(/^0x/i, ''), 'hex')].map((byte) => `\\0${byte.toString(8)}`);
  Object.assign(environment, { IPMI_PASSWORD: password, IPMI_KGKEY: bytes.join('') });
  // The agent already runs as root, and sudo would drop the environment.
  const lines = Object.entries(values).flatMap(([name, value]) =>
    /^(use_)?sudo$/.test(name) ? [] : `${name}=${value}\n`,
  );
  const hidden = input === undefined ? { environment: values, searchFirst: wrappers } : { input: lines.join('') };
  const run = (): ReturnType<typeof call> =>
    call({ ...command, ...hidden, environment: { ...hidden.environment, ...environment } });
  if ('ipmitool' in clients) return run();
  const settings = Object.entries({ defCommunity: community, defAuthPassphrase: password, defPrivPassphrase: privacy });
  const text = settings.flatMap(([name, value]) => (value ? `${name} "${value.replace(/["\\]/g, '\\$&')}"\n` : []));
  let folder: string | undefined;
  try {
    folder = mkdtempSync(join(parent, 'fence-'));
    writeFileSync(join(folder, 'snmp.conf'), text.join(''), { mode: 0o600 });
    environment['SNMPCONFPATH'] = `/etc/snmp:/usr/share/snmp:/root/.snmp:${folder}`;
    return await run();
  } catch {
    return await unwrapped();
  } finally {
    if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
  }
}
