/** The request to `pairbeat add postgresql`, and the plan that follows from it. */
import type { ServiceAddress } from '../../setup-files.ts';
import type { Both } from '../init/host.ts';
import type { Database } from './configured.ts';
import type { Access, Cluster, DependentUnits } from './node/steps.ts';

export interface AddRequest {
  readonly address: ServiceAddress;
  /** `[VERSION/]NAME` in Debian's layout, or the path of a data directory. */
  readonly cluster?: string | undefined;
  readonly name?: string | undefined;
  readonly allow: readonly string[];
  readonly discardsUnlogged?: boolean | undefined;
  readonly isStrict: boolean;
}

export interface DataPlan {
  readonly cluster: Cluster;
  readonly origin:
    | { readonly kind: 'new' | 'existing' }
    | { readonly kind: 'converted'; readonly former: Database; readonly keepsReplica: boolean };
  /** The peer's clusters that are in the way. */
  readonly setAside: readonly Cluster[];
}

export interface AddressPlan extends ServiceAddress {
  /** The resource that follows the primary: the address, or its group. */
  readonly resource: string;
  /** `attached` means that it already follows the database which is converted. */
  readonly state: 'new' | 'existing' | 'attached';
}

export interface AddPlan extends DataPlan {
  readonly nodes: Both<string>;
  readonly resource: string;
  readonly clone: string;
  readonly address: AddressPlan;
  /** The addresses on which each node is reached for replication. */
  readonly hosts: Both<readonly string[]>;
  readonly access: Access;
  readonly unloggedTable: string | undefined;
  readonly hbaFile: string;
  readonly units: DependentUnits | undefined;
  /** The access rules that admit other hosts without a password. */
  readonly openRules: readonly string[];
  /** The replication slots that do not follow the primary. */
  readonly localSlots: readonly string[];
  readonly bytes: number;
  readonly isStrict: boolean;
  /** Part of the names of the directories that are set aside. */
  readonly stamp: string;
}
