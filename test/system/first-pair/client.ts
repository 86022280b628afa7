/** A web client on the hosts' first network. Each host's page holds its name. */
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import { waitUntil } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import { timeoutMs } from './hosts.ts';

export const serviceAddress: string = '192.168.122.120';

/** Returns the name of the host that answers, if one does. */
export function fetchPage(address: string): Promise<string | undefined> {
  return new Promise((resolve) => {
    const fail = (): void => resolve(undefined);
    const options = { host: address, agent: false, signal: AbortSignal.timeout(2000) };
    get(options, (response) => text(response).then((page) => resolve(page.trim()), fail)).on('error', fail);
  });
}

/** Returns the time of the host's first answer. The requests overlap, so a lost one does not delay the next. */
export async function firstAnswerOf(host: Host, address: string, everyMs: number = 200): Promise<number> {
  let answeredAtMs = Infinity;
  const hasAnswered = (): boolean => {
    void fetchPage(address).then((name) => {
      if (name === host.name) answeredAtMs = Math.min(answeredAtMs, performance.now());
    });
    return answeredAtMs < Infinity;
  };
  await waitUntil(`${host.name} serves the page at ${address}`, timeoutMs, hasAnswered, everyMs);
  return answeredAtMs;
}

/** Waits until one of the hosts serves the page, and returns it. */
export async function servingHost(hosts: readonly [Host, Host], address: string): Promise<Host> {
  let name: string | undefined;
  await waitUntil(`a host serves the page at ${address}`, timeoutMs, async () => {
    name = await fetchPage(address);
    return hosts.some((host) => host.name === name);
  });
  return hosts[0].name === name ? hosts[0] : hosts[1];
}
