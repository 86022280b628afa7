/** Reads from the properties of `systemctl show` how a unit relates to others. */
import type { UnitDefinition } from '../../ports/service-manager.ts';

export const definitionProperties: string =
  'Id,UnitFileState,TriggeredBy,Restart,After,Requires,BindsTo,Wants,Upholds,Triggers,Accept,ConsistsOf,BoundBy';

export function parseUnitDefinition(unit: string, output: string): UnitDefinition {
  const value = (property: string): string => new RegExp(`^${property}=(.*)$`, 'm').exec(output)?.[1] ?? '';
  const units = (...properties: string[]): string[] =>
    properties.flatMap((property) => value(property).match(/\S+/g) ?? []).map(unquoted);
  const id = value('Id') || unit;
  const started = new Set(units('Requires', 'BindsTo', 'Wants', 'Upholds'));
  const parts = units('ConsistsOf', 'BoundBy').filter((name) => started.has(name));
  // A timer may also trigger a target of the whole machine, such as reboot.target.
  const triggered = units('Triggers').filter((name) => /\.(service|mount)$/.test(name));
  return {
    id,
    restartsItself: !['', 'no'].includes(value('Restart')),
    isEnabled: value('UnitFileState') === 'enabled',
    triggeredBy: units('TriggeredBy'),
    after: units('After'),
    requires: units('Requires', 'BindsTo'),
    subunits: [...new Set([...triggered, ...parts])].filter((name) => name !== 'heartbeat.service'),
    ...(value('Accept') === 'yes' && { instancePrefix: id.replace(/(@.*)?\.socket$/, '@') }),
  };
}

/** In a list, systemctl quotes a name that has a backslash. */
const unquoted = (word: string): string => (word.startsWith('"') ? word.slice(1, -1).replaceAll('\\\\', '\\') : word);
