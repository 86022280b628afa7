/**
 * `move`, `ban`, `clear`. A move needs a constraint while it goes on, and a constraint that is forgotten keeps the resource from ever
 * coming back. So it goes again when the resource has arrived, unless that would send it back at once: then it stays, and that is message.
 */

import { pairNodesOf } from '../../../admin/nodes.ts';
import { previewCluster } from '../../../admin/preview/preview.ts';
import { activeNodesOf, movableRoleOf } from '../../../admin/resource-locations.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { findById, removeById } from '../../../core/cib/edit.ts';
import type { Cib, LocationConstraint } from '../../../core/cib/model.ts';
import { parseDurationMs } from '../../../core/cib/values.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../context/command.ts';
import { printWarning } from '../context/output.ts';
import { type CibSnapshot, noSuchObject } from '../context/shell-context.ts';
import { commitChange } from './commit-change.ts';
import { waitUntilSettled } from './wait.ts';

export async function move(call: Call): Promise<number> {
  const asked = wordsOf(call);
  if (!asked.ok) return call.refuse(asked.problem);
  const { id, node, forMs, isSticky } = asked.value;
  const snapshot = await call.context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const { cib } = snapshot.value;
  const target = targetOf(cib, id, node);
  if (!target.ok) return call.refuse(target.problem);
  const source = await call.context.source();
  if (!source.ok) return call.refuse(source.problem);
  const { role } = movableRoleOf(cib, id);
  const preferring = withConstraint(cib, { ...preference(id, target.value, forMs), role });
  const arrived = wouldRunOn(preferring, id, target.value);
  if (source.value.isLive && !arrived)
    return call.refuse({ code: 'crm-cannot-move', fields: { resource: id, node: target.value } });
  const passes = source.value.isLive && forMs === undefined && !isSticky && !call.context.options.dryRun;
  if (!passes) {
    const until = forMs === undefined ? `until "crm resource clear ${id}"` : `for ${asked.value.forText}`;
    const message = `${id} is kept on ${target.value} ${until} (constraint cli-prefer-${id}).\n`;
    return commitChange(call, () => success({ cib: preferring, message, data: { resource: id, node: target.value } }));
  }
  return moveOnce(call, snapshot.value, preferring, { id, node: target.value });
}

async function moveOnce(
  call: Call,
  before: CibSnapshot,
  preferring: Cib,
  { id, node }: { readonly id: string; readonly node: string },
): Promise<number> {
  const { context, request } = call;
  const done = await context.commit(before, preferring, request, { skipUndo: true });
  if (!done.ok) return call.refuse(done.problem);
  printWarning(context, done.value.notice);
  // Whatever comes of it, and also when somebody presses Ctrl-C: nothing is left behind.
  const settled = done.value.isHeldUp === true ? exitCodes.ok : await waitUntilSettled(call);
  const now = await context.read();
  if (!now.ok) return call.refuse(now.problem);
  const without = withoutOurs(now.value.cib, id);
  const { role, nodes } = movableRoleOf(now.value.cib, id);
  const isThere = nodes.includes(node);
  const what = role === 'Promoted' ? 'is promoted' : 'runs';
  if (isThere && !wouldRunOn(without, id, node))
    return call.answer(
      { resource: id, node, constraint: `cli-prefer-${id}` },
      `${id} ${what} on ${node}, and would go back at once: the constraint cli-prefer-${id} stays until "crm resource clear ${id}".\n`,
    );
  const cleared = await context.commit(now.value, without, request, { skipUndo: true });
  if (!cleared.ok) return call.refuse(cleared.problem);
  if (isThere) return call.answer({ resource: id, node }, `${id} ${what} on ${node} now. Nothing was left behind.\n`);
  return settled === exitCodes.ok ? call.refuse({ code: 'crm-did-not-move', fields: { resource: id, node } }) : settled;
}

export async function ban(call: Call): Promise<number> {
  const asked = wordsOf(call);
  if (!asked.ok) return call.refuse(asked.problem);
  const { id, node, forMs, forText } = asked.value;
  return commitChange(call, (cib) => {
    if (findById(cib, id) === undefined) return noSuchObject(id, 'resource');
    const from = node ?? activeNodesOf(cib, id)[0];
    if (from === undefined) return failure('crm-runs-nowhere', { resource: id });
    if (!cib.configuration.nodes.some(({ uname }) => uname === from)) return noSuchObject(from, 'node');
    const until = forMs === undefined ? `until "crm resource clear ${id}"` : `for ${forText}`;
    const constraint = limited(
      { ...bare, id: `cli-ban-${id}-on-${from}`, resource: id, node: from, score: '-INFINITY' },
      `${id}-on-${from}`,
      forMs,
    );
    return success({ cib: withConstraint(cib, constraint), message: `${id} is kept off ${from} ${until}.\n` });
  });
}

export function clear(call: Call): number | Promise<number> {
  const [id, node] = call.words;
  if (id === undefined) return call.misuse('A resource is missing');
  return commitChange(call, (cib) => {
    // What a move has left behind goes with or without its resource.
    const isKnown = findById(cib, id) !== undefined || oursIn(cib, id).length > 0;
    if (!isKnown) return noSuchObject(id, 'resource');
    const ours = oursIn(cib, id).filter((each) => node === undefined || each.includes(node));
    const cleared = ours.reduce(removeById, cib);
    const message = ours.length === 0 ? `There was nothing to clear for ${id}.\n` : `Removed: ${ours.join(', ')}.\n`;
    return success({ cib: cleared, message, data: { removed: ours } });
  });
}

interface Asked {
  readonly id: string;
  readonly node?: string;
  readonly forMs?: number;
  readonly forText?: string;
  readonly isSticky: boolean;
}

/** A lifetime may also stand as crmsh has it, `PT1H` or `1h` behind the node. */
function wordsOf({ words }: Call): Result<Asked> {
  const rest = words.filter((word) => !/^(--sticky|force|--force|--for)$/.test(word));
  const [id, ...others] = rest;
  if (id === undefined) return failure('usage', { reason: 'A resource is missing.' });
  const forText = others.find((word) => parseDurationMs(word) !== undefined && /^(PT|P\d|\d)/.test(word));
  const forMs = forText === undefined ? undefined : parseDurationMs(forText);
  const node = others.find((word) => word !== forText);
  return success({
    id,
    isSticky: words.includes('--sticky'),
    ...(node === undefined ? {} : { node }),
    ...(forMs === undefined || forText === undefined ? {} : { forMs, forText }),
  });
}

function targetOf(cib: Cib, id: string, node: string | undefined): Result<string> {
  if (findById(cib, id) === undefined) return noSuchObject(id, 'resource');
  const names = pairNodesOf(cib);
  const here = movableRoleOf(cib, id).nodes;
  const target = node ?? names.find((name) => !here.includes(name));
  if (target === undefined || !names.includes(target)) return noSuchObject(target ?? 'the other node', 'node');
  return here.includes(target) ? failure('crm-runs-there', { resource: id, node: target }) : success(target);
}

function wouldRunOn(cib: Cib, id: string, node: string): boolean {
  const preview = previewCluster(cib);
  return preview.ok && movableRoleOf(preview.value.simulation.applied.cib, id).nodes.includes(node);
}

const bare = { kind: 'location', role: 'Started', sets: [], rules: [] } as const;

const preference = (id: string, node: string, forMs: number | undefined): LocationConstraint =>
  limited({ ...bare, id: `cli-prefer-${id}`, resource: id, node, score: 'INFINITY' }, id, forMs);

/** For a time: then the node stands in a rule that ends by itself. */
function limited(constraint: LocationConstraint, name: string, forMs: number | undefined): LocationConstraint {
  if (forMs === undefined) return constraint;
  const kind = constraint.id.startsWith('cli-ban') ? 'ban' : 'prefer';
  const { node = '', score = '', ...others } = constraint;
  const end = new Date(Date.now() + forMs).toISOString().replace(/\.\d+Z$/, 'Z');
  return {
    ...others,
    rules: [
      {
        kind: 'rule',
        id: `cli-${kind}-rule-${name}`,
        score,
        booleanOp: 'and',
        expressions: [
          {
            kind: 'attribute',
            id: `cli-${kind}-expr-${name}`,
            attribute: '#uname',
            operation: 'eq',
            value: node,
            type: 'string',
          },
          { kind: 'date', id: `cli-${kind}-lifetime-end-${name}`, operation: 'lt', end },
        ],
      },
    ],
  };
}

function withConstraint(cib: Cib, constraint: LocationConstraint): Cib {
  const { configuration } = removeById(withoutOurs(cib, constraint.resource ?? ''), constraint.id);
  return { ...cib, configuration: { ...configuration, constraints: [...configuration.constraints, constraint] } };
}

const oursIn = ({ configuration }: Cib, id: string): string[] =>
  configuration.constraints
    .map((constraint) => constraint.id)
    .filter(
      (each) => each === `cli-prefer-${id}` || each === `cli-standby-${id}` || each.startsWith(`cli-ban-${id}-on-`),
    );

const withoutOurs = (cib: Cib, id: string): Cib => oursIn(cib, id).reduce(removeById, cib);
