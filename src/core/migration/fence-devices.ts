/** `stonith` and `stonith_host` lines as fence devices of a CIB. Parameters hold passwords: they go into the CIB and nowhere else. */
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

/** `name` makes an id that nobody has. */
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
      // The order of its words is known to the device alone.
      notes.push({ code: 'import-fence-line', fields: { type } });
      continue;
    }
    // Whoever uses the device switches off the other one.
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
