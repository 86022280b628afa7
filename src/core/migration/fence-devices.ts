/**
 * Converts the `stonith` and `stonith_host` lines of ha.cf into fence devices of a CIB, for `pairbeat import`
 * (import-cib.ts).
 *
 * Each line becomes a primitive of the class stonith. A device for one node also gets a location constraint that keeps
 * it off that node. The parameters can contain passwords, so they go only into the CIB and never into a note.
 */
import type { LocationConstraint, Primitive } from '../cib/model.ts';
import { fenceKindOf, fenceProgramOf } from '../config/fencing/fence-device.ts';
import type { FenceLine } from '../config/parse/fence-line.ts';
import { emptyAttributeSets, toNvSets } from './attribute-sets.ts';
import type { ImportNote } from './import-note.ts';

export interface FenceDevices {
  readonly devices: readonly Primitive[];
  readonly constraints: readonly LocationConstraint[];
  readonly remarks: readonly ImportNote[];
}

/** @param uniqueId - returns an unused ID that is based on its argument. */
export function importFenceLines(
  lines: readonly FenceLine[],
  nodes: readonly string[],
  uniqueId: (base: string) => string,
): FenceDevices {
  const devices: Primitive[] = [];
  const constraints: LocationConstraint[] = [];
  const notes: ImportNote[] = [];
  for (const { host, type, parameters } of lines) {
    if (parameters?.form !== 'named') {
      // Only the device knows the meaning of positional parameters, so they cannot be converted.
      notes.push({ code: 'import-fence-line', fields: { type } });
      continue;
    }
    // `stonith_host` names the node that uses the device, so the target is its peer.
    const target = host === '*' ? undefined : nodes.find((node) => node !== host);
    const id = uniqueId(target === undefined ? `fence-${fenceProgramOf(type)}` : `fence-${target}`);
    const { values } = parameters;
    const namesItsTargets = Object.keys(values).some((key) => /^(pcmk_host_|hostlist$|hostname$)/.test(key));
    devices.push({
      ...emptyAttributeSets,
      kind: 'primitive',
      id,
      class: 'stonith',
      type: fenceKindOf(type) === 'agent' ? fenceProgramOf(type) : type,
      params: toNvSets({ ...values, ...(target === undefined || namesItsTargets ? {} : { pcmk_host_list: target }) }),
      operations: [],
    });
    if (target === undefined) continue;
    const placement = { resource: id, node: target, score: '-INFINITY' };
    constraints.push({ kind: 'location', id: uniqueId(`not-itself-${id}`), ...placement, sets: [], rules: [] });
  }
  return { devices, constraints, remarks: notes };
}
