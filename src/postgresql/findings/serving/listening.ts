/** Finds out from the kernel where the server listens. It starts even if it cannot bind some of its listen_addresses. */
import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import ipaddr from 'ipaddr.js';
import { isSandboxed } from '../../../io/process/sandboxed.ts';

const textOf = (path: string): Promise<string> => readFile(path, 'latin1').catch(() => '');

export async function boundAddresses(port: number): Promise<string[]> {
  const table = (await textOf('/proc/net/tcp')) + (await textOf('/proc/net/tcp6'));
  return [...table.matchAll(/: (\w+):(\w{4}) 0+:0000 0A /g)]
    .filter(([, , bound = '']) => Number.parseInt(bound, 16) === port)
    .map(([, address = '']) => ipaddr.fromByteArray([...Buffer.from(address, 'hex').swap32()]).toString());
}

export const coversAny = (bound: readonly string[], addresses: readonly string[]): boolean =>
  addresses.some((address) =>
    ['*', address, address.includes(':') ? '::' : '0.0.0.0'].some((it) => bound.includes(it)),
  );

/** Behind a connection pooler, the server rightly accepts only local clients. */
export async function hasPooler(): Promise<boolean> {
  for (const pid of readdirSync('/proc').filter((name) => /^\d/.test(name)))
    if (/^(pgbouncer|pgpool|pgcat|odyssey|pgagroal)\n/.test(await textOf(`/proc/${pid}/comm`)) && !isSandboxed(pid))
      return true;
  return false;
}
