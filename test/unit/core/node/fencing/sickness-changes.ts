/** Builds the health attributes of both nodes for `nodeWith`. */
import {
  type Relief,
  reliefAttribute,
  type Sickness,
  settingAttribute,
  sicknessAttribute,
} from '../../../../../src/core/health/report.ts';
import { type Change, nodeWith } from '../node-changes.ts';

interface Health {
  readonly own?: Sickness['stage'];
  readonly peer?: Sickness['stage'];
  readonly relief?: Relief;
  /** The incarnation of the peer that has sent its attributes. */
  readonly generation?: number;
}

function attributesOf(stage: Sickness['stage'] | undefined): Map<string, string> {
  const attributes = new Map([[settingAttribute, '1 on']]);
  if (stage) attributes.set(sicknessAttribute, JSON.stringify({ kind: 'hungDisk', cause: 'the disk hangs', stage }));
  return attributes;
}

/** Unchanged, the peer reports that it is sick, and this node is healthy and has decided to fence it. */
export function sickPeer({ own, peer = 'sick', relief = 'fence', generation = 50 }: Health = {}): Change {
  const hidden = attributesOf(own).set(reliefAttribute, relief);
  const incoming = { generation, upTo: 1 };
  return { state: { attributes: { ...nodeWith().attributes, hidden, peerHidden: attributesOf(peer), incoming } } };
}
