/** Checks the arguments of `pairbeat init`, and asks for those that are missing. */
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { readAddress } from '../../../admin/procedures/init/networks.ts';
import type { InitRequest } from '../../../admin/procedures/init/plan.ts';
import { checkUrl } from '../../../admin/requests.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { readWitnessAddress } from '../../../core/config/syntax/witness-address.ts';
import type { InitFlags } from './flags.ts';

/** Resolves to undefined at the end of the input, or on Ctrl-C. */
export type Ask = (question: string) => Promise<string | undefined>;

export interface WitnessServer {
  readonly kind: 'etcd' | 'qnetd';
  readonly addresses: readonly string[];
  readonly qnetdLogin?: string;
}

export interface Arguments extends InitRequest {
  readonly peer: string;
  readonly server: WitnessServer | undefined;
}

export function askLine(question: string, signal: AbortSignal): ReturnType<Ask> {
  const lines = createInterface({
    input: process.stdin,
    output: process.stderr,
    prompt: question,
    signal,
    terminal: process.stdin.isTTY === true,
  });
  return new Promise<string | undefined>((resolve) => {
    lines.once('line', (line) => resolve(line.trim()));
    for (const event of ['close', 'error']) lines.once(event, () => resolve(undefined));
    if (process.stdin.isTTY) lines.prompt();
  }).finally(() => lines.close());
}

const usage = (reason: string): Result<never> => failure('usage', { reason });
const example = 'pairbeat init node2 --address 192.168.1.100 --service nginx';
const attemptsMax = 3;

function readPeer(text: string): Result<string> {
  if (text === '') return usage(`Name the other host, as in "${example}".`);
  const host = text.replace(/\[([\da-f:]+)\]$/i, '$1');
  if (/^[^:]+:\d+$/.test(host)) return success(`ssh://${host}`);
  return /^[\w:][\w.:%@/-]*$/.test(host) ? success(host) : usage(`"${text}" is not a host name or USER@HOST.`);
}

export function readServiceAddress(text: string): Result<InitRequest['address']> {
  if (text === '') return usage(`Name the address that moves between the hosts, as in "${example}".`);
  const address = readAddress(text);
  return address
    ? success(address)
    : usage(`"${text}" is not a service address, such as 192.168.1.100 or fd00:1::100/64.`);
}

/** Returns the absolute path if the word names a Compose file. Its characters must be safe in a unit file. */
export function composeFileOf(word: string): string | undefined {
  return /^[^-].*\.ya?ml$/.test(word) && /^[\p{L}\p{N} _./@+-]+$/u.test(resolve(word)) ? resolve(word) : undefined;
}

function readMoreAddresses(texts: readonly string[]): Result<InitRequest['address'][]> {
  const read = [...new Set(texts)].slice(1).map(readServiceAddress);
  return read.find((one) => !one.ok) ?? success(read.flatMap((one) => (one.ok ? one.value : [])));
}

export function readUnits(text: string): Result<string[]> {
  const words = text.split(/[\s,]+/).filter((unit) => unit !== '');
  const units = words.map((word) => composeFileOf(word) ?? word);
  const odd = words.find((unit) => composeFileOf(unit) === undefined && !/^\w[\w.-]*(@\w[\w.-]*)?$/.test(unit));
  return odd === undefined ? success(units) : usage(`"${odd}" is not the name of a systemd unit, such as nginx.`);
}

function readDeadtime(text: string | undefined): Result<number | undefined> {
  if (text === undefined) return success(undefined);
  const [, digits, unit] = /^(\d+(?:\.\d+)?)(s|ms)?$/.exec(text) ?? [];
  const ms = Math.round(Number(digits) * (unit === 'ms' ? 1 : 1000));
  return ms >= 500 && ms <= 120_000 ? success(ms) : usage('--deadtime takes a time from 500ms to 120s.');
}

function readServer(flags: InitFlags): Result<WitnessServer | undefined> {
  const { witness, watchdog, ca, cert, key, user, passwordFile } = flags;
  if (witness === undefined)
    return (watchdog ?? ca ?? cert ?? key ?? user ?? passwordFile) === undefined
      ? success(undefined)
      : usage('--watchdog, --ca, --cert, --key, --user and --password-file need --witness. For ssh, write USER@HOST.');
  if (watchdog !== undefined && !/^\/[^\s#]+$/.test(watchdog))
    return usage('--watchdog takes a path, such as /dev/watchdog.');
  const words = witness.flatMap((word) => word.trim().split(/[\s,]+/));
  const named = (['etcd', 'qnetd'] as const).find((kind) => kind === words[0]);
  const typed = words.slice(named === undefined ? 0 : 1);
  const kind = named ?? (typed.some((word) => word.includes('://')) ? 'etcd' : 'qnetd');
  if (kind === 'qnetd' && user !== undefined) return usage('--user applies only to etcd.');
  const login = kind === 'qnetd' ? (/^[\w.-]+@/.exec(typed[0] ?? '')?.[0] ?? '') : '';
  const addresses = typed.map((word) => word.slice(login.length));
  if (addresses.some((word) => word.includes('@'))) return failure('witness-address-has-user', { kind });
  const [first, ...others] = addresses.map((word) => readWitnessAddress(kind, word));
  if (first === undefined || others.some((other) => other === undefined || kind === 'qnetd'))
    return failure('witness-address-invalid', { kind, address: addresses.join(' ') });
  return success({ kind, addresses, ...(login !== '' && { qnetdLogin: login + first.host }) });
}

/** Without `ask`, a missing argument is an error. */
export async function readArguments(
  typedPeer: string | undefined,
  flags: InitFlags,
  ask?: Ask,
): Promise<Result<Arguments>> {
  async function obtain<Value>(
    given: string | undefined,
    question: string,
    read: (text: string) => Result<Value>,
  ): Promise<Result<Value>> {
    if (given !== undefined || ask === undefined) return read(given ?? '');
    for (let attempt = 1, mistake = ''; ; attempt += 1) {
      const answer = await ask(`${mistake}${question}: `);
      if (answer === undefined) return failure('init-interrupted');
      const result = read(answer);
      if (result.ok || attempt === attemptsMax) return result;
      mistake = `${result.problem.fields['reason']}\n`;
    }
  }
  const [server, deadtimeMs] = [readServer(flags), readDeadtime(flags.deadtime)];
  if (!server.ok) return server;
  if (!deadtimeMs.ok) return deadtimeMs;
  if (flags.service?.includes('')) return usage('--service takes the name of a systemd unit, such as nginx.');
  const peer = flags.ssh
    ? await obtain(typedPeer, 'The other host ([USER@]HOST)', readPeer)
    : success(typedPeer ?? 'the peer');
  if (!peer.ok) return peer;
  const address = await obtain(
    flags.address?.[0],
    'The unused IP address that will move between the hosts',
    readServiceAddress,
  );
  if (!address.ok) return address;
  const moreAddresses = readMoreAddresses(flags.address ?? []);
  if (!moreAddresses.ok) return moreAddresses;
  const ips = [address.value, ...moreAddresses.value].map(({ ip }) => ip);
  if (new Set(ips).size < ips.length) return usage('--address names the same address twice.');
  // A command line with an address is complete without a service.
  const services = flags.service?.join(' ') ?? (flags.address === undefined ? undefined : '');
  const units = await obtain(services, 'The systemd units that move with it (Enter for none)', readUnits);
  if (!units.ok) return units;
  if (flags.url !== undefined && (flags.request === false || units.value.length === 0))
    return usage('--url needs --service, and excludes --no-request.');
  const checked = flags.url === undefined ? undefined : checkUrl(flags.url, ips);
  if (checked?.ok === false) return checked;
  return success({
    peer: peer.value,
    address: address.value,
    moreAddresses: moreAddresses.value,
    units: units.value,
    mode: flags.mode,
    devices: flags.interface ?? [],
    deadtimeMs: deadtimeMs.value,
    server: server.value,
    witness: server.value === undefined ? '' : [server.value.kind, ...server.value.addresses].join(' '),
    watchdog: flags.watchdog,
    url: flags.request === false ? false : flags.url,
  });
}
