/**
 * The crm commands that set the intended state of whole resources through a meta attribute: `start`, `stop`, `promote`
 * and `demote` (`target-role`), `manage` and `unmanage` (`is-managed`), and `maintenance`. They only change the
 * configuration. If the scheduler would not reach the requested state, the answer says what is in the way.
 *
 * `commitChange` reads the CIB, applies its callback, commits the result, and prints the `message` and `warnings`.
 * `data` holds the fields of the JSON output.
 */
import { isPromotable } from '../../../admin/resource-locations.ts';
import {
  setMaintenance,
  setManaged,
  setMetaOnResources,
  stillUnmanaged,
  withMembers,
} from '../../../admin/resource-options.ts';
import { expandTags } from '../../../admin/resources.ts';
import { failure, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import type { Role } from '../../../core/cib/values.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { Call } from '../context/command.ts';
import { obstacleText } from '../preview/obstacle.ts';
import { partlyUnmanagedWarnings } from '../preview/partly-unmanaged.ts';
import { type CibChange, commitChange } from './commit-change.ts';

const roleMessages: Readonly<Record<Role, string>> = {
  Started: 'may run',
  Stopped: 'is to be stopped',
  Promoted: 'may be promoted',
  Unpromoted: 'is not to be promoted',
};

export function setTargetRole(call: Call, role: Role): Promise<number> {
  const { words } = call;
  return commitChange(call, (cib) => {
    const ids = expandTags(cib, words);
    if (!ids.ok) return ids;
    const needsPromotable = role === 'Promoted' || role === 'Unpromoted';
    const unsuitable = needsPromotable ? ids.value.find((id) => !isPromotable(cib, id)) : undefined;
    if (unsuitable !== undefined) return failure('crm-not-promotable', { resource: unsuitable });
    // This also removes `target-role` from the members of a group or clone, where it would override the new value.
    const changed = setMetaOnResources(cib, ids.value, 'target-role', role);
    if (!changed.ok) return changed;
    // `obstacleText` runs the scheduler on the new CIB. The text is empty if the resource would reach the role.
    const obstacles = ids.value.map((id) => obstacleText(changed.value, id, role));
    const message = `${words.join(', ')} ${roleMessages[role]}.\n${obstacles.join('')}`;
    return success({ cib: changed.value, message, data: { resources: words }, keeps: withMembers(cib, ids.value) });
  });
}

export function changeManaged(call: Call, isManaged: boolean): Promise<number> {
  const ids = call.words;
  const data = { resources: ids };
  return commitChange(call, (cib) => {
    const changed = setManaged(cib, ids, isManaged);
    if (!changed.ok) return changed;
    if (isManaged) return success({ ...managedAgain(changed.value, ids), data });
    // Unmanaging only some members of a group gives a warning, which suggests this command for the whole group.
    const warnings = partlyUnmanagedWarnings(cib, ids, (group) => `crm resource unmanage ${group}`);
    return success({ cib: changed.value, message: `${ids.join(', ')} is unmanaged.\n`, data, warnings });
  });
}

/** @param commandFor - returns the same command for a whole group, for the warning about a single member. */
export function changeMaintenance(
  call: Call,
  ids: readonly string[],
  isOn: boolean,
  commandFor: (group: string) => string,
): Promise<number> {
  return commitChange(call, (cib) => {
    const changed = setMaintenance(cib, ids, isOn);
    if (!changed.ok) return changed;
    if (!isOn) return success(managedAgain(changed.value, ids));
    const message = `${ids.join(', ')} is in maintenance: it is not started, stopped, monitored or taken over.\n`;
    const dryRunNote = 'A resource in maintenance is not started, stopped, monitored or taken over.\n';
    return success({
      cib: changed.value,
      message,
      dryRunNote,
      warnings: partlyUnmanagedWarnings(cib, ids, commandFor),
    });
  });
}

/** Reports success, or warns that another setting, such as maintenance mode, still keeps a resource unmanaged. */
function managedAgain(cib: Cib, ids: readonly string[]): CibChange {
  const unmanaged = stillUnmanaged(cib, ids);
  if (unmanaged.length === 0) return { cib, message: `${ids.join(', ')} is managed again.\n` };
  const { what, advice } = describe({ code: 'crm-still-unmanaged', fields: { resources: unmanaged.join(', ') } });
  return { cib, message: '', warnings: [`${what} ${advice}`] };
}
