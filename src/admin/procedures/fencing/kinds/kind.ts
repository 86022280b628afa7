/** What `pairbeat add fencing` needs to know about one kind of fence device, apart from its stock agent. */
import { failure, type Result } from '../../../../core/base/result.ts';

export const kindNames = ['ipmi', 'redfish', 'libvirt', 'proxmox'] as const;
export type KindName = (typeof kindNames)[number];

export const isHypervisor = (kind: KindName): boolean => kind === 'libvirt' || kind === 'proxmox';

/** The way to one BMC or hypervisor. */
export interface Access {
  readonly host: string;
  readonly port?: number;
  readonly user: string;
  readonly secret: { readonly password: string } | { readonly sshKey: string };
  readonly isInsecure: boolean;
}

/** An access whose `secretFiles` lie in `folder`. */
export type Login = Access & { readonly folder: string };

/** A computer or a running guest, as its device describes it. */
export interface Machine {
  /** The guest's name or number, the Redfish path, or the IPMI cipher suite that works. */
  readonly handle: string;
  readonly name?: string;
  /** The host of a guest, if the device is a cluster of several. */
  readonly hypervisor?: string;
  readonly uuid: string;
  readonly macs: readonly string[];
}

export interface Kind {
  readonly agent: string;
  /** The programs that lie beside the secret, by their names. */
  readonly scripts: Readonly<Record<string, string>>;
  list(login: Login): Promise<Result<readonly Machine[]>>;
  /** Switches nothing, if the machine runs. The result is false if the device does not tell. */
  isReadOnly(login: Login, machine: Machine): Promise<boolean>;
  /** The agent's query fails for a read-only account, so `isReadOnly` follows a failed query too. It must then never switch. */
  readonly queryNeedsPowerRights?: true;
  /** Resets the machine with one request, so that it boots again even if it has sent that request itself. */
  restart(login: Login, machine: Machine): Promise<Result<unknown>>;
  parameters(login: Login, machine: Machine, node: string): Readonly<Record<string, string>>;
}

export const addressOf = ({ host, port }: Pick<Access, 'host' | 'port'>): string =>
  port === undefined ? host : `${bracketed(host)}:${port}`;

export const bracketed = (host: string): string => (host.includes(':') ? `[${host}]` : host);

export const unusable = (access: Access, detail: string): Result<never> =>
  failure('fencing-device-unusable', { address: addressOf(access), detail: detail.slice(0, 300) });

export const passwordScript = { 'print-password': '#!/bin/sh\nexec cat "$(dirname "$0")/password"\n' } as const;

export const macsIn = (text: string): string[] => text.toLowerCase().match(/(?:[\da-f]{2}:){5}[\da-f]{2}/g) ?? [];
