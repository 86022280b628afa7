/**
 * Finds out after a commit whether resources will not start because fencing is enabled and there is no fence device. A
 * new pair is in that state, and its first resource would otherwise stay stopped without a word.
 */

import { md5 } from '../../../admin/preview/prepare-simulation.ts';
import { ask } from '../../../client/connection.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { canFenceWithoutCibDevice } from '../../../core/scheduler/cluster-state/nodes.ts';
import { readClusterState } from '../../../core/scheduler/cluster-state/read-cluster-state.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { ShellContext } from '../context/shell-context.ts';

/** Returns the warning if the commit from `before` to `after` has put another resource into that state. */
export async function missingFenceDevice(context: ShellContext, before: Cib, after: Cib): Promise<string | undefined> {
  // At a prompt, the preview has already said which resources will not start.
  if (context.prompt !== undefined && waitingForDevice(after).length > 0) return undefined;
  // The scheduler counts a deleted device for as long as the status has its history.
  const waiting = waitingForDevice({ ...after, status: { ...after.status, nodes: [] } });
  if (waiting.length === 0 || canFenceWithoutCibDevice(before)) return undefined;
  const known = new Set(waitingForDevice(before));
  if (waiting.every((id) => known.has(id))) return undefined;
  // The devices of ha.cf are not in the CIB.
  const status = await ask(context.system.directories.runDir, 'status', {});
  const hasDevice = status.ok && status.value.fencing?.devices.some(({ name }) => !isInCib(before, name)) === true;
  const { what, meaning, advice } = describe({ code: 'no-fence-device', fields: {} });
  return hasDevice ? undefined : `${what} ${meaning} ${advice}`;
}

/** The daemon may still list a device that this commit has deleted. */
const isInCib = ({ configuration }: Cib, name: string): boolean =>
  configuration.resources.some(({ id }) => id === name);

function waitingForDevice(cib: Cib): readonly string[] {
  const primitives = readClusterState(cib, { nowS: Math.floor(Date.now() / 1000), md5 }).primitives;
  return primitives.filter(({ options }) => options.unmanaged?.rule === 'no-fence-device').map(({ id }) => id);
}
