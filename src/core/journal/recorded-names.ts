/**
 * Lists the events and effects that the journal records under other names than the code uses. `io/journal/line.ts`
 * translates each record when it writes or reads it, so all releases share one format and readers see only the names of
 * the code. `pairbeat replay --json` prints the recorded names. A name after `as` must never change.
 *
 * Checkpoints are translated differently, by version (`recording/former-names.ts`).
 *
 * The journal is the daemon's flight recorder of the events that its logic receives and the effects that it returns. In
 * the tables, a key is the name in the code, and `as` gives the name in the file. `fields` descends into an object, and
 * `each` into the elements of an array. For example, the event `stall` is written as `ownPause`. Imported values such
 * as `hostHelloNames` are tables of the same form. What the fields mean does not matter here.
 */

import { createMessageTranslation, type Translation } from '../base/format-names.ts';
import { crmConfigurationNames, crmPlanNames, hostHelloNames, operationNames } from '../node/serialized-names.ts';
import type { JournalRecord } from './records.ts';

/**
 * Steps that decide nothing, such as most keepalives and timers, are packed into compact records that are not
 * translated. So the event types of `mayBeQuiet` (`recording/quiet-steps.ts`) must not be listed here.
 */
export const recordedEvents: Translation = createMessageTranslation({
  boot: {
    fields: {
      hello: hostHelloNames,
      takenUnfenced: { as: 'takenOnSilence' },
      stopFailedAtPeer: { as: 'stuckAtPeer' },
    },
  },
  hostReady: { fields: { hello: hostHelloNames } },
  network: { fields: { reachability: { as: 'outlook' } } },
  planned: { fields: { plan: crmPlanNames } },
  command: { fields: { command: { fields: { reprobe: { as: 'looks' } } } } },
  reconfigure: {
    fields: {
      settings: {
        fields: { groups: { each: { fields: { exclusiveWith: { as: 'rivals' } } } }, crm: crmConfigurationNames },
      },
    },
  },
  stall: { as: 'ownPause' },
  guardianReport: { as: 'guardianSaid' },
  refusedPeer: { fields: { isDuplicate: { as: 'twin' } } },
  refusedHere: { fields: { isDuplicate: { as: 'twin' } } },
});

export const recordedEffects: Translation = createMessageTranslation({
  operation: { fields: { operation: operationNames } },
  keep: { fields: { operations: { each: operationNames } } },
  releaseAddresses: { fields: { operations: { each: operationNames } } },
  persistPeerGeneration: { fields: { incarnationId: { as: 'life' } } },
  guardianIdentity: { as: 'guardianVoice', fields: { identity: { as: 'voice' } } },
});

/** Returns the record with the recorded names (`encode`) or those of the code (`decode`). The input is not changed. */
export function translateRecord(record: JournalRecord, direction: keyof Translation): JournalRecord {
  if (record.kind !== 'event' && record.kind !== 'effect') return record;
  const translateEffect = recordedEffects[direction];
  // The record of a step has an `event` and its `effects`. A record of the kind `effect` has a single `effect`.
  const { event, effect, effects } = record as { event?: unknown; effect?: unknown; effects?: unknown };
  return {
    ...record,
    ...(event === undefined ? {} : { event: recordedEvents[direction](event) }),
    ...(effect === undefined ? {} : { effect: translateEffect(effect) }),
    ...(Array.isArray(effects) ? { effects: effects.map((held) => translateEffect(held)) } : {}),
  };
}
