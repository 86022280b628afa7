/** Mocks of the few requests of Redfish and Proxmox VE that Pairbeat and the stock agents send. Neither is a real product. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { createServer, type Server } from 'node:https';
import { text } from 'node:stream/consumers';

export interface MockMachine {
  readonly name: string;
  readonly uuid: string;
  readonly mac: string;
  isOn(): boolean;
  switchTo(order: 'on' | 'off' | 'reset'): unknown;
  /** Proxmox only. A hibernated guest is off, and has the lock `suspended` and a `vmstate`. */
  readonly config?: { lock?: string; vmstate?: string };
}

/** `admin` may switch. `viewer` may not. `hidden` may not either, and cannot read its own rights. */
export const mockUsers = ['admin', 'viewer', 'hidden'];
/** On Proxmox, `owner` may also change a guest's disks. */
const pveUsers = [...mockUsers, 'owner'];
export const devicePassword = 'Kx9 $"&+%=\'\\ü';

type Answer = readonly [status: number, body?: unknown];
export type Handler = (request: IncomingMessage, body: string) => Answer;

let pem: string | undefined;

/** The certificate is self-signed, like that of a new device. */
export async function serveMock(handler: Handler, host: string, port: number): Promise<Server> {
  const options = '-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=device -keyout - -out -';
  pem ??= execFileSync('openssl', ['req', ...options.split(' ')], { encoding: 'utf8', stdio: 'pipe' });
  const server = createServer({ key: pem, cert: pem }, async (request, response) => {
    const [status, body = {}] = handler(request, await text(request).catch(() => ''));
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  });
  await once(server.listen(port, host), 'listening');
  return server;
}

const members = (paths: readonly string[]): Answer => [200, { Members: paths.map((path) => ({ '@odata.id': path })) }];
const resetTypes = { On: 'on', ForceOff: 'off', ForceRestart: 'reset' } as const;

export const redfishMock =
  (systems: readonly MockMachine[]): Handler =>
  ({ url = '', method, headers }, body) => {
    // Python sends Latin-1, and Node.js UTF-8.
    const login = Buffer.from(headers.authorization?.slice('Basic '.length) ?? '', 'base64');
    const user = mockUsers.find((name) => [login.toString('latin1'), `${login}`].includes(`${name}:${devicePassword}`));
    if (user === undefined) return [401];
    const [, collection, id] = /^\/redfish\/v1\/(Systems|AccountService\/Accounts)(?:\/(\w+))?/.exec(url) ?? [];
    if (collection === undefined) return [404];
    if (collection !== 'Systems') {
      if (user === 'hidden') return [403];
      if (id === undefined) return members(mockUsers.map((name) => `${url}/${name}`));
      return [200, { UserName: id, RoleId: id === 'admin' ? 'Operator' : 'ReadOnly' }];
    }
    if (id === undefined) return members(systems.map((_, at) => `${url}/${at}`));
    const system = systems[Number(id)]!;
    const Actions = { '#ComputerSystem.Reset': { target: `${url}/Actions/ComputerSystem.Reset` } };
    if (method === 'GET') return [200, { UUID: system.uuid, PowerState: system.isOn() ? 'On' : 'Off', Actions }];
    if (user !== 'admin') return [403];
    system.switchTo(resetTypes[JSON.parse(body).ResetType as keyof typeof resetTypes]);
    return [200];
  };

const pveOrders = { start: 'on', stop: 'off', reset: 'reset' } as const;

/** The guests have the IDs 101, 102 and so on, and each runs on a host of its own. */
export const proxmoxMock =
  (machines: readonly MockMachine[]): Handler =>
  ({ url = '', method, headers }, body) => {
    const ok = (data: unknown): Answer => [200, { data }];
    const path = url.replace('/api2/json/', '');
    if (path === 'access/ticket') {
      const form = new URLSearchParams(body);
      const name = pveUsers.find((one) => `${one}@pve` === form.get('username'));
      return name && form.get('password') === devicePassword
        ? ok({ ticket: name, CSRFPreventionToken: 'token' })
        : [401];
    }
    const user = /PVEAuthCookie=(\w+)/.exec(headers.cookie ?? '')?.[1];
    if (user === undefined) return [401];
    const guests = machines.map((machine, at) => ({
      vmid: 101 + at,
      node: `pve${at + 1}`,
      type: 'qemu',
      name: machine.name,
      status: machine.isOn() ? 'running' : 'stopped',
      lock: machine.config?.lock,
    }));
    if (path === 'cluster/resources?type=vm') return ok(guests);
    if (path === 'nodes') return ok(guests.map(({ node }) => ({ node })));
    if (path.startsWith('access/permissions') && user === 'hidden') return [403];
    if (path.startsWith('access/permissions'))
      return ok({ [path.split('=')[1]!]: { 'VM.Audit': 1, ...(user !== 'viewer' && { 'VM.PowerMgmt': 1 }) } });
    const [, node, vmid, rest] = /^nodes\/(\w+)\/qemu(?:\/(\d+)\/([\w/]+))?/.exec(path) ?? [];
    if (vmid === undefined) return ok(guests.filter((guest) => guest.node === node));
    const at = guests.findIndex((guest) => guest.node === node && guest.vmid === Number(vmid));
    const machine = machines[at];
    if (machine === undefined) return [500, { data: null }];
    const { config = {} } = machine;
    const net0 = `virtio=${machine.mac.toUpperCase()},bridge=vmbr0`;
    if (method === 'GET')
      return ok(rest === 'config' ? { smbios1: `uuid=${machine.uuid}`, net0, ...config } : guests[at]);
    const isAllowed = user === 'owner' || (user === 'admin' && rest !== 'config');
    if (!isAllowed || headers['csrfpreventiontoken'] !== 'token') return [403, { data: null }];
    const isLocked = config.lock !== undefined && config.lock !== 'suspended';
    const dropMemory = (): unknown => Object.assign(config, { lock: undefined, vmstate: undefined });
    if (rest === 'config') {
      if (isLocked || method !== 'PUT' || body !== 'delete=vmstate') return [500, { data: null }];
      dropMemory();
      return ok(null);
    }
    const order = pveOrders[rest?.replace('status/', '') as keyof typeof pveOrders];
    // The answer only names a task, which fails later if the guest is locked. A start uses up the saved memory.
    if (isLocked || (config.lock !== undefined && order !== 'on')) return ok('UPID:task');
    machine.switchTo(order);
    if (order === 'on') dropMemory();
    return ok('UPID:task');
  };
