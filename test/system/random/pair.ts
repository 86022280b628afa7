/** What the cards and the judge know of a pair, on either kind of host. */
import type { WitnessServer } from '../../unit/io/witness/witness-server.ts';
import type { AnyHost, AnySite } from '../hosts/any-host.ts';
import { serviceAddress } from '../tasks/pair.ts';

export type Mode = 'crm' | 'haresources';
export type Protection = 'none' | 'strip' | 'etcd' | 'qnetd';

export interface PairPlan {
  readonly mode: Mode;
  readonly protection: Protection;
  readonly features: readonly string[];
}

/** What the judge sees of a service. It asks the hosts' kernels and the clients, and never a daemon. */
export interface Service<H extends AnyHost = AnyHost> {
  /** It is absent if a card delays the service on purpose. */
  answers?(): boolean | Promise<boolean>;
  /** One name for each part that must never be on both hosts. */
  partsOn(host: H): readonly (string | false)[] | Promise<readonly (string | false)[]>;
  /** A host that was away may lack its data. */
  readonly hasData?: true;
}

export interface RandomPair<S extends AnySite = AnySite> {
  readonly site: S;
  readonly plan: PairPlan;
  readonly witness: WitnessServer | undefined;
  readonly services: ReadonlyMap<string, Service>;
  /** For each feature, a check that throws if the feature has lost data or no longer works. */
  readonly checks: ReadonlyMap<string, () => Promise<unknown>>;
  /** The checks of what commands have acknowledged, by name. A later command may replace one. */
  readonly promises: Map<string, (host: AnyHost) => boolean | Promise<boolean>>;
  /** The factor for the judge's bounds. Hosts with their own kernels boot and start programs slowly. */
  readonly slowness: number;
}

export const hasVolume = ({ features }: PairPlan): boolean => features.includes('volume');

export const peerOf = ({ site: { hosts } }: RandomPair, host: AnyHost): AnyHost => hosts[host === hosts[0] ? 1 : 0];

export const serves = async (host: AnyHost): Promise<boolean> => host.hasPower && host.hasAddress(serviceAddress);

/** Returns the host that has the page's address, or else the first one. */
export const activeHost = async ({ site: { hosts } }: RandomPair): Promise<AnyHost> =>
  hosts[(await serves(hosts[1])) ? 1 : 0];
