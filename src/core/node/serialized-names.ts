/**
 * Lists the serialized names of those types that appear in several formats: the journal, the messages to the agent host
 * and the planner, and their files. The tables of these formats are composed from the ones here
 * (`core/base/format-names.ts` explains the notation). A name after `as` is read by other releases, and must never
 * change.
 *
 * In the notation, `fields` lists an object's properties by their names in the code, `as` is a property's name in the
 * format, and `each` applies to every element of an array or record. So `{ metaAttributes: {} }` of an operation is
 * written as `{ told: {} }`. The names after `as` are merely what earlier releases called these properties. The agent
 * host is the process that runs resource agents, and the planner the one that runs the scheduler.
 */

import type { FormatNames } from '../base/format-names.ts';

/** For the table that says which resources must stop before which, in a property named `stopOrder`. */
export const stopOrderNames: FormatNames = { as: 'lettingGo', each: { fields: { dependsOn: { as: 'restsOn' } } } };

export const operationNames: FormatNames = { fields: { metaAttributes: { as: 'told' } } };

/** For the agent definitions of crm mode, by name. */
export const agentCallsNames: FormatNames = { each: { fields: { metaAttributes: { as: 'told' } } } };

/** For the agent host's greeting to a daemon. */
export const hostHelloNames: FormatNames = { fields: { stopOrder: stopOrderNames } };

export const crmConfigurationNames: FormatNames = {
  fields: {
    resources: { each: { fields: { exclusiveWith: { as: 'rivals' }, isDisabled: { as: 'isSwitchedOff' } } } },
    stopOrder: stopOrderNames,
  },
};

export const crmPlanNames: FormatNames = { fields: { notifications: { as: 'notices' } } };
