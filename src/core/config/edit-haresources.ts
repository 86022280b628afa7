/**
 * Adds an address to the text of haresources, or removes one, for `pairbeat address`. Comments, layout and continued
 * lines are preserved. A new address goes after the last address of its group and never first, because the first
 * resource is the group's name.
 */
import { failure, type Result, success } from '../base/result.ts';
import { addressFault } from './parse/resource.ts';

export interface HaresourcesEdit {
  readonly text: string;
  /** The name of the group that was changed, which is its first resource. */
  readonly group: string;
}

interface Word {
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

/**
 * Adds an address to `group`, which may be omitted if there is only one. Problem codes: address-malformed,
 * address-there, address-group-needed, no-such-group.
 */
export function addAddress(text: string, address: string, group?: string): Result<HaresourcesEdit> {
  const fault =
    ipAddressOf(address) === undefined ? `${address} is not an IP address` : addressFault(argumentOf(address));
  if (fault !== undefined) return failure('address-malformed', { address, reason: fault });
  const groups = groupsOf(text);
  const holder = groups.find((words) => words.slice(1).some((word) => ipAddressOf(word.text) === ipAddressOf(address)));
  if (holder !== undefined) return failure('address-there', { address, group: keyOf(holder) });
  const chosen = chooseGroup(groups, group);
  if (!chosen.ok) return chosen;
  const words = chosen.value.slice(1);
  const precedingWord = words.findLast((word) => ipAddressOf(word.text) !== undefined) ?? words[0]!;
  return success({
    text: `${text.slice(0, precedingWord.to)} ${address}${text.slice(precedingWord.to)}`,
    group: keyOf(chosen.value),
  });
}

/**
 * Removes an address, even one that is too malformed to start. Problem codes: address-malformed, address-not-there,
 * address-names-group.
 */
export function removeAddress(text: string, address: string, group?: string): Result<HaresourcesEdit> {
  // Without this check, an argument that is not an address would match every resource that is not an address.
  if (ipAddressOf(address) === undefined)
    return failure('address-malformed', { address, reason: `${address} is not an IP address` });
  const groups = groupsOf(text).filter((words) => group === undefined || keyOf(words) === group);
  for (const words of groups) {
    const at = words.findIndex((word, index) => index > 0 && ipAddressOf(word.text) === ipAddressOf(address));
    if (at < 0) continue;
    if (at === 1) return failure('address-names-group', { address, group: keyOf(words) });
    const { from, to } = words[at]!;
    const before = text.slice(0, from).replace(/[ \t]+$/, '');
    return success({ text: before + text.slice(to), group: keyOf(words) });
  }
  return failure('address-not-there', { address, group: group ?? '' });
}

function chooseGroup(groups: readonly (readonly Word[])[], group: string | undefined): Result<readonly Word[]> {
  const keys = groups.map(keyOf).join(' ');
  if (group === undefined && groups.length !== 1) return failure('address-group-needed', { groups: keys });
  const chosen = groups.find((words) => group === undefined || keyOf(words) === group);
  return chosen === undefined ? failure('no-such-group', { group: group ?? '' }) : success(chosen);
}

/** Removes a prefix such as `IPaddr::`. */
const argumentOf = (word: string): string => word.replace(/^[A-Za-z0-9]+::/, '');

const keyOf = (words: readonly Word[]): string => words[1]?.text ?? '';

/**
 * Returns the IP address in `10.0.0.1/24/eth0`, `IPaddr::10.0.0.1/24` or `IPv6addr::2001:db8::1/64`, and undefined for
 * any other resource.
 */
function ipAddressOf(word: string): string | undefined {
  const match = /^(?:(?:IPaddr2?|IPv6addr)::)?([0-9a-fA-F.:]+)(?:\/|$)/.exec(word);
  const address = match?.[1] ?? '';
  return /^\d+\.\d+\.\d+\.\d+$/.test(address) || /:.*:/.test(address) ? address : undefined;
}

/** Returns the node and the resources of each group with their offsets in the text. Continued lines are joined. */
function groupsOf(text: string): Word[][] {
  const groups: Word[][] = [];
  let words: Word[] = [];
  let from = 0;
  for (const line of text.split('\n')) {
    const content = line.replace(/#.*$/, '');
    const isContinued = /\\\s*$/.test(content);
    for (const match of content.replace(/\\\s*$/, '').matchAll(/\S+/g))
      words.push({ text: match[0], from: from + match.index, to: from + match.index + match[0].length });
    from += line.length + 1;
    if (isContinued) continue;
    if (words.length > 1) groups.push(words);
    words = [];
  }
  return groups;
}
