/** Reads what `fence_pve` does not tell: the lock and the saved memory of a guest. It logs in as the agent does. */
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { FenceRun } from './fence-run.ts';
import { webRequest } from './web-request.ts';

export interface Guest {
  readonly id: string;
  readonly isRunning: boolean;
  readonly lock: string | undefined;
  /** A start would continue from saved memory. That also holds after `qm unlock`, and during a rollback. */
  readonly hasSavedMemory: boolean;
}

/** The agent's parameters. It accepts two names for several of them. */
export type AgentInput = Readonly<Record<string, string | undefined>>;
type Fields = Readonly<Record<string, unknown>>;

const parseObject: JsonParser<{ readonly data: Fields }> = jsonParser({
  type: 'object',
  required: ['data'],
  properties: { data: { type: 'object' } },
});
const parseList: JsonParser<{ readonly data: readonly Fields[] }> = jsonParser({
  type: 'object',
  required: ['data'],
  properties: { data: { type: 'array', items: { type: 'object' } } },
});

const needsShell =
  'the password_script needs a shell. Put that command into an executable file, and name the file as password_script';

/** An assignment or a built-in command. The shell's own `echo` interprets backslashes. */
const shellCommand = /^(\w+=|(exec|command|eval|\.)\s|echo\s.*\\)/;
const wordPart = /[\w/.,:@+=%\u0080-\uffff-]|'([^']*)'|"([^"$`\\]*)"/g;
const word = new RegExp(`(?:${wordPart.source})+`, 'g');

/** Returns no words without a script, and undefined if it is more than a program with literal arguments. */
export function passwordCommandOf(input: AgentInput): string[] | undefined {
  const script = (input['password_script'] ?? input['passwd_script'] ?? '').trim();
  if (shellCommand.test(script) || script.replace(word, '').trim() !== '') return undefined;
  return (script.match(word) ?? []).map((text) =>
    text.replace(wordPart, (plain, single?: string, double?: string) => single ?? double ?? plain),
  );
}

export function guestOf(id: string, fields: Fields): Guest {
  const lock = typeof fields['lock'] === 'string' ? fields['lock'] : undefined;
  const hasSavedMemory = fields['vmstate'] !== undefined || /^(suspend|rollback)/.test(lock ?? '');
  return { id, isRunning: fields['status'] !== 'stopped', lock, hasSavedMemory };
}

/** Throws if Proxmox does not tell. With `discards`, it first tries to delete the memory of a hibernated guest. */
export async function readGuests(
  input: AgentInput,
  run: FenceRun,
  signal: AbortSignal,
  discards: boolean,
): Promise<Guest[]> {
  const server = {
    host: (input['ip'] ?? input['ipaddr'] ?? '').replace(/^\[(.*)\]$/, '$1'),
    port: Number(input['ipport'] ?? 8006),
    // The agent takes either truth value as true.
    isInsecure: /^([01]|yes|no|on|off|true|false)$/i.test(input['ssl_insecure'] ?? ''),
  };
  let headers: Record<string, string> = { 'Content-Type': 'application/x-www-form-urlencoded' };
  const send = (path: string, method: string, body?: string): ReturnType<typeof webRequest> =>
    webRequest(server, { path: `/api2/json/${path}`, method, headers, body }, signal);
  async function fetchData<Data>(parse: JsonParser<{ data: Data }>, path: string, body?: string): Promise<Data> {
    const { answer, text } = await send(path, body === undefined ? 'GET' : 'POST', body);
    const parsed = parse(text);
    if (answer.statusCode === 200 && parsed.ok) return parsed.value.data;
    throw new Error(`${path} has no usable answer (HTTP status ${answer.statusCode})`);
  }
  const username = input['username'] ?? input['login'] ?? 'root@pam';
  const login = new URLSearchParams({ username, password: await passwordOf(input, run) });
  const { ticket, CSRFPreventionToken } = await fetchData(parseObject, 'access/ticket', String(login));
  headers = { ...headers, cookie: `PVEAuthCookie=${ticket}`, CSRFPreventionToken: String(CSRFPreventionToken) };
  const listed = await fetchData(parseList, 'cluster/resources?type=vm');
  const guests: Guest[] = [];
  for (const id of (input['plug'] ?? input['port'] ?? '').split(input['plug_separator'] ?? ',')) {
    const place = listed.find(({ vmid }) => String(vmid) === id);
    if (place === undefined) throw new Error(`${username} sees no guest ${id}`);
    const path = `nodes/${place['node']}/${place['type']}/${id}`;
    // The list is up to 10 s old, so it only tells where the guest is.
    const read = async (): Promise<Guest> => {
      const status = await fetchData(parseObject, `${path}/status/current`);
      return guestOf(id, { ...status, ...(await fetchData(parseObject, `${path}/config?current=1`)) });
    };
    const guest = await read();
    const isDiscarding = discards && guest.hasSavedMemory && !guest.isRunning && !run.isEnded();
    // Most accounts lack the right, so only the second reading counts.
    if (isDiscarding) await send(`${path}/config`, 'PUT', 'delete=vmstate');
    guests.push(isDiscarding ? await read() : guest);
  }
  return guests;
}

async function passwordOf(input: AgentInput, run: FenceRun): Promise<string> {
  const command = passwordCommandOf(input);
  if (command === undefined) throw new Error(needsShell);
  const [file, ...args] = command;
  if (file === undefined) return input['password'] ?? input['passwd'] ?? '';
  const end = await run.call({ file, args });
  if (end.kind !== 'exited') throw new Error('its password script could not be run');
  return end.output.trimEnd();
}
