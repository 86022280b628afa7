/**
 * Lists the names that the messages between the daemon and the agent host have on the socket, where they differ from
 * those in the code (`host-messages.ts`). An agent host outlives an upgrade, so a name after `as` must never change.
 *
 * `as` gives the name on the socket, `fields` descends into an object, and `each` into the elements of a list. So the
 * message `{type: 'credentials', credentials}` is sent as `{type: 'voice', voice}`. The imported tables do the same for
 * the types that are nested in the messages. The agent host is the separate process that runs resource agents, and its
 * guardian stops them if the daemon dies or hangs.
 */

import { createMessageTranslation, type FormatNames, type Translation } from '../../core/base/format-names.ts';
import { agentCallsNames, hostHelloNames, operationNames, stopOrderNames } from '../../core/node/serialized-names.ts';

/** `HostSettings`, and the part of them that the host stores in `host-calls.json`. */
export const hostSettingsNames: FormatNames = { fields: { calls: agentCallsNames, stopOrder: stopOrderNames } };

const guardianSettings: FormatNames = { as: 'terms' };
const credentials: FormatNames = { as: 'voice' };
const operations: FormatNames = { each: operationNames };

/** Translates the messages of both directions. The `hello` of the daemon and that of the host share one entry. */
export const hostMessageNames: Translation = createMessageTranslation({
  hello: { fields: { guardianSettings, settings: hostSettingsNames, credentials, hello: hostHelloNames } },
  settings: { as: 'terms', fields: { guardianSettings, settings: hostSettingsNames } },
  credentials: { as: 'voice', fields: { credentials } },
  run: { fields: { operation: operationNames } },
  keep: { fields: { operations } },
  release: { fields: { operations } },
});
