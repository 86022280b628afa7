/** Decides from a client's answers, the kernels and the agent's state files whether the pair serves. */
import { existsSync } from 'node:fs';
import { connect } from 'node:net';
import type { Host } from '../../hosts/host.ts';
import { addresses } from './configuration.ts';
import type { Plan } from './selection.ts';

const serviceFiles = { app: '/run/week/app.started', nginx: '/run/nginx.pid' };

/** Returns the members of the group that are active on the host. */
export function membersOn(host: Host, { hasService }: Plan): string[] {
  const table = host.procNet('fib_trie');
  const services = Object.entries(hasService ? serviceFiles : {}).filter(([, file]) => existsSync(host.path(file)));
  return [...addresses.filter((address) => table.includes(`-- ${address}\n`)), ...services.map(([name]) => name)];
}

export function runsGroup(host: Host, plan: Plan): boolean {
  return membersOn(host, plan).length === addresses.length + (plan.hasService ? Object.keys(serviceFiles).length : 0);
}

/** Names what is missing, unless each address is answered by a host that runs the whole group. */
export async function missingService(hosts: readonly Host[], plan: Plan): Promise<string | undefined> {
  const servers = hosts.filter((host) => runsGroup(host, plan));
  if (servers.length === 0) return 'no node runs the whole group';
  const pages = await Promise.all(addresses.map(fetchPage));
  const silent = addresses.filter((_, index) => !servers.some(({ name }) => pages[index]?.endsWith(name)));
  return silent.length === 0 ? undefined : `the client is not served at ${silent.join(', ')}`;
}

function fetchPage(host: string): Promise<string> {
  return new Promise((resolve) => {
    let page = '';
    const socket = connect({ host, port: 80, timeout: 1000 });
    socket.on('data', (chunk) => {
      page += chunk;
    });
    socket.on('timeout', () => socket.destroy());
    socket.on('error', () => {});
    socket.on('close', () => resolve(page));
    socket.write('GET / HTTP/1.0\r\n\r\n');
  });
}
