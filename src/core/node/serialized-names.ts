/**
 * Lists the serialized names of those types that appear in several formats: the journal, the messages to the agent host and
 * the planner, and their files. The tables of these formats are composed from the ones here (`core/base/format-names.ts`
 * explains the notation). A name after `as` is read by other releases, and must never change.
 */

import type { FormatNames } from '../base/format-names.ts';

/** A `StopOrderTable`, in a property named `stopOrder`. */
export const stopOrderNames: FormatNames = { as: 'lettingGo', each: { fields: { dependsOn: { as: 'restsOn' } } } };

export const operationNames: FormatNames = { fields: { metaAttributes: { as: 'told' } } };

/** A record of `AgentCall`s. */
export const agentCallsNames: FormatNames = { each: { fields: { metaAttributes: { as: 'told' } } } };

export const hostHelloNames: FormatNames = { fields: { stopOrder: stopOrderNames } };

export const crmConfigurationNames: FormatNames = {
  fields: {
    resources: { each: { fields: { exclusiveWith: { as: 'rivals' }, isDisabled: { as: 'isSwitchedOff' } } } },
    stopOrder: stopOrderNames,
  },
};

export const crmPlanNames: FormatNames = { fields: { notifications: { as: 'notices' } } };
