/** The kinds of fence device by their names. */
import { ipmi } from './ipmi.ts';
import type { Access, Kind, KindName, Login, Machine } from './kind.ts';
import { libvirt } from './libvirt.ts';
import { proxmox } from './proxmox.ts';
import { redfish } from './redfish.ts';

export const kinds: Readonly<Record<KindName, Kind>> = { ipmi, redfish, libvirt, proxmox };

/** Returns the agent's parameters for fencing `node`. None of them is a secret. */
export const parametersOf = (kind: KindName, login: Login, machine: Machine, node: string): Record<string, string> => ({
  ...kinds[kind].parameters(login, machine, node),
  ...(login.port !== undefined && { ipport: String(login.port) }),
  username: login.user,
});

export const secretFiles = (kind: KindName, { secret }: Access): Readonly<Record<string, string>> => ({
  ...('sshKey' in secret ? { key: secret.sshKey } : { password: `${secret.password}\n` }),
  ...kinds[kind].scripts,
});
