/** A BMC with a Redfish interface. */
import { type JsonParser, jsonParser } from '../../../../core/base/json.ts';
import { type Result, success } from '../../../../core/base/result.ts';
import { fetchJson, isForbidden, passwordOf, send, type WebRequest, webParameters } from './https.ts';
import { type Kind, type Login, passwordScript, unusable } from './kind.ts';

interface RedfishResource {
  readonly Members?: readonly { readonly '@odata.id': string }[];
  readonly UUID?: string | null;
  readonly UserName?: string | null;
  readonly RoleId?: string | null;
  readonly Actions?: { readonly '#ComputerSystem.Reset'?: { readonly target?: string } };
}

const path = { type: 'string', pattern: '^/[!-~]*$' } as const;
const text = { type: 'string', nullable: true } as const;
const parseResource: JsonParser<RedfishResource> = jsonParser({
  type: 'object',
  properties: {
    Members: { type: 'array', items: { type: 'object', required: ['@odata.id'], properties: { '@odata.id': path } } },
    UUID: text,
    UserName: text,
    RoleId: text,
    Actions: {
      type: 'object',
      properties: { '#ComputerSystem.Reset': { type: 'object', properties: { target: path } } },
    },
  },
});

const membersMax = 64;

function requestTo(login: Login, target: string): WebRequest {
  const authorization = `Basic ${Buffer.from(`${login.user}:${passwordOf(login)}`).toString('base64')}`;
  return { port: 443, path: target, headers: { authorization, 'content-type': 'application/json' } };
}

const read = (login: Login, target: string): Promise<Result<RedfishResource>> =>
  fetchJson(login, requestTo(login, target), parseResource);

async function membersOf(login: Login, collection: string): Promise<Result<string[]>> {
  const found = await read(login, `/redfish/v1/${collection}`);
  return found.ok
    ? success((found.value.Members ?? []).slice(0, membersMax).map((member) => member['@odata.id']))
    : found;
}

async function roleOf(login: Login): Promise<RedfishResource['RoleId']> {
  const accounts = await membersOf(login, 'AccountService/Accounts');
  for (const member of accounts.ok ? accounts.value : []) {
    const account = await read(login, member);
    if (account.ok && account.value.UserName === login.user) return account.value.RoleId;
  }
  return undefined;
}

async function requestReset(
  login: Login,
  handle: string,
  type: 'On' | 'ForceRestart' | 'PowerCycle',
): Promise<Result<unknown>> {
  const system = await read(login, handle);
  if (!system.ok) return system;
  const target = system.value.Actions?.['#ComputerSystem.Reset']?.target;
  if (target === undefined) return unusable(login, `${handle} has no reset action`);
  return send(login, { ...requestTo(login, target), body: JSON.stringify({ ResetType: type }) });
}

export const redfish: Kind = {
  agent: 'fence_redfish',
  scripts: passwordScript,
  async list(login) {
    const systems = await membersOf(login, 'Systems');
    if (!systems.ok) return systems;
    const machines = [];
    for (const handle of systems.value) {
      const system = await read(login, handle);
      if (!system.ok) return system;
      machines.push({ handle, uuid: system.value.UUID ?? '', macs: [] });
    }
    return success(machines);
  },
  async isReadOnly(login, { handle }) {
    const role = await roleOf(login);
    if (role === 'Administrator' || role === 'Operator') return false;
    // A request to power a running machine on changes nothing.
    return role === 'ReadOnly' || isForbidden(await requestReset(login, handle, 'On'));
  },
  async restart(login, { handle }) {
    const reset = await requestReset(login, handle, 'ForceRestart');
    // Some BMCs lack this type. After any other failure, the machine may have been reset already.
    const isRefused = !reset.ok && String(reset.problem.fields['detail']).endsWith('HTTP status 400');
    return isRefused ? requestReset(login, handle, 'PowerCycle') : reset;
  },
  // Without `systems_uri`, the agent switches the last system of a chassis.
  parameters: (login, { handle }, node) => ({ ...webParameters(login), systems_uri: handle, pcmk_host_list: node }),
};
