/** Turns the command line of `pairbeat add fencing AGENT` into a request, and asks for its secrets. */
import { isSecret } from '../../../admin/procedures/fencing/agent/parameters.ts';
import type { AgentRequest } from '../../../admin/procedures/fencing/agent/plan.ts';
import { kindNames } from '../../../admin/procedures/fencing/kinds/kind.ts';
import { unquoted } from '../../../admin/procedures/settings/pasted.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { maskEmbeddedSecrets } from '../../../core/base/secret.ts';
import { noProofReason, noProofTexts } from '../../../core/config/fencing/no-proof.ts';
import { shellQuote } from '../../common/shell-quote.ts';
import type { Terminal } from '../../common/terminal.ts';
import { isConfirmed } from '../confirmation.ts';
import { readPassword } from './password.ts';
import type { FencingFlags } from './run-fencing.ts';
import type { TaskFlags } from './task-command.ts';

interface Word {
  readonly node: string | undefined;
  readonly name: string;
  readonly value: string | undefined;
}

const usage = (reason: string): Result<never> => failure('usage', { reason });

/** These agents need more than their parameters to confirm a fencing safely. */
const otherWays: Readonly<Record<string, string>> = {
  fence_virsh: 'Use "pairbeat add fencing libvirt", which also checks why a guest is off.',
  fence_pve: 'Use "pairbeat add fencing proxmox", which also checks why a guest is off.',
  fence_sbd: 'docs/reference/fencing.md describes how to configure SBD.',
};

export async function mayReset(flags: FencingFlags & TaskFlags, { interrupted }: Terminal): Promise<boolean> {
  const question = 'Prove the devices by resetting each node while it is passive, this host too?';
  return flags.reset ?? (!flags.yes && !flags.json && !flags.dryRun && (await isConfirmed(question, interrupted)));
}

function parseWord(word: string): Word {
  const [, node, name = '', value] = /^(?:([\w.-]+):)?([a-z][\w-]*)(?:=(\P{Cc}*))?$/iu.exec(unquoted(word)) ?? [];
  return { node: node?.toLowerCase(), name, value: value && unquoted(value) };
}

/** No message quotes a value, because it may be a password. */
function errorIn(words: readonly Word[], secrets: readonly Word[], nodes: readonly string[]): string | undefined {
  if (words.some(({ name, value }) => !value || nodes.includes(name.toLowerCase())))
    return `The type must be ${kindNames.join(', ')} or a fence agent. Write an agent's parameters as NAME=VALUE, or as ${nodes[0]}:NAME=VALUE for one node.`;
  if (secrets.some(({ name }) => name === '')) return 'Write --secret-param NAME, or --secret-param NAME@FILE.';
  const all = [...words, ...secrets];
  if (all.some(({ node }) => node !== undefined && !nodes.includes(node)))
    return `The name before a ":" must be ${nodes.join(' or ')}.`;
  const shown = words.find(({ name, value = '' }) => isSecret(name) || maskEmbeddedSecrets(value) !== value);
  if (shown !== undefined)
    return `Other users can see a command line, so give ${shown.name} with --secret-param ${shown.name}, or with --secret-param ${shown.name}@FILE.`;
  const twice = all.find((word) => all.some((one) => one !== word && one.node === word.node && one.name === word.name));
  return twice && `${twice.name} is given twice. For two power supplies, write a list such as ${nodes[0]}:plug=1,2.`;
}

export const agentNamed = (type: string): string =>
  `fence_${unquoted(type)
    .toLowerCase()
    .replaceAll('-', '_')
    .replace(/^(stonith:)?fence_(agents_)?/, '')}`;

export async function readAgentRequest(
  [type = '', ...operands]: readonly string[],
  flags: FencingFlags & TaskFlags,
  nodes: readonly string[],
  terminal: Terminal,
): Promise<Result<AgentRequest>> {
  const agent = agentNamed(type);
  if (!/^\w{7,70}$/.test(agent)) return usage(`The type must be ${kindNames.join(', ')} or the name of a fence agent.`);
  const reason = noProofReason(agent);
  if (reason !== undefined) return usage(`${agent} cannot fence a node, because ${noProofTexts[reason]}.`);
  if (otherWays[agent] !== undefined) return usage(otherWays[agent]);
  if (flags.guest !== undefined || flags.sshKey !== undefined)
    return usage(
      'For a fence agent, write NODE:plug=GUEST instead of --guest, and identity_file=FILE instead of --ssh-key.',
    );
  const options = [...(flags.user ? [`username=${flags.user}`] : []), ...(flags.insecure ? ['ssl_insecure=1'] : [])];
  const words = [...operands, ...options].map(parseWord);
  const files = flags.passwordFile ?? [];
  if (files.length > 1) return usage('Give the password of each node with --secret-param NODE:password@FILE.');
  const secrets = [...files.map((file) => `password=${file}`), ...(flags.secretParam ?? [])].map((word) =>
    parseWord(word.replace(/^([^=@]*)@/, '$1=')),
  );
  const has = (names: RegExp): boolean => [...words, ...secrets].some(({ name }) => names.test(name.toLowerCase()));
  if (has(/^(username|login)$/) && !has(/^(passw|identity)/)) secrets.push(parseWord('password'));
  const error = errorIn(words, secrets, nodes);
  if (error !== undefined) return usage(error);
  const typed: Word[] = [];
  for (const { node, name, value: file } of secrets) {
    const read = await readPassword({ prompt: `${name} of ${agent}${node ? ` for ${node}` : ''}: `, file }, terminal);
    if (!read.ok) return read;
    if (/\s$|\p{Cc}|^".*"$/u.test(read.value))
      return usage(
        `The fence agents cannot use a ${name} that has a control character, is in quotes or ends with a space.`,
      );
    typed.push({ node, name, value: read.value });
  }
  const byNode = (given: readonly Word[]): AgentRequest['values'] => {
    const entriesOf = (owner?: string): string[][] =>
      given.filter(({ node }) => node === owner).map(({ name, value = '' }) => [name, value]);
    return Object.fromEntries(nodes.map((node) => [node, Object.fromEntries([...entriesOf(), ...entriesOf(node)])]));
  };
  const swapped = ({ node, name, value }: Word): string => {
    const word = `${node ? `${nodes.find((other) => other !== node)}:` : ''}${name}${value ? `=${value}` : ''}`;
    return /^[\w.,:=@/-]+$/.test(word) ? word : shellQuote(word);
  };
  // Messages mask whatever follows `password=`.
  const rest = [
    ...words.map(swapped),
    ...secrets.map((secret) => `--secret-param ${swapped(secret).replace('=', '@')}`),
  ];
  return success({
    agent,
    values: byNode(words),
    secrets: () => byNode(typed),
    resets: await mayReset(flags, terminal),
    swappedCommand: `pairbeat add fencing ${agent} ${rest.join(' ')} --reset`,
  });
}
