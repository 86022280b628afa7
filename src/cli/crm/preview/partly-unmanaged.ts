/**
 * Builds the warning that the crm shell prints when a command unmanages only some members of a group, or puts only some
 * into maintenance. The cluster can still stop the later members, which may take the service down.
 */
import type { Cib } from '../../../core/cib/model.ts';

/**
 * Returns one warning for each affected group.
 *
 * @param ids - the resources that a command has just made unmanaged.
 * @param command - returns the command line that does the same for a whole group.
 */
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
        'the members before an unmanaged one stay with it, but those after it are stopped, which can take the service down. ' +
        `To include the whole group, run "${command(group.id)}".`,
    ];
  });
}
