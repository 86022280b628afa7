/**
 * Classifies the messages that an administrator's scripts write to Heartbeat's FIFO. The daemon calls
 * `readScriptMessage` for each. Some become commands. Those of the protocol between the nodes are refused, because they
 * could forge this node's state. All others are sent to the cluster unchanged, for the hooks on both nodes.
 */

import { failure, type Problem, type Result, success } from '../../base/result.ts';
import { type Message, textOf } from '../../transport/codec/message.ts';
import { isAttributeName } from '../attributes/attributes.ts';
import type { AttributeChange } from '../attributes/attributes-state.ts';
import type { NodeCommand } from '../events.ts';
import type { StandbyScope } from '../groups/command-types.ts';
import { askedGroups } from '../haresources/handover-scope.ts';

/**
 * What a message asks for: a command of the daemon, a change of the node list (`nodes`), a node's weight or site
 * (`node`), or a permanent attribute.
 */
export type ScriptRequest =
  | { readonly kind: 'command'; readonly command: NodeCommand }
  | { readonly kind: 'nodes'; readonly verb: 'addNode' | 'deleteNode'; readonly nodes: readonly string[] }
  | { readonly kind: 'node'; readonly node: string; readonly weight?: string; readonly site?: string }
  | { readonly kind: 'permanent'; readonly change: PermanentChange };

/** Sets a permanent node attribute or, without `node`, a cluster option. */
export interface PermanentChange {
  readonly node?: string;
  /** The ID of the attribute set in the CIB, if it matters. */
  readonly set?: string;
  readonly name: string;
  readonly value: string;
}

/** Limits that are ample for a script and keep the message small. */
const fieldsMax = 32;
const bytesMax = 8192;

/**
 * Returns the request that a message stands for. Types and fields that begin with `pb` are Pairbeat's own:
 * `pbattribute` sets a transient attribute, and `pbpermanent` a permanent one. The verb `say` sends a message
 * unchanged.
 */
export function readScriptMessage(message: Message): Result<ScriptRequest> {
  const type = textOf(message, 't') ?? '';
  switch (type) {
    case 'ask_resources':
      // `info=me` is what `hb_standby` writes: "take my resources". The other values are later phases of the handover,
      // which only the daemon may send.
      return textOf(message, 'info') === 'me' ? handover(message, 'standby') : refused(type, 'protocol');
    case 'hb_takeover':
      return handover(message, 'takeover');
    case 'pbattribute':
      return success({ kind: 'command', command: { verb: 'attribute', ...attributeIn(message) } });
    case 'pbpermanent': {
      const change = permanentIn(message);
      return change === undefined ? refused(type, 'attribute') : success({ kind: 'permanent', change });
    }
    case 'addnode':
    case 'delnode':
      return success({ kind: 'nodes', verb: type === 'addnode' ? 'addNode' : 'deleteNode', nodes: nodesIn(message) });
    case 'setweight':
    case 'setsite': {
      const value = textOf(message, type === 'setweight' ? 'weight' : 'site') ?? '';
      const named = { kind: 'node', node: textOf(message, 'node') ?? '' } as const;
      return success(type === 'setweight' ? { ...named, weight: value } : { ...named, site: value });
    }
    default: {
      const problem = checkScriptMessage(message);
      return problem === undefined
        ? success({ kind: 'command', command: { verb: 'say', message } })
        : { ok: false, problem };
    }
  }
}

/** Returns why a script may not send this message to the cluster, or `undefined` if it may. */
export function checkScriptMessage(message: Message): Problem | undefined {
  const type = textOf(message, 't') ?? '';
  if (!/^[A-Za-z][A-Za-z0-9_-]{0,63}$/.test(type)) return refused(type, 'type').problem;
  if (reservedTypes.has(type) || reservedPrefixes.some((prefix) => type.startsWith(prefix)))
    return refused(type, 'protocol').problem;
  // The peer would read `pb` fields as this node's resource states, in a message of any type.
  const forged = message.fields.find(({ name }) => name.startsWith('pb'));
  if (forged !== undefined) return refused(type, 'field').problem;
  // Only text is accepted. `opaqueType` marks a field of one of Heartbeat's other types, which holds raw content.
  if (message.fields.some(({ value, opaqueType }) => typeof value !== 'string' || opaqueType !== undefined))
    return refused(type, 'binary').problem;
  const bytes = message.fields.reduce((sum, { name, value }) => sum + name.length + value.length, 0);
  return message.fields.length > fieldsMax || bytes > bytesMax ? refused(type, 'size').problem : undefined;
}

/** The message types of the daemons and of Heartbeat's own clients. */
const reservedTypes: ReadonlySet<string> = new Set(
  `status starting resource shutdone ask_resources hb_takeover ip-request ip-request-resp reqnodes repnodes addnode
   delnode stonith ifstat query-cstatus respond-cstatus num_ping_nodes abort_giveup you_are_dead start_outdate
   outdate_rc crmd attrd cib stonithd stonith-ng lrmd pengine te quorum`.split(/\s+/),
);
/** The prefixes of Heartbeat's unsequenced messages, its client API, Pairbeat's messages and the membership layer. */
const reservedPrefixes = ['NS_', 'hbapi-', 'pb', 'ccm', 'CCM'] as const;

const scopes: Readonly<Record<string, StandbyScope>> = { all: 'all', local: 'local', foreign: 'foreign' };

/**
 * Builds a standby or takeover command. `rsc_hold` selects this node's own groups (`local`), the peer's (`foreign`) or
 * all, and an optional list of group names narrows that.
 */
function handover(message: Message, verb: 'standby' | 'takeover'): Result<ScriptRequest> {
  const scope = scopes[textOf(message, 'rsc_hold') ?? ''];
  if (scope === undefined) return refused(textOf(message, 't') ?? '', 'scope');
  const groups = askedGroups(message);
  return success({ kind: 'command', command: { verb, scope, ...(groups === undefined ? {} : { groups }) } });
}

/**
 * Reads the message that attrd_updater and crm_attribute write when an agent calls them. `delay` is the dampening
 * delay, `keep` makes it the attribute's default, and `hidden` makes the attribute private. Without `value`, the
 * attribute is deleted. Dampening means that a change takes effect only after the delay.
 */
function attributeIn(message: Message): AttributeChange & { readonly node?: string } {
  const node = textOf(message, 'node');
  const value = textOf(message, 'value');
  const delayMs = Number(textOf(message, 'delay') ?? Number.NaN);
  return {
    ...(node === undefined ? {} : { node }),
    name: textOf(message, 'name') ?? '',
    ...(value === undefined ? {} : { value }),
    ...(Number.isSafeInteger(delayMs) && delayMs >= 0 ? { delayMs } : {}),
    ...(textOf(message, 'keep') === undefined ? {} : { keepsDelay: true }),
    ...(textOf(message, 'hidden') === undefined ? {} : { isHidden: true }),
  };
}

function permanentIn(message: Message): PermanentChange | undefined {
  const [name, value, node, set] = ['name', 'value', 'node', 'set'].map((field) => textOf(message, field));
  if (name === undefined || value === undefined || !isAttributeName(name) || value.includes('\n')) return undefined;
  return { name, value, ...(node === undefined ? {} : { node }), ...(set === undefined ? {} : { set }) };
}

function nodesIn(message: Message): readonly string[] {
  return (textOf(message, 'nodelist') ?? '').split(' ').filter((name) => name !== '');
}

/** Builds the refusal. `reason` is a keyword for the check that failed. */
function refused(messageType: string, reason: string): { readonly ok: false; readonly problem: Problem } {
  return failure('script-message-refused', { messageType, reason });
}
