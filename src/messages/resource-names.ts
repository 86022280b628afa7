/**
 * Keeps the daemon's internal names out of the texts of `catalogue.ts`. The daemon manages each resource of crm mode as
 * a group of one, and the Promoted role of `db` as a group called `db#promoted`. A user knows neither. The fields of a
 * problem keep the internal names.
 */
import type { Problem } from '../core/base/result.ts';
import { instanceOf, promotedSuffix } from '../core/config/crm-configuration.ts';

/** Shortens "{resource} in {group}" to one name if both are the same, as they always are in crm mode. */
export function withoutRepeatedName(template: string, { resource, group }: Problem['fields']): string {
  if (resource === undefined || instanceOf(String(resource)) !== instanceOf(String(group))) return template;
  return template
    .replace(/\{resource\} (?:(?:in|of) \{group\}|\(part of \{group\}\))/g, '{group}')
    .replace('{group} ({resource})', '{group}');
}

/** Writes `db#promoted` as "db (Promoted role)". In a quoted command it becomes `db`, which includes the role. */
export const withRoleNames = (text: string): string =>
  text.includes(promotedSuffix)
    ? text
        .replace(/"[^"]*"/g, (command) => command.replaceAll(promotedSuffix, ''))
        .replaceAll(promotedSuffix, ' (Promoted role)')
    : text;
