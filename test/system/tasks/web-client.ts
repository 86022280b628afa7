/** A client of the page of `pairbeat add web`, which verifies the certificate. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../hosts/commands.ts';
import type { Site } from '../hosts/site.ts';
import { until } from './alert-and-web-lab.ts';

export const password = `pass "word" #ä$1`;

interface Client {
  readonly user?: string;
  readonly port?: number;
  /** The name that the user types, and the authority in the shared folder. Default: the address, and node1's certificate. */
  readonly name?: string;
  readonly ca?: string;
}

/** Waits until a client that verifies the certificate can sign in at the address, and sees the views of `views` nodes. */
export async function signIn(site: Site, address: string, client: Client = {}, views = 2): Promise<void> {
  const { user = 'admin', port = 9664, name = address, ca = 'trusted.pem' } = client;
  const origin = `https://${name}:${port}`;
  const curl = ['curl', '-sS', '--noproxy', '*', '--cacert', join(site.shared, ca), '--connect-to', `::${address}:`];
  const headers = ['-H', `origin: ${origin}`, '-H', 'content-type: application/json'];
  let last = '';
  await until(`${user} can sign in at ${origin}`, async () => {
    const session = await run([
      ...curl,
      '-i',
      '-m',
      '10',
      ...headers,
      '-d',
      JSON.stringify({ user, password }),
      `${origin}/api/session`,
    ]);
    last = session.stdout + session.stderr;
    if (!session.stdout.includes(`"name":"${user}"`) || session.stdout.includes('noDetails')) return false;
    const cookie = /^set-cookie: ([^;]+)/m.exec(session.stdout)?.[1] ?? '';
    const events = await run([...curl, '-m', '1.5', '-b', cookie, `${origin}/api/events`]);
    const view = events.stdout.match(/^data: .*\}$/gm)?.at(-1) ?? '';
    last = events.stderr + view.slice(-600);
    return (view.match(/"status":\{/g)?.length ?? 0) >= views;
  }).catch((error: Error) => assert.fail(`${error.message}: ${last}`));
}

function trust(site: Site): void {
  writeFileSync(join(site.shared, 'trusted.pem'), site.hosts[0].read('/etc/ha.d/web-cert.pem'));
}

export async function signInAtBoth(site: Site, client?: Client): Promise<void> {
  trust(site);
  await site.both((host) => signIn(site, host.address, client));
}
