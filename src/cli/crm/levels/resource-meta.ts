/** Meta attributes that say what a resource is to do. What its members say of their own would stand in the way, and goes. */
import { type Result, success } from '../../../core/base/result.ts';
import { findById, setAttribute } from '../../../core/cib/edit.ts';
import type { Cib, ResourceDefinition } from '../../../core/cib/model.ts';
import { noSuchObject } from '../context/shell-context.ts';

/** A tag stands for all that it names. Problem code `crm-no-such-object`. */
export function withMeta(cib: Cib, id: string, name: string, value: string | undefined): Result<Cib> {
  const tag = cib.configuration.tags.find((each) => each.id === id);
  if (tag !== undefined) {
    let changed: Result<Cib> = success(cib);
    for (const reference of tag.references) if (changed.ok) changed = withMeta(changed.value, reference, name, value);
    return changed;
  }
  const found = findById(cib, id);
  if (found === undefined || !/^(primitive|group|clone)$/.test(found.kind)) return noSuchObject(id, 'resource');
  const inside = membersOf(found.value as ResourceDefinition);
  const freed = inside.reduce((before, member) => setAttribute(before, member, 'meta', name, undefined), cib);
  return success(setAttribute(freed, id, 'meta', name, value));
}

function membersOf(resource: ResourceDefinition): readonly string[] {
  if (resource.kind === 'group') return resource.members.map(({ id }) => id);
  return resource.kind === 'clone' ? [resource.child.id, ...membersOf(resource.child)] : [];
}
