/** Turns the command line of `pairbeat add fencing` into a request, and asks for the passwords and the consent to a reset. */
import { isIPv6 } from 'node:net';
import { addFencing } from '../../../admin/procedures/fencing/add.ts';
import type { FencingRequest } from '../../../admin/procedures/fencing/add-plan.ts';
import { addAgentFencing } from '../../../admin/procedures/fencing/agent/add.ts';
import {
  type Access,
  addressOf,
  isHypervisor,
  type KindName,
  kindNames,
} from '../../../admin/procedures/fencing/kinds/kind.ts';
import { kinds } from '../../../admin/procedures/fencing/kinds/kinds.ts';
import { type RemovalRequest, removeFencing } from '../../../admin/procedures/fencing/remove.ts';
import { unquoted } from '../../../admin/procedures/settings/pasted.ts';
import { inputBytesMax, readBounded, reasonOf } from '../../../client/bounded-input.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';
import type { Terminal } from '../../common/terminal.ts';
import { agentNamed, mayReset, readAgentRequest } from './fence-agent-request.ts';
import { readPassword } from './password.ts';
import { performTask } from './perform-task.ts';
import type { TaskCall, TaskFlags } from './task-command.ts';

export interface FencingFlags {
  readonly user?: string;
  readonly passwordFile?: readonly string[];
  readonly secretParam?: readonly string[];
  readonly sshKey?: string;
  readonly guest?: readonly string[];
  readonly insecure?: boolean;
  readonly reset?: boolean;
}

type Device = Pick<Access, 'host' | 'port'> & { readonly node: string | undefined };

const defaultUsers: Partial<Record<KindName, string>> = { libvirt: 'root', proxmox: 'root@pam' };
const devicesMax = 8;
const usage = (reason: string): Result<never> => failure('usage', { reason });

const kindOf = (type: string): KindName | undefined => kindNames.find((name) => name === unquoted(type).toLowerCase());

/** Also accepts the address as a browser shows it. */
function parseDevice(word: string): Device | undefined {
  const [, node, address = ''] =
    /^(?:([\w.-]+)=)?(?:https:\/\/)?([^/]*)(?:\/.*)?$/.exec(word.trim().toLowerCase()) ?? [];
  if (isIPv6(address)) return { node, host: address };
  const [, name, ipv6 = '', port] = /^(?:(\w[\w.-]*)|\[(.*)\])(?::([1-9]\d*))?$/.exec(address) ?? [];
  if ((name === undefined && !isIPv6(ipv6)) || Number(port) > 65_535) return undefined;
  return { node, host: name ?? ipv6, ...(port !== undefined && { port: Number(port) }) };
}

function optionError(
  kind: KindName,
  { sshKey, guest, insecure, passwordFile, secretParam }: FencingFlags,
  user: string,
): string | undefined {
  if (secretParam !== undefined) return '--secret-param applies only to a fence agent. Use --password-file.';
  if (sshKey !== undefined && kind !== 'libvirt') return '--ssh-key applies only to libvirt.';
  if (sshKey !== undefined && passwordFile !== undefined) return 'Give either --ssh-key or --password-file.';
  if (guest !== undefined && !isHypervisor(kind)) return '--guest applies only to libvirt and proxmox.';
  if (insecure && kind !== 'redfish' && kind !== 'proxmox') return '--insecure applies only to redfish and proxmox.';
  if (user === '') return 'Name the account on the BMCs with --user.';
  if (!/^\w[\w.@-]*$/.test(user)) return 'The user name may have only letters, digits and the signs _ . @ -';
  return kind === 'proxmox' && !user.includes('@')
    ? `Add the realm to the user, as in ${user}@pve or ${user}@pam.`
    : undefined;
}

function readKey(file: string): Result<Access['secret']> {
  try {
    const sshKey = `${readText(readBounded(file, inputBytesMax.settings)).replaceAll('\r', '').trim()}\n`;
    return /^-----BEGIN .*PRIVATE KEY/.test(sshKey) ? success({ sshKey }) : usage(`${file} is not a private ssh key.`);
  } catch (error) {
    return usage(`${file} cannot be read (${reasonOf(error)}).`);
  }
}

async function readSecret(
  kind: KindName,
  prompt: string,
  file: string | undefined,
  terminal: Terminal,
): Promise<Result<Access['secret']>> {
  const read = await readPassword({ prompt, file }, terminal);
  if (!read.ok) return read;
  const password = read.value;
  if (/\s$|\p{Cc}/u.test(password))
    return usage('The fence agents cannot use a password that has a control character or ends with a space.');
  return kind === 'ipmi' && Buffer.byteLength(password) > 20
    ? usage('An IPMI password has at most 20 bytes.')
    : success({ password });
}

export async function readRequest(
  [type = '', ...words]: readonly string[],
  flags: FencingFlags & TaskFlags,
  nodes: readonly string[],
  terminal: Terminal,
): Promise<Result<FencingRequest>> {
  const kind = kindOf(type);
  if (kind === undefined) return usage(`The type must be one of ${kindNames.join(', ')}.`);
  const user = flags.user?.trim() ?? defaultUsers[kind] ?? '';
  const error = optionError(kind, flags, user);
  if (error !== undefined) return usage(error);
  const devices = words.flatMap((word) => parseDevice(word) ?? []);
  // The word is not quoted, because it may be a password.
  if (devices.length < words.length)
    return usage('Write each device as [NODE=]ADDRESS[:PORT], and its user after --user.');
  if (devices.length > devicesMax) return usage(`Name at most ${devicesMax} devices.`);
  const guests = (flags.guest ?? [])
    .map((word) => /^([^=]+)=(.+)$/.exec(word.trim()) ?? [])
    .map(([, node = '', guest]) => ({ node: node.toLowerCase(), guest }));
  if ([...devices, ...guests].some(({ node }) => node !== undefined && !nodes.includes(node)))
    return usage(
      `The name before each "=" must be ${nodes.join(' or ')}. The options --user and --password-file give the account.`,
    );
  const devicesOf = (node: string): Device[] => devices.filter((device) => (device.node ?? node) === node);
  if (!isHypervisor(kind) && (devices.length !== 2 || !nodes.every((node) => devicesOf(node).length === 1)))
    return usage(`Name each node's BMC: ${nodes.map((node) => `${node}=ADDRESS`).join(' ')}`);
  const bare = nodes.find((node) => devicesOf(node).length === 0);
  if (bare !== undefined) return usage(`Name the hypervisor of ${bare} too.`);
  const files = flags.passwordFile ?? [];
  if (files.length > 1 && files.length !== devices.length)
    return usage('Give --password-file once, or once for each device.');
  const accesses = new Map<Device, Access>();
  const secrets = new Map<string, Access['secret']>();
  for (const [at, device] of devices.entries()) {
    const { node: _, ...address } = device;
    const file = files[at] ?? files[0];
    const source = file ?? addressOf(address);
    const known = secrets.get(source);
    const prompt = `Password of ${user} at ${addressOf(address)}: `;
    const secret = known
      ? success(known)
      : flags.sshKey === undefined
        ? await readSecret(kind, prompt, file, terminal)
        : readKey(flags.sshKey);
    if (!secret.ok) return secret;
    secrets.set(source, secret.value);
    accesses.set(device, { ...address, user, secret: secret.value, isInsecure: flags.insecure === true });
  }
  const resets = await mayReset(flags, terminal);
  const searchOf = (node: string): FencingRequest['searches'][string] => ({
    accesses: devicesOf(node).flatMap((device) => accesses.get(device) ?? []),
    guest: guests.findLast((named) => named.node === node)?.guest,
  });
  return success({ kind, searches: Object.fromEntries(nodes.map((node) => [node, searchOf(node)])), resets });
}

export const runAddFencing = (call: TaskCall<FencingFlags>): Promise<number> =>
  kindOf(call.operands[0] ?? '') === undefined
    ? performTask(call, addAgentFencing, ({ pair }) =>
        readAgentRequest(call.operands, call.flags, pair.nodes, call.invocation.terminal),
      )
    : performTask(call, addFencing, ({ pair }) =>
        readRequest(call.operands, call.flags, pair.nodes, call.invocation.terminal),
      );

export function removalOf(type: string | undefined): RemovalRequest {
  if (type === undefined) return {};
  const kind = kindOf(type);
  return { agent: kind === undefined ? agentNamed(type) : kinds[kind].agent };
}

export const runRemoveFencing = (call: TaskCall): Promise<number> =>
  performTask(call, removeFencing, () => success(removalOf(call.operands[0])));
