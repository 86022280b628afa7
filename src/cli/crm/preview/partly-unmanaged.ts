/** Warns when only a part of a group is unmanaged, because the rest of it is still stopped and moved. */
import type { Cib } from '../../../core/cib/model.ts';

/** `ids`: the resources that a command has just made unmanaged. `command`: how to do the same for a whole group. */
export function partlyUnmanagedWarnings(
  { configuration }: Cib,
  ids: readonly string[],
  command: (group: string) => string,
): string[] {
  return configuration.resources.flatMap((resource) => {
    const group = resource.kind === 'clone' ? resource.child : resource;
    if (group.kind !== 'group' || ids.includes(group.id) || ids.includes(resource.id)) return [];
    const members = group.members.map(({ id }) => id);
    const named = members.filter((id) => ids.includes(id));
    if (named.length === 0 || named.length === members.length) return [];
    return [
      `This applies only to ${named.join(', ')}, not to the rest of the group ${group.id}. If heartbeat stops on its node, ` +
        'the managed members are stopped or moved while the unmanaged ones stay, which can take the service down. ' +
        `To leave the whole group alone, run "${command(group.id)}".`,
    ];
  });
}
