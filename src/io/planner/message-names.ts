/**
 * Lists the names that the messages between the daemon and its planner have in the pipe, where they differ from those
 * in the code (`messages.ts`). After an upgrade, a running daemon may start a planner of the new release, so a name
 * after `as` must never change.
 *
 * `as` gives the name of a message type or property in the pipe, `fields` descends into an object, `each` into the
 * elements of a list, and `values` renames string values. So `{type: 'requestSituation'}` is sent as `{type: 'look'}`.
 * The planner is the process in crm mode that stores the CIB and runs the scheduler.
 */

import { createMessageTranslation, type FormatNames, type Translation } from '../../core/base/format-names.ts';
import { agentCallsNames, crmConfigurationNames, crmPlanNames } from '../../core/node/serialized-names.ts';

/** `Configured`, which is also kept in a file (`last-configured.ts`). */
export const configuredNames: FormatNames = {
  fields: {
    configuration: crmConfigurationNames,
    calls: agentCallsNames,
    alerts: { each: { fields: { eventKinds: { as: 'hears' } } } },
  },
};

/** Translates the messages of both directions. */
export const plannerMessageNames: Translation = createMessageTranslation({
  pair: { fields: { pair: { fields: { peerIncarnation: { as: 'peerLife' } } } } },
  pendingAttributes: { as: 'owed', fields: { attributes: { as: 'owed' } } },
  requestSituation: { as: 'look' },
  // A situation is the state of both nodes, and `underWay` lists the operations in progress on a node. The message
  // `ask` carries the same state without that list, so it needs no entry.
  situation: {
    fields: {
      situation: { fields: { nodes: { each: { fields: { underWay: { each: { values: { probe: 'look' } } } } } } } },
    },
  },
  configured: { fields: { configured: configuredNames } },
  planned: { fields: { plan: crmPlanNames } },
});
