/**
 * Parses haresources, in which each line defines one group: the preferred node, then the resources in start order.
 *
 *  node1 192.168.1.100/24/eth0 nginx
 *
 * A line that ends in a space and `\` continues on the next line. A `#` starts a comment that extends to the end of the
 * whole continued line, as was observed with Heartbeat 3.0.6. The first resource is the group's key, by which commands
 * and the peer identify it.
 */

import { isNonEmpty } from '../../base/non-empty.ts';
import type { NodeName } from '../../base/types.ts';
import { groupKey, nodeName } from '../../base/types.ts';
import type { Place, Reporter } from '../findings.ts';
import { wholeFile } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import { clusterAddressGroups, clusterAddressType, readClusterAddress } from '../resources/cluster-address.ts';
import { groupsMax } from '../resources/groups-max.ts';
import type { Line, Word } from '../syntax/lexer.ts';
import { maxLineLength, splitLines, splitWords, withoutComment } from '../syntax/lexer.ts';
import { nearestNode } from '../syntax/nearest-node.ts';
import { addressOf, EarlierGroups, type ParsedGroup } from './earlier-groups.ts';
import { isReadable } from './ha-cf.ts';
import { parseResource } from './resource.ts';
import { checkRoutes } from './route.ts';
import { checkSourceAddresses } from './source-address.ts';

export type { ParsedGroup };

/** Returns the groups of the file. If `nodes` is empty because ha.cf names none, node names are not checked. */
export function parseHaresources(
  text: string,
  nodes: readonly NodeName[],
  host: HostFacts,
  reporter: Reporter,
): ParsedGroup[] {
  const groups = new EarlierGroups();
  for (const parts of logicalLines(text, reporter)) {
    const group = parseGroup(parts, groups, nodes, host, reporter);
    if (group !== undefined)
      for (const part of splitClusterAddress(group, groups.all, nodes, reporter)) groups.add(part);
  }
  // A file whose groups all have errors is not reported as empty as well.
  const hasErrors = reporter.findings.some(({ file, severity }) => file === 'haresources' && severity === 'error');
  if (groups.all.length === 0 && !hasErrors) reporter.report('groups-missing', wholeFile('haresources'));
  if (groups.all.length > groupsMax)
    reporter.report('groups-too-many', wholeFile('haresources'), { count: groups.all.length, limit: groupsMax });
  return groups.all;
}

/** Yields the physical lines of each logical line. A comment line between groups is skipped, even if it ends in `\`. */
function* logicalLines(text: string, reporter: Reporter): Generator<Line[]> {
  let parts: Line[] = [];
  for (const line of splitLines('haresources', text)) {
    // `isReadable` reports a line that is too long or has a control character.
    if (!isReadable(line, reporter)) continue;
    if (parts.length === 0 && /^[ \t\f\v]*#/.test(line.text)) continue;
    parts.push(line);
    if (line.text.endsWith('\\') && !tooLong(parts)) continue;
    yield parts;
    parts = [];
  }
  if (parts.length > 0) yield parts;
}

function tooLong(parts: readonly Line[]): boolean {
  return parts.reduce((sum, part) => sum + part.text.length, 0) > maxLineLength;
}

/** Returns the words of a logical line up to the first `#`, each with its position in its physical line. */
function groupWords(parts: readonly Line[], reporter: Reporter): Word[] {
  const words: Word[] = [];
  for (const [position, part] of parts.entries()) {
    const isContinued = position < parts.length - 1 || part.text.endsWith('\\');
    const text = isContinued ? part.text.slice(0, -1) : part.text;
    // Heartbeat's daemon takes the whole first word as the node name, including any backslash or `#` in it.
    const isBackslashInNodeName = words.length === 0 && /^[ \t\f\v]*[^ \t\f\v]*\\$/.test(part.text);
    const line = { ...part, text: isBackslashInNodeName ? part.text : text };
    const nodeNameWithHash = words.length === 0 ? /^[ \t\f\v]*[^ \t\f\v#]+#[^ \t\f\v]*/.exec(part.text) : null;
    if (nodeNameWithHash !== null) return splitWords({ ...part, text: nodeNameWithHash[0] }, 'blank');
    for (const word of splitWords(withoutComment(line), 'blank')) words.push({ ...word, source: part.text });
    if (!line.text.includes('#')) continue;
    // The comment also swallows the continuation lines, which the user probably did not intend.
    if (position < parts.length - 1) {
      const hash = {
        ...words[0]!,
        line: part.number,
        column: part.text.indexOf('#') + 1,
        length: 1,
        source: part.text,
      };
      reporter.report('continuation-in-comment', hash);
    }
    break;
  }
  return words;
}

function parseGroup(
  parts: readonly Line[],
  groups: EarlierGroups,
  nodes: readonly NodeName[],
  host: HostFacts,
  reporter: Reporter,
): ParsedGroup | undefined {
  const [first, ...words] = groupWords(parts, reporter);
  if (first === undefined) return undefined;
  const owner = nodeName(first.text);
  if (nodes.length > 0 && !nodes.includes(owner)) {
    const fields = {
      node: first.text.slice(0, 120),
      nodes: nodes.join(', '),
      nearest: nearestNode(owner, nodes) ?? '',
    };
    reporter.report('resource-node-unknown', first, fields);
  }
  const last = words.at(-1);
  // A backslash remains as a word if a space follows it, so that the line was not continued.
  if (last?.text === '\\') {
    reporter.report('continuation-broken', last);
    words.pop();
  }
  const key = words[0];
  if (key === undefined) {
    reporter.report('group-empty', first, { node: owner });
    return undefined;
  }
  const duplicate = checkKey(
    key,
    words,
    groups.matching(
      key.text,
      words.map(({ text }) => text),
    ),
    reporter,
  );
  const resources = words
    .map((word) => parseResource(word, host, reporter))
    .filter((resource) => resource !== undefined);
  // The address of an `IPsrcaddr` resource must be valid, and an earlier resource of the group should configure it.
  checkSourceAddresses(words, resources, reporter);
  checkRoutes(words, resources, host, reporter);
  if (!duplicate) checkShared(words, owner, groups, reporter);
  // Every resource of the line has been reported as an error.
  if (!isNonEmpty(resources)) return undefined;
  return { group: { key: groupKey(key.text), index: groups.all.length, owner, resources }, words };
}

/**
 * Replaces the group of a `CLUSTERIP` address, which both nodes serve at once, by one group for each of its parts: the
 * shares of the clients, and the role of answering ARP. Other groups are returned unchanged.
 */
function splitClusterAddress(
  parsed: ParsedGroup,
  before: readonly ParsedGroup[],
  nodes: readonly NodeName[],
  reporter: Reporter,
): readonly ParsedGroup[] {
  const { group, words } = parsed;
  const resource = group.resources.find(({ kind, type }) => kind === 'script' && type === clusterAddressType);
  const address = resource === undefined ? undefined : readClusterAddress(resource.args);
  if (resource === undefined || address?.ok !== true) return [parsed];
  const word = words.find(({ text }) => text === resource.written)!;
  const otherResource = words.find((other) => other !== word);
  if (otherResource !== undefined) {
    reporter.report('cluster-address-alone', otherResource, { resource: otherResource.text.slice(0, 120) });
    return [parsed];
  }
  const groups = clusterAddressGroups(resource, address.value, group.owner, nodes, group.index);
  const duplicate = before.find((other) => groups.some(({ key }) => key === other.group.key));
  if (duplicate !== undefined) {
    const isReported = reporter.findings.some(({ severity, line }) => severity === 'error' && line === word.line);
    if (!isReported) reporter.report('group-twice', word, { key: address.value.ip, line: duplicate.words[0]!.line });
    return [];
  }
  return groups.map((part) => ({ group: part, words: [word] }));
}

/** Reports duplicate and ambiguous group keys. Returns true if a group with this key already exists. */
function checkKey(key: Word, words: readonly Word[], groups: readonly ParsedGroup[], reporter: Reporter): boolean {
  for (const other of groups) {
    const otherKey = other.words[0]!;
    if (otherKey.text === key.text) {
      reporter.report('group-twice', key, { key: key.text, line: otherKey.line });
      return true;
    }
    // Heartbeat finds a group by searching the file for its key with grep, so each dot matches any character.
    if (other.words.some((word) => matchesAsPattern(key.text, word.text))) {
      reporter.report('group-ambiguous', key, { key: key.text, line: otherKey.line });
    }
    const hit = words.find((word) => matchesAsPattern(otherKey.text, word.text));
    if (hit !== undefined) reporter.report('group-ambiguous', hit, { key: otherKey.text, line: hit.line });
  }
  return false;
}

function matchesAsPattern(key: string, text: string): boolean {
  return (
    key.length === text.length && [...key].every((character, index) => character === '.' || character === text[index])
  );
}

/**
 * Reports resources that also occur in an earlier group. An address in groups of different nodes is an error, because
 * both nodes would configure it.
 */
function checkShared(words: readonly Word[], owner: NodeName, groups: EarlierGroups, reporter: Reporter): void {
  for (const word of words) {
    // One `CLUSTERIP` line yields several groups, but gets only one finding.
    const lines = new Set<number>();
    for (const other of groups.withResource(word.text)) {
      const place = findShared(word, other);
      if (place === undefined || lines.has(place.line)) continue;
      lines.add(place.line);
      const address = addressOf(word.text);
      if (address !== undefined && other.group.owner !== owner) {
        reporter.report('address-in-two-groups', word, { address, line: place.line });
      } else if (word !== words[0] || place !== other.words[0]) {
        // The condition leaves out two groups that both begin with this resource. Their keys are compared by
        // `checkKey`.
        reporter.report('resource-twice', word, { resource: word.text, line: place.line });
      }
    }
  }
}

function findShared(word: Word, other: ParsedGroup): Place | undefined {
  // The same MailTo resource may appear in every group.
  if (word.text.startsWith('MailTo::')) return undefined;
  const address = addressOf(word.text);
  return other.words.find((candidate) =>
    address === undefined ? candidate.text === word.text : addressOf(candidate.text) === address,
  );
}
