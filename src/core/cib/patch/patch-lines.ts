/**
 * Prints a patch for people, as `crm_shadow --diff` does. A line begins with `--` for a deletion, `++` for a new
 * element, `+~` for a move and `+` for changed attributes.
 */
import type { RawElement } from '../model.ts';
import { writeXml } from '../xml/write.ts';
import { versionNames } from './create-patch.ts';

export const patchLines = (patch: RawElement): string[] => patch.children.flatMap(linesOf);

function linesOf({ name, attributes, children }: RawElement): string[] {
  if (name === 'version')
    return children.map(
      (side) =>
        `Diff: ${side.name === 'source' ? '---' : '+++'} ${versionNames.map((part) => side.attributes[part]).join('.')}`,
    );
  const { operation, path, position } = attributes;
  if (operation === 'delete') return [`-- ${path}`];
  if (operation === 'move') return [`+~ ${path} moved to offset ${position}`];
  if (operation === 'create') {
    const lines = children.flatMap((child) => writeXml(child).trimEnd().split('\n'));
    return lines.map((line, index) => (index === 0 ? `++ ${path}: ${line}` : `++ ${line}`));
  }
  const listed = (children[0]?.children ?? []).map((change) => change.attributes);
  const set = listed
    .filter((change) => change['operation'] === 'set')
    .map((change) => `@${change['name']}=${change['value']}`);
  const unset = listed.filter((change) => change['operation'] === 'unset').map((change) => `@${change['name']}`);
  return [
    ...(set.length > 0 ? [`+  ${path}:  ${set.join(', ')}`] : []),
    ...(unset.length > 0 ? [`-- ${path}:  ${unset.join(', ')}`] : []),
  ];
}
