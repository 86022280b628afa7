/** An attribute of the node on which `remove` was typed. It lasts until the services are started, so a record from a backup finds none. */
import { type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { readAttribute, withAttributeChanges } from '../../attributes.ts';
import { findDefinition } from '../../resources.ts';
import type { TaskContext } from '../runner/task.ts';
import { awaitCib, checkOnline, waitFor } from '../runner/wait.ts';

const markName = 'pairbeat-removing';
const joinWaitMs = 15_000;

const markPlace = ({ configuration }: Cib, node: string) =>
  ({ scope: 'nodes', nodeId: configuration.nodes.find(({ uname }) => uname === node)?.id ?? node }) as const;

export const setMark = ({ pair }: TaskContext, value: string | undefined): Promise<Result<unknown>> =>
  pair.changeCib((cib) =>
    success(withAttributeChanges(cib, [{ location: markPlace(cib, pair.nodes[0]), name: markName, value }])),
  );

export const isMarked = (cib: Cib, node: string, ids: readonly string[]): boolean =>
  readAttribute(cib, markPlace(cib, node), markName) === ids.join();

export const isDeleted = (cib: Cib, ids: readonly string[]): boolean => ids.every((id) => !findDefinition(cib, id));

/** A restored host has the CIB of its backup until it has joined its peer. */
export const awaitJoin = (context: TaskContext): Promise<unknown> =>
  awaitCib(context).then(() => waitFor(context, joinWaitMs, () => checkOnline(context.pair)));
