/** What the daemon knows of both nodes as the status section of a CIB, which is what the policy reads. */

import type { Attributes, Cib, NodeState, NvPair, Primitive, ResourceHistory } from '../core/cib/model.ts';
import { infinity } from '../core/cib/values.ts';
import { instanceOf } from '../core/config/crm-configuration.ts';
import {
  type CrmFailure,
  type CrmNode,
  type CrmPresence,
  type CrmQuestion,
  isDegradedResult,
} from '../core/node/crm-plan.ts';
import { attributesUnderCurrentNames } from '../core/node/groups/renaming/attribute-names.ts';
import { noCarrierAttribute } from '../core/scheduler/cluster-state/carrier.ts';
import { formerNodeAttribute } from '../core/scheduler/cluster-state/nodes.ts';
import { StatusEditor } from '../core/scheduler/simulation/status-editor.ts';
import { isRole, roleKey } from './resource-keys.ts';

export interface StatusOptions {
  readonly nowS: number;
  /** The digest of the parameters with which a resource runs: the present ones, or a restart would follow. */
  readonly digestOf: (resource: string, node: string, intervalMs: number, task: string) => string;
  /** With the time at which a resource was found dead. To the policy it is dead now, however long `failure-timeout` is over. */
  readonly isForPeople?: boolean;
}

const memberships: Readonly<Record<CrmNode['state'], Attributes | undefined>> = {
  member: { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' },
  joining: { in_ccm: 'true', crmd: 'online', join: 'down', expected: 'down' },
  leaving: { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' },
  gone: { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'down' },
  lost: { in_ccm: 'false', crmd: 'offline', join: 'member', expected: 'member' },
  never: undefined,
};

/** Of an agent that says that nothing runs, and of one that says that it has the role. */
const notRunning = 7;
const runningPromoted = 8;
/** Of a fail count that somebody has set: nothing has failed. */
const onlyCounted = 0;

/** What must have happened since its start for the role to be as it is. */
const actions: Readonly<Record<CrmPresence, readonly (readonly [task: string, rc: number])[]>> = {
  running: [['promote', 0]],
  outdated: [['promote', 0]],
  changing: [['promote', 0]],
  stopped: [],
  'start-failed': [['promote', 1]],
  'stop-failed': [
    ['promote', 0],
    ['demote', 1],
  ],
};
/** By whose name failures of a role are counted. */
const ofRole = { start: 'promote', stop: 'demote', monitor: 'monitor' } as const;

export function withStatus(configured: Cib, question: CrmQuestion, around: StatusOptions): Cib {
  const primitives = primitivesById(configured);
  const dc = configured.configuration.nodes.find(({ uname }) => uname === question.coordinator)?.id;
  const attributes = {
    ...configured.attributes,
    'have-quorum': question.quorum ? '1' : '0',
    ...(dc === undefined ? {} : { 'dc-uuid': dc }),
  };
  const called = Object.assign({}, ...question.nodes.map((node) => node.called)) as Readonly<Record<string, string>>;
  const states = [...question.nodes, ...formerNodes(configured, question)].flatMap(
    (node) => stateOf(configured, node, around.nowS, called) ?? [],
  );
  const draft = new StatusEditor({ ...configured, attributes, status: { nodes: states, tickets: [] } }, around.nowS);
  const secondOf = (ageMs: number): string => String(Math.floor(around.nowS - ageMs / 1000));
  for (const node of question.nodes)
    for (const [id, presence] of Object.entries({ ...stoppedAll(node.awaited), ...node.resources })) {
      // What is known of a role is added to what is known of its instance.
      if (isRole(id)) continue;
      const role = node.resources[roleKey(id)];
      const agent = agentIn(primitives, id);
      const record = (
        task: string,
        intervalMs: number,
        rc: number,
        expected = 0,
        said = {},
        isPending = false,
      ): void => {
        const more = { 'op-digest': around.digestOf(id, node.name, intervalMs, task), ...said };
        draft.record({
          node: node.name,
          resource: id,
          agent,
          task,
          intervalMs,
          rc,
          expected,
          extraAttributes: more,
          isPending,
        });
      };
      const begin = (task: string): void => record(task, 0, 0, 0, {}, true);
      const wayOf = (key: string) => (around.isForPeople === true ? node.underWay?.[key] : undefined);
      // In their order: what came after a failure tells what has become of it.
      const runs = presence === 'running' || presence === 'outdated';
      const past = node.failures.filter(
        (each) => each.resource === id && !isDegradedResult(each) && !(runs && isDeath(each, id)),
      );
      const isMissing = past.some(isOfProbe);
      for (const failure of past) {
        const { task, intervalMs, exitCode, ageMs, reason } = failure;
        if (task !== 'stop' && exitCode !== onlyCounted)
          record(task, intervalMs, exitCode, isOfProbe(failure) ? notRunning : 0, {
            'last-rc-change': secondOf(ageMs),
            ...reasonOf(reason),
          });
      }
      if (wayOf(id) === 'start') begin('start');
      else if (wayOf(id) === 'look') begin('monitor');
      else if (presence === 'running' || presence === 'outdated' || presence === 'changing') {
        // The last change of its role tells with which parameters it runs.
        const said = presence === 'outdated' ? { 'op-digest': 'of former parameters' } : {};
        record('start', 0, 0, 0, said);
        const way = wayOf(roleKey(id));
        if (way === undefined || way === 'stop')
          for (const [task, rc] of role === undefined ? [] : actions[role]) record(task, 0, rc, 0, said);
        if (way === 'start' || way === 'stop') begin(way === 'start' ? 'promote' : 'demote');
        if (wayOf(id) === 'stop') begin('stop');
      } else if (presence === 'stop-failed') {
        record('start', 0, 0);
        record('stop', 0, 1);
      } else if (presence === 'stopped' && isMissing) continue;
      else if (presence === 'stopped' && !past.some((each) => isDeath(each, id)))
        record('monitor', 0, notRunning, notRunning);
      else record('stop', 0, 0);
      // Only what has failed since it was started is a reason to start it anew; older failures count all the same.
      const dead = runs ? node.failures.find((each) => isDeath(each, id)) : undefined;
      const foundAt = (ageMs: number): object =>
        around.isForPeople === true ? { 'last-rc-change': secondOf(ageMs) } : {};
      if (dead !== undefined)
        record('monitor', dead.intervalMs, dead.exitCode, 0, { ...foundAt(dead.ageMs), ...reasonOf(dead.reason) });
      for (const complaint of runs ? node.failures : []) {
        const { resource, intervalMs, exitCode, ageMs, reason } = complaint;
        if (!isDegradedResult(complaint) || instanceOf(resource) !== id) continue;
        const said = { 'last-rc-change': secondOf(ageMs), ...reasonOf(reason) };
        record('monitor', intervalMs, exitCode, isRole(resource) ? runningPromoted : 0, said);
      }
      const lost = role === 'running' ? node.failures.find((each) => isDeath(each, roleKey(id))) : undefined;
      if (lost !== undefined) record('monitor', lost.intervalMs, lost.exitCode, runningPromoted);
    }
  return draft.finish();
}

/**
 * Nodes of the CIB that ha.cf does not name, after a rename for example. They can never join, so they count as cleanly offline. Without
 * a status the scheduler would wait for ever for their fencing.
 */
function formerNodes({ configuration }: Cib, { nodes }: CrmQuestion): CrmNode[] {
  return configuration.nodes
    .filter(({ uname, type }) => type !== 'remote' && !nodes.some(({ name }) => name === uname))
    .map(({ uname }) => ({
      name: uname,
      state: 'gone',
      resources: {},
      failures: [],
      attributes: { [formerNodeAttribute]: 'true' },
    }));
}

function agentIn(
  primitives: ReadonlyMap<string, Primitive>,
  id: string,
): Pick<Primitive, 'class' | 'provider' | 'type'> {
  const { class: standard = '', provider, type = '' } = primitives.get(primitiveIdOf(id)) ?? {};
  return { class: standard, ...(provider === undefined ? {} : { provider }), type };
}

/** As Pacemaker notes `shutdown-lock`: in the record that the node has of the resource. */
function awaitedHistory(configured: Cib, { awaited }: CrmNode, nowS: number): ResourceHistory[] {
  if (awaited === undefined) return [];
  const primitives = primitivesById(configured);
  return Object.entries(awaited).map(([id, ageMs]) => {
    const attributes = { 'shutdown-lock': String(Math.floor(nowS - ageMs / 1000)) };
    return { id, ...agentIn(primitives, id), attributes, operations: [] };
  });
}

const stoppedAll = (awaited: CrmNode['awaited'] = {}): Record<string, CrmPresence> =>
  Object.fromEntries(Object.keys(awaited).map((id) => [id, 'stopped']));

const reasonOf = (reason: string | undefined): object => (reason === undefined ? {} : { 'exit-reason': reason });

/** It could not run here, and was never started: not a failure that counts. */
const isOfProbe = ({ task, intervalMs, count }: CrmFailure): boolean =>
  task === 'monitor' && intervalMs === 0 && count === 0;

/** A resource that runs by its last start, and not by its monitor. */
function isDeath({ resource, task, isPresent }: CrmFailure, id: string): boolean {
  return resource === id && task === 'monitor' && isPresent === true;
}

function stateOf(
  configured: Cib,
  node: CrmNode,
  nowS: number,
  called: Readonly<Record<string, string>>,
): NodeState | undefined {
  const attributes = memberships[node.state];
  if (attributes === undefined) return undefined;
  const known = configured.configuration.nodes.find(({ uname }) => uname === node.name);
  const id = known?.id ?? node.name;
  const pairs = Object.entries({
    ...node.attributes,
    ...attributesUnderCurrentNames(known?.attributes ?? [], node.attributes, called),
    ...(node.state === 'leaving' ? { shutdown: String(nowS) } : {}),
    ...failureAttributes(node.failures, nowS),
    ...Object.fromEntries(Object.entries(node.noCarrier ?? {}).map(([key, how]) => [noCarrierAttribute(key), how])),
  }).map(([name, value]): NvPair => ({ id: `status-${id}-${name}`, name, value }));
  return {
    id,
    uname: node.name,
    attributes,
    transientAttributes: pairs.length === 0 ? [] : [{ id: `status-${id}`, pairs }],
    transientUtilization: [],
    history: awaitedHistory(configured, node, nowS),
  };
}

function failureAttributes(failures: readonly CrmFailure[], nowS: number): Record<string, string> {
  return Object.fromEntries(
    failures.flatMap((failure) => {
      if (isOfProbe(failure) || isDegradedResult(failure)) return [];
      const { resource, task, intervalMs, count, ageMs } = failure;
      const name = `${instanceOf(resource)}#${isRole(resource) ? ofRole[task] : task}_${intervalMs}`;
      return [
        [`fail-count-${name}`, count < infinity ? String(count) : 'INFINITY'],
        [`last-failure-${name}`, String(Math.floor(nowS - ageMs / 1000))],
      ];
    }),
  );
}

export const primitiveIdOf = (key: string): string => key.replace(/:\d+$/, '');

/** All but those of bundles. */
export function primitivesById({ configuration }: Cib): ReadonlyMap<string, Primitive> {
  const primitives = configuration.resources.flatMap((resource) => {
    const child = resource.kind === 'clone' ? resource.child : resource;
    return child.kind === 'primitive' ? [child] : child.kind === 'group' ? child.members : [];
  });
  return new Map(primitives.map((primitive) => [primitive.id, primitive]));
}
