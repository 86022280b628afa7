/** A host or cluster of Proxmox VE, and its virtual machines. */
import { dirname } from 'node:path';
import { execa } from 'execa';
import { readMetadata } from '../../../../core/agent-kit/read-metadata.ts';
import { type JsonParser, jsonParser } from '../../../../core/base/json.ts';
import { failure, type Result, success } from '../../../../core/base/result.ts';
import { findFenceProgram } from '../../../../io/fencing/find-device.ts';
import { guestOf } from '../../../../io/fencing/proxmox-guest.ts';
import { obstacleOf } from '../../../../io/fencing/proxmox-locks.ts';
import { fetchJson, isForbidden, passwordOf, send, type WebRequest, webParameters } from './https.ts';
import { type Kind, type Login, type Machine, macsIn, passwordScript, unusable } from './kind.ts';

interface Guest {
  readonly vmid: number;
  readonly node: string;
  readonly type: string;
  readonly name?: string;
  readonly status?: string;
}

interface Session {
  readonly guests: readonly Guest[];
  requestTo(path: string): WebRequest;
}

const parseObject: JsonParser<{ readonly data: Readonly<Record<string, unknown>> }> = jsonParser({
  type: 'object',
  required: ['data'],
  properties: { data: { type: 'object' } },
});
const parseGuests: JsonParser<{ readonly data: readonly Guest[] }> = jsonParser({
  type: 'object',
  required: ['data'],
  properties: {
    data: {
      type: 'array',
      items: {
        type: 'object',
        required: ['vmid', 'node', 'type'],
        properties: { vmid: { type: 'integer' }, node: { type: 'string' }, name: { type: 'string' } },
      },
    },
  },
});

const guestsMax = 500;
const pathOf = ({ node, vmid }: Guest): string => `nodes/${node}/qemu/${vmid}`;

async function logIn(login: Login): Promise<Result<Session>> {
  const plain = (path: string, headers = {}): WebRequest => ({
    port: 8006,
    path: `/api2/json/${path}`,
    headers: { 'content-type': 'application/x-www-form-urlencoded', ...headers },
  });
  const body = String(new URLSearchParams({ username: login.user, password: passwordOf(login) }));
  const granted = await fetchJson(login, { ...plain('access/ticket'), body }, parseObject);
  if (!granted.ok) return granted;
  const { ticket, CSRFPreventionToken, NeedTFA } = granted.value.data;
  if (NeedTFA) return unusable(login, `${login.user} needs a second factor, which the fence agent cannot give`);
  const requestTo = (path: string): WebRequest =>
    plain(path, { cookie: `PVEAuthCookie=${ticket}`, CSRFPreventionToken });
  const listed = await fetchJson(login, requestTo('cluster/resources?type=vm'), parseGuests);
  if (!listed.ok) return listed;
  const guests = listed.value.data.filter(({ type, status }) => type === 'qemu' && status === 'running');
  return guests.length > guestsMax
    ? unusable(login, `${login.user} sees more than ${guestsMax} guests, so give it access to the two nodes only`)
    : success({ guests, requestTo });
}

async function requestStatus(login: Login, handle: string, order: 'start' | 'reset'): Promise<Result<unknown>> {
  const session = await logIn(login);
  if (!session.ok) return session;
  const guest = session.value.guests.find(({ vmid }) => String(vmid) === handle);
  if (guest === undefined) return unusable(login, `its guest ${handle} does not run`);
  // The list may be outdated, and Proxmox accepts a request that a lock then defeats.
  const status = await fetchJson(login, session.value.requestTo(`${pathOf(guest)}/status/current`), parseObject);
  if (!status.ok) return status;
  const now = guestOf(handle, status.value.data);
  const obstacle = obstacleOf(now) ?? (now.isRunning ? undefined : `its guest ${handle} does not run`);
  if (obstacle !== undefined) return unusable(login, obstacle);
  return send(login, { ...session.value.requestTo(`${pathOf(guest)}/status/${order}`), body: '' });
}

/** An agent without metadata is not judged here, because its query fails with the real cause. */
async function isAgentTooOld({ folder }: Login): Promise<boolean> {
  const file = findFenceProgram(proxmox.agent, dirname(folder));
  if (file === undefined) return false;
  const { stdout } = await execa(file, { input: 'action=metadata\n', reject: false, timeout: 60_000 });
  const { parameters } = readMetadata(stdout);
  return parameters.length > 0 && !parameters.some(({ name }) => name === 'pve_node_auto');
}

export const proxmox: Kind = {
  agent: 'fence_pve',
  scripts: passwordScript,
  async list(login) {
    if (await isAgentTooOld(login)) return failure('fencing-proxmox-agent-old');
    const session = await logIn(login);
    if (!session.ok) return session;
    const machines: Machine[] = [];
    for (const guest of session.value.guests) {
      const config = await fetchJson(login, session.value.requestTo(`${pathOf(guest)}/config?current=1`), parseObject);
      if (!config.ok) return config;
      const { data } = config.value;
      const cards = Object.keys(data).flatMap((key) => (/^net\d+$/.test(key) ? [data[key]] : []));
      const uuid = /uuid=([\da-f-]+)/i.exec(String(data['smbios1']))?.[1] ?? '';
      machines.push({
        handle: String(guest.vmid),
        name: guest.name ?? '',
        hypervisor: guest.node,
        uuid,
        macs: macsIn(cards.join()),
      });
    }
    return success(machines);
  },
  async isReadOnly(login, { handle }) {
    const session = await logIn(login);
    if (!session.ok) return false;
    const rights = await fetchJson(
      login,
      session.value.requestTo(`access/permissions?path=/vms/${handle}`),
      parseObject,
    );
    // A request to start a running guest changes nothing.
    return rights.ok
      ? !JSON.stringify(rights.value.data).includes('"VM.PowerMgmt"')
      : isForbidden(await requestStatus(login, handle, 'start'));
  },
  restart: (login, { handle }) => requestStatus(login, handle, 'reset'),
  parameters: (login, { handle }, node) => ({
    ...webParameters(login),
    // Otherwise the agent takes the name of the fenced node for that of the hypervisor.
    pve_node_auto: '1',
    pcmk_host_map: `${node}:${handle}`,
    pcmk_host_check: 'dynamic-list',
  }),
};
