/** Makes the XML that gives the resources of `LostData` their former settings and constraints, once a command has added them. */
import { isDeepStrictEqual } from 'node:util';
import { completeIds, operationId } from '../../../core/cib/ids.ts';
import type { Cib, NvSet, Operation, Primitive, ResourceDefinition } from '../../../core/cib/model.ts';
import { printCib } from '../../../core/cib/xml.ts';
import { findDefinition } from '../../resources.ts';
import type { LostData } from '../features.ts';

/** `cibadmin --modify` merges by ID. So the unconditional values lose their IDs, and get those that the command gives. */
function merged(sets: readonly NvSet[], omitted: readonly string[] = []): NvSet[] {
  const isPlain = ({ rule, idRef }: NvSet): boolean => rule === undefined && idRef === undefined;
  const all = sets.filter(isPlain).flatMap(({ pairs }) => pairs);
  const pairs = all
    .filter((pair) => !omitted.includes(pair.name ?? ''))
    .filter((pair) => pair.name === undefined || pair === all.find(({ name }) => name === pair.name))
    .map(({ id, ...pair }) => pair);
  return [...(sets.length > 0 ? [{ pairs }] : []), ...sets.filter((set) => !isPlain(set)).map(({ id, ...set }) => set)];
}

const isSameAction = (one: Operation, other: Operation): boolean =>
  one.name === other.name &&
  /^(Promoted|Master)$/.test(one.attributes['role'] ?? '') === (other.attributes['role'] === 'Promoted');

function settingsOf(saved: Primitive, { params, operations }: LostData['added'][number]): Primitive {
  const idOf = (one: Operation): string | undefined => {
    const added = operations.find((other) => saved.operations.find((own) => isSameAction(own, other)) === one);
    return added && operationId(saved.id, added.name, added.interval);
  };
  // Without its agent, the primitive is invalid on its own. So cibadmin fails unless the command has added it.
  const { class: _class, provider: _provider, type: _type, template: _template, ...rest } = saved;
  return {
    ...rest,
    params: merged(saved.params, params),
    meta: merged(saved.meta),
    operations: saved.operations.map(({ id: _, ...one }, at) => {
      const id = idOf(saved.operations[at]!);
      return id === undefined ? one : { ...one, id };
    }),
  };
}

export function lostSettings(saved: Cib, restored: Cib, lost: readonly LostData[]): string {
  const resources = lost.flatMap(({ added, clone }) =>
    added.map((one, at): ResourceDefinition => {
      const child = settingsOf(findDefinition(saved, one.id) as Primitive, one);
      const parent = findDefinition(saved, clone);
      if (at > 0 || parent?.kind !== 'clone') return child;
      return { ...parent, id: `${one.id}-clone`, legacyMaster: false, meta: merged(parent.meta), child };
    }),
  );
  const constraints = saved.configuration.constraints.filter(
    (one) => !restored.configuration.constraints.some((kept) => isDeepStrictEqual(one, kept)),
  );
  const text = printCib(completeIds({ ...saved, configuration: { ...saved.configuration, resources, constraints } }));
  const sections = /<resources>.*(<\/constraints>|<constraints\/>)/s.exec(text)?.[0];
  // A database that was converted from another agent had its own name for the clone.
  return lost.reduce(
    (xml, { added, clone }) => xml.replaceAll(`"${clone}"`, `"${added[0]!.id}-clone"`),
    `<configuration>\n${sections}\n</configuration>\n`,
  );
}
