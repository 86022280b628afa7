/** Tries every order of intents, attempts, cancellations and lost or late keepalives around the real rule. */
import { describe, expect, it } from 'vitest';
import { answerTo, type IntentStatement, noStatement } from '../../../../../src/core/node/fencing/intent-state.ts';

interface Node {
  readonly own: IntentStatement;
  readonly askedVersion: number;
  readonly heard: IntentStatement;
  /** A keepalive of the peer that is delayed for any time. */
  readonly delayed: IntentStatement;
}
type Pair = readonly [Node, Node];
type Rule = typeof answerTo;

/** This is enough for an attempt, its end, and a second request. */
const versionsMax = 4;

function* movesOf(rule: Rule, node: Node, peer: Node, hasLowerName: boolean): Generator<Node> {
  const { own, delayed } = node;
  const announce = (changes: Partial<IntentStatement>): Node => ({
    ...node,
    own: { ...own, ...changes, version: own.version + 1 },
  });
  const read = (statement: IntentStatement): Node => ({
    ...node,
    heard: statement,
    delayed: noStatement,
    own: { ...own, ack: statement.version },
  });
  yield read(peer.own);
  if (delayed !== noStatement) yield read(delayed);
  else if (!hasLowerName) yield { ...node, delayed: peer.own };
  if (own.intent.kind === 'wants' && answerOf(rule, node, hasLowerName) === 'proceed')
    yield { ...announce({ intent: { kind: 'acts' } }), askedVersion: 0 };
  if (own.version >= versionsMax) return;
  if (own.mayActLate) yield announce({ mayActLate: false });
  if (own.intent.kind === 'none')
    for (const attempts of hasLowerName ? [0, 1] : [0])
      yield { ...announce({ intent: { kind: 'wants', attempts } }), askedVersion: own.version + 1 };
  else yield { ...announce({ intent: { kind: 'none' }, mayActLate: isDangerous(node) }), askedVersion: 0 };
}

const isDangerous = ({ own }: Node): boolean => own.intent.kind === 'acts' || own.mayActLate;

function answerOf(rule: Rule, { own: { intent }, askedVersion, heard }: Node, hasLowerName: boolean): string {
  if (intent.kind !== 'wants') return 'idle';
  return rule({ version: askedVersion, attempts: intent.attempts }, heard, hasLowerName);
}

function isDeadlocked(rule: Rule, pair: Pair): boolean {
  return pair.every(
    (node, at) =>
      !isDangerous(node) &&
      node.heard.version === pair[1 - at]!.own.version &&
      answerOf(rule, node, at === 0) === 'wait',
  );
}

function explore(rule: Rule): 'both off' | 'deadlock' | 'safe' {
  const idle: Node = { own: noStatement, askedVersion: 0, heard: noStatement, delayed: noStatement };
  const pairs = new Map<string, Pair>([['', [idle, idle]]]);
  const add = (pair: Pair): unknown => pairs.set(JSON.stringify(pair), pair);
  for (const pair of pairs.values()) {
    if (pair.every(isDangerous)) return 'both off';
    if (isDeadlocked(rule, pair)) return 'deadlock';
    const [first, second] = pair;
    for (const next of movesOf(rule, first, second, true)) add([next, second]);
    for (const next of movesOf(rule, second, first, false)) add([first, next]);
  }
  return 'safe';
}

describe('two nodes in contact that want to fence each other', { timeout: 0 }, () => {
  it('never both have a command at a device, and never both wait', () => {
    expect(explore(answerTo)).toBe('safe');
  });

  it.each<[string, Rule]>([
    ['the acknowledgement', (own, theirs, isLower) => answerTo({ ...own, version: 0 }, theirs, isLower)],
    ['the wait for a late effect', (own, theirs, isLower) => answerTo(own, { ...theirs, mayActLate: false }, isLower)],
    ['the order of the names', (own, theirs) => answerTo(own, theirs, true)],
  ])('are both switched off without %s', (_name, rule) => {
    expect(explore(rule)).toBe('both off');
  });

  it('both wait if neither goes first', () => {
    expect(explore((own, theirs) => answerTo(own, theirs, false))).toBe('deadlock');
  });
});
