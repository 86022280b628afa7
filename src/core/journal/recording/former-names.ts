/**
 * Lists the properties and values of `NodeState` that have been renamed, so that the checkpoints of older journals still
 * restore and their digests can still be compared (checkpoint.ts applies the list, with the functions of renaming.ts).
 *
 * To rename a field, append one line. Never change, reorder or remove a released line: a checkpoint records how many lines
 * existed when it was written, and only the later ones are applied to it, in order. So `in` uses the names that were current
 * when its line was added. Lines under `options` also apply to the settings of a recorded `reconfigure` event. Other events
 * and all effects are not translated, so their properties cannot be renamed.
 *
 * Examples:
 *   { in: 'peer', from: 'old', to: 'new' }                        renames a property
 *   { in: 'groups.*.monitor', from: 'old', to: 'part.new' }       moves it into a sub-object, for every group
 *   { in: 'handover', property: 'phase', from: 'old', to: 'new' } renames a string value
 */
import type { Rename } from './renaming.ts';

export const formerNames: readonly Rename[] = [
  { in: '', from: 'life', to: 'membership' },
  { in: '', from: 'reportSaid', to: 'published.report' },
  { in: '', from: 'reportContent', to: 'published.reportContent' },
  { in: '', from: 'listsSaid', to: 'published.listsDigest' },
  { in: '', from: 'listsAtVersion', to: 'published.listsVersion' },
  { in: '', from: 'ackSent', to: 'published.ack' },
  { in: '', from: 'digestSent', to: 'published.configurationDigest' },
  { in: '', from: 'holdSent', to: 'published.heldClasses' },
  { in: '', from: 'statusSent', to: 'published.status' },
  { in: '', from: 'addressesSent', to: 'published.addresses' },
  { in: '', from: 'attributesSent', to: 'published.attributes' },
  { in: '', from: 'peerStatusTold', to: 'published.peerStatus' },
  { in: '', from: 'marksRecorded', to: 'persisted.takenUnfenced' },
  { in: '', from: 'stuckRecorded', to: 'persisted.stopFailedAtPeer' },
  { in: '', from: 'unmanagedRecorded', to: 'persisted.unmanaged' },
];
