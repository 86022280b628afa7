/** Tells the peer's manager which backup units this node has, and stores the peer's list for the time when it is down. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { PairFacts } from '../../core/agent-kit/resident.ts';
import { replaceDurably } from '../../durable/files.ts';
import { attempt } from '../server/outcome.ts';
import { isBackupUnit } from './backup-units.ts';

export interface PeerUnits {
  readonly self: string;
  readonly name: string;
  readonly isRunning: boolean;
  readonly units: readonly string[];
}

/** Returns undefined while the daemon does not run. */
export type ExchangeUnits = (own: readonly string[]) => Promise<PeerUnits | undefined>;

export interface AttributeLink {
  facts(): PairFacts | undefined;
  attribute(node: string, name: string): string | undefined;
  publish(self: string, name: string, value: string, isPrivate: boolean): unknown;
}

const unitsMax = 16;
const none = 'none';

export function unitExchange(link: AttributeLink, resource: string, stateDirectory: string): ExchangeUnits {
  const file = join(stateDirectory, 'backup-units-of-peer');
  return async (own) => {
    const pair = link.facts();
    const instance = pair?.instances.find(({ name }) => name === resource);
    if (pair === undefined || instance === undefined) return undefined;
    const attribute = `pairbeat-backup-units-${instance.id}`;
    link.publish(pair.self, attribute, own.slice(0, unitsMax).join(' ') || none, true);
    const stored = await readFile(file, 'utf8').catch(() => none);
    const list = link.attribute(pair.peer, attribute) ?? stored;
    if (list !== stored) await attempt(() => replaceDurably(file, list, 0o600));
    return {
      self: pair.self,
      name: pair.peer,
      isRunning: pair.peerIs === 'up' && instance.peerStoppedAtVersion === undefined,
      units: list.split(' ', unitsMax).filter(isBackupUnit),
    };
  };
}
