/**
 * Lists the names that the messages between the daemon and its planner have in the pipe, where they differ from those in the
 * code (`messages.ts`). After an upgrade, a running daemon may start a planner of the new release, so a name after `as` must
 * never change.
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
  // Only the question of this message has `underWay`, so `ask` needs no entry.
  situation: {
    fields: {
      situation: { fields: { nodes: { each: { fields: { underWay: { each: { values: { probe: 'look' } } } } } } } },
    },
  },
  configured: { fields: { configured: configuredNames } },
  planned: { fields: { plan: crmPlanNames } },
});
