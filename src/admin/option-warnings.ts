/**
 * Finds the reasons why a meta attribute or cluster option that is about to be stored will not have the expected
 * effect. `crm resource meta`, `crm_resource` and `crm_attribute` print them as warnings. They store the value anyway,
 * because agents and scripts keep data of their own under unknown names.
 */

import { mistakenValuesIn } from '../core/cib/mistaken-values.ts';
import type { Cib, RawElement } from '../core/cib/model.ts';
import type { PairLocation } from '../core/cib/nvpairs.ts';
import { namesOf, type OptionScope, optionNamed, optionsByScope } from '../core/cib/options.ts';
import { settingsAddedBy, warningAbout } from '../core/cib/unsupported-settings.ts';
import { parseBoolean } from '../core/cib/values.ts';
import { nearestWord } from '../core/config/syntax/nearest.ts';
import { describe, describeLine } from '../messages/catalogue.ts';
import { type OptionAddress, readOption } from './resource-options.ts';
import { descendantsOf, findDefinition } from './resources.ts';

/** Returns ` (did you mean NAME?)`, or an empty string if no option of the scope has a similar name. */
function suggestionFor(scope: OptionScope, name: string): string {
  const nearest = nearestWord(name, optionsByScope[scope].flatMap(namesOf));
  return nearest === undefined ? '' : ` (did you mean ${nearest}?)`;
}

/** Warns of an unknown meta attribute, and of members of a group or clone whose own value overrides the new one. */
export function metaAttributeWarnings(cib: Cib, address: OptionAddress, value: string): readonly string[] {
  const { owner, kind, name } = address;
  if (kind !== 'meta') return [];
  if ((optionNamed('clone', name) ?? optionNamed('group', name)) === undefined)
    return [`${owner}: unknown attribute '${name}'${suggestionFor('clone', name)}. The cluster does not use it.`];
  const resource = findDefinition(cib, owner);
  return (resource === undefined ? [] : descendantsOf(resource)).flatMap(({ id }) => {
    const ownValue = readOption(cib, { ...address, owner: id });
    if (ownValue === undefined || ownValue.toLowerCase() === value.toLowerCase()) return [];
    return [
      `${id} has its own ${name}=${ownValue}, which can override the value of ${owner}. To remove it, run "crm resource meta ${id} delete ${name}".`,
    ];
  });
}

/** Returns the kind of options that a location holds. Agents store their own data in other property sets. */
function optionScopeOf({ scope, set = 'cib-bootstrap-options' }: PairLocation): OptionScope | undefined {
  if (scope === 'rsc_defaults') return 'clone';
  if (scope === 'op_defaults') return 'operation';
  return scope === 'crm_config' && set === 'cib-bootstrap-options' ? 'cluster' : undefined;
}

/**
 * Warns of a cluster option or default whose name is probably a mistake: it resembles a known option, or it is a node
 * attribute. Any other name is accepted silently, as in Pacemaker.
 */
export function unknownOptionWarning(location: PairLocation, name: string): string | undefined {
  const scope = optionScopeOf(location);
  if (scope === undefined || optionNamed(scope, name) !== undefined) return undefined;
  const consequence = 'It is stored, but the cluster does not use it.';
  if (scope === 'cluster' && (name === 'standby' || name === 'maintenance'))
    return `${name} is not a cluster option. ${consequence} To set it for a node, add --node.`;
  const suggestion = suggestionFor(scope, name);
  return suggestion === '' ? undefined : `${name} is not a known option${suggestion}. ${consequence}`;
}

/** Warns of the unsupported options and features, and the mistaken values, that a commit adds. The arguments are `<cib>` elements. */
export function unsupportedOptionWarnings(before: RawElement, after: RawElement): string[] {
  const options = settingsAddedBy(before, after).map((setting) => {
    const { what, meaning } = describe(warningAbout(setting));
    // A file accepts an unsafe option, because it may be meant for Pacemaker or for a simulation.
    return `${what} ${meaning}${setting.mark.isUnsafe ? ' A running cluster refuses a commit that adds it.' : ''}`;
  });
  const othersIn = (root: RawElement): string[] => [
    ...featureWarningsIn(root),
    ...mistakenValuesIn(root).map(({ problem }) => describeLine(problem)),
  ];
  const known = new Set(othersIn(before));
  return [...options, ...new Set(othersIn(after).filter((warning) => !known.has(warning)))];
}

/** Returns a warning for each granted ticket, and for each parameter that refers to a secret file of Pacemaker. */
function featureWarningsIn(element: RawElement, parent?: RawElement, owner?: RawElement): string[] {
  const { id = '', granted, name = '', value } = element.attributes;
  const isParameter = element.name === 'nvpair' && parent?.name === 'instance_attributes';
  if (element.name === 'ticket_state' && parseBoolean(granted) === true) return [ticketWarning(id)];
  if (isParameter && value === 'lrm://') {
    const fields = { resource: owner?.attributes['id'] ?? '', parameter: name };
    const { what, meaning } = describe({ code: 'cib-secret-in-file', fields });
    return [`${what} ${meaning}`];
  }
  return element.children.flatMap((child) => featureWarningsIn(child, element, parent));
}

export const ticketWarning = (name: string): string =>
  `Tickets are not supported. A running cluster ignores ${name}, and leaves resources that depend on a ticket stopped.`;
