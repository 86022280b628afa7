/**
 * IPMI and SNMP agents pass their secrets to a client program as arguments, which every user can read. So the agent gets
 * a placeholder, and runs the client through a wrapper in `fence-tools` that removes it.
 */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { productFile } from '../system/product-files.ts';
import type { DeviceCommand, FenceEnvironment, FenceRun } from './fence-run.ts';
import { passwordCommandOf } from './proxmox-guest.ts';

const secretName = /^(passw(or)?d|community|snmp_priv_passwd|hexadecimal_kg)(_script)?$/;

export const parseInput = (text: string): Record<string, string> =>
  Object.fromEntries(
    [...text.matchAll(/^([\w-]+)=(.*)$/gm)].map(([, name, value]) => [
      name!.replaceAll('-', '_'),
      value!.trimEnd().replace(/^"(.*)"$/, '$1'),
    ]),
  );

/** Why each agent's last call exposed its secrets, so that periodic queries do not repeat the warning. */
const exposures = new Map<string, string>();

export async function callWithWrappers(
  { clients = {}, input, ...command }: DeviceCommand,
  { secretsDir, toolsDir, log }: Pick<FenceEnvironment, 'secretsDir' | 'toolsDir' | 'log'>,
  call: FenceRun['call'],
): ReturnType<FenceRun['call']> {
  const values = input === undefined ? { ...command.environment } : parseInput(input);
  const [wrappers, environment, secrets] = [productFile('fence-tools'), {} as typeof values, {} as typeof values];
  const names = Object.keys(values).filter((one) => secretName.test(one) && values[one]);
  // Neither a replaced package nor a full file system may prevent a fencing.
  const unwrapped = (reason: string): ReturnType<typeof call> => {
    if (names.length > 0 && exposures.get(command.file) !== reason)
      log?.('warning', { code: 'fence-secret-in-arguments', fields: { agent: command.file, reason } });
    exposures.set(command.file, reason);
    return call({ ...command, ...(input !== undefined && { input }) });
  };
  if (!existsSync(wrappers)) return unwrapped(`${wrappers} is missing`);
  // The result of a script overrides a value, so the scripts come last.
  for (const name of names.sort()) {
    const [plain, value = ''] = [name.replace('_script', ''), values[name]];
    // The environment cannot hold such a key, which admits nobody without the password.
    if (plain === 'hexadecimal_kg' && !/^(0x)?((?!00)[\da-f]{2})+(?<!0a)(00)*$/i.test(value)) continue;
    const [file, ...args] = plain === name ? [] : (passwordCommandOf({ password_script: value }) ?? []);
    const end = file === undefined ? undefined : await call({ file, args });
    if (plain !== name && (end === undefined || end.kind === 'not-started')) return unwrapped(`${name} needs a shell`);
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
  const settings = Object.entries({ defCommunity: community, defAuthPassphrase: password, defPrivPassphrase: privacy });
  const text = settings.flatMap(([name, value]) => (value ? `${name} "${value.replace(/["\\]/g, '\\$&')}"\n` : []));
  let folder: string | undefined;
  const remove = (): unknown => folder && rmSync(folder, { recursive: true, force: true });
  try {
    if (!('ipmitool' in clients)) {
      folder = mkdtempSync(join(secretsDir || toolsDir, 'fence-'));
      writeFileSync(join(folder, 'snmp.conf'), text.join(''), { mode: 0o600 });
      environment['SNMPCONFPATH'] = `/etc/snmp:/usr/share/snmp:/root/.snmp:${folder}`;
    }
  } catch {
    return unwrapped('snmp.conf cannot be written').finally(remove);
  }
  exposures.delete(command.file);
  return call({ ...command, ...hidden, environment: { ...hidden.environment, ...environment } }).finally(remove);
}
