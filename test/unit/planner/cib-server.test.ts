/** Tests the limits of cib.sock: the places for root, the deadline for a request, and who the user is. */
import { once } from 'node:events';
import { createConnection, type Socket } from 'node:net';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { success } from '../../../src/core/base/result.ts';
import type { AccessRule } from '../../../src/core/config/runtime/client-access.ts';
import { type CibServerOptions, serveCib } from '../../../src/planner/cib-server.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

/** Starts a server that answers with the user of each request. Returns a function that connects a client. */
async function serve(options: CibServerOptions, rules: AccessRule[] = []): Promise<() => Promise<Socket>> {
  const runDir = temporaryDirectory();
  const access = { rules, builtIn: [], ownerUid: 0 };
  const served = await serveCib(runDir, access, (_, user) => Promise.resolve(success(user)), options);
  if (!served.ok) throw new Error(served.problem.code);
  const clients: Socket[] = [];
  onTestFinished(() => {
    for (const client of clients) client.destroy();
    served.value.close();
  });
  return async () => {
    const accepted = once(served.value, 'connection');
    const client = createConnection(join(runDir, 'cib.sock')).on('error', () => {});
    clients.push(client);
    await accepted;
    return client;
  };
}

async function send(client: Socket, request: object): Promise<unknown> {
  client.write(`${JSON.stringify(request)}\n`);
  return JSON.parse(String((await once(client, 'data'))[0]));
}

it('serves root while operators hold all their places', async () => {
  let uid = 4711;
  const connect = await serve({ identify: () => ({ uid, gids: [] }), deadlineMs: 600_000 });
  for (let count = 0; count < 32; count++) await connect();
  expect(await send(await connect(), { ask: 'read' })).toMatchObject({ problem: { code: 'too-many-clients' } });
  for (let count = 0; count < 40; count++) await connect();
  uid = 0;
  expect(await send(await connect(), { ask: 'read' })).toMatchObject({ ok: true, value: { isRoot: true } });
});

it('disconnects a client that keeps sending without finishing its request', async () => {
  const client = await (await serve({ deadlineMs: 200 }))();
  const timer = setInterval(() => client.write(' '), 10);
  onTestFinished(() => clearInterval(timer));
  await new Promise((resolve) => client.resume().once('close', resolve));
  expect(client.bytesRead).toBe(0);
});

it('takes the user from the kernel, whatever the request claims', async () => {
  const request = { ask: 'confirm', tool: 'crm', who: 'alice', user: 'alice', client: 'alice' };
  expect(await send(await (await serve({}))(), request)).toMatchObject({ value: { name: userInfo().username } });
});

it('reports a commit that apiauth refuses', async () => {
  const refusals: string[] = [];
  const refused: CibServerOptions['refused'] = (tool, user, { code }) => refusals.push(`${tool} ${user.name} ${code}`);
  const rules = [{ client: 'default', uids: [], gids: [] }];
  const connect = await serve({ identify: () => ({ uid: 47110, gids: [] }), refused }, rules);
  await send(await connect(), { ask: 'commit', tool: 'crm', text: '', base: '' });
  expect(refusals).toEqual(['crm uid 47110 client-refused']);
});

it('reports the user of a read that apiauth refuses, and of a nested request', async () => {
  const refusals: string[] = [];
  const turnedAway: CibServerOptions['turnedAway'] = (uid, { code }) => refusals.push(`${uid} ${code}`);
  const rules = [{ client: 'default', uids: [], gids: [] }];
  const connect = await serve({ identify: () => ({ uid: 47110, gids: [] }), turnedAway }, rules);
  await send(await connect(), { ask: 'read' });
  await send(await connect(), { ask: 'read', more: JSON.parse(`${'['.repeat(40)}${']'.repeat(40)}`) });
  expect(refusals).toEqual(['47110 client-refused', '47110 frame-too-complex']);
});

it('limits the memory for the unfinished requests of all operators together', async () => {
  let uid = 4711;
  const connect = await serve({ identify: () => ({ uid, gids: [] }), deadlineMs: 600_000 });
  const clients: Socket[] = [];
  for (let count = 0; count < 6; count++) clients.push(await connect());
  for (const client of clients) client.write(Buffer.alloc(7 << 20, ' '));
  expect(String(await Promise.race(clients.map((client) => once(client, 'data'))))).toContain('too-many-clients');
  uid = 0;
  expect(await send(await connect(), { ask: 'read', more: ' '.repeat(9 << 20) })).toMatchObject({ ok: true });
});
