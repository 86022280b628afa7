/** What `pairbeat add postgresql` can ask of a node. Here, "cluster" has PostgreSQL's meaning: one data directory. */
import type { Result } from '../../../../core/base/result.ts';
import type { InstallationHints } from '../../../../postgresql/server/types.ts';
import type { HostNetworks } from '../../init/host.ts';

/** Both nodes use the same paths. */
export interface Location {
  readonly version: number;
  readonly pgdata: string;
  readonly config: string;
  readonly bindir: string;
  readonly systemUser: string;
  /** Such as `main`, in Debian's layout. */
  readonly debianCluster?: string | undefined;
}

export interface Cluster extends Location {
  readonly port: number;
  readonly isRunning: boolean;
  readonly isStandby: boolean;
  readonly isStreaming: boolean;
  /** Absent if the data directory is empty. */
  readonly data?: { readonly systemId: string; readonly timeline: number } | undefined;
  /** Names some of the user's data. It is absent only if there is provably none. */
  readonly userData?: string | undefined;
}

export interface Survey {
  readonly networks: HostNetworks;
  /** The major versions that Debian's packages have installed, in ascending order. */
  readonly versions: readonly number[];
  readonly clusters: readonly Cluster[];
  /** The cluster that the request's hints name. */
  readonly named?: Cluster | undefined;
  /** The reasons why further clusters could not be examined. */
  readonly unusable: readonly string[];
  readonly isCommandRunning: boolean;
  /** The resource of a run that was neither finished nor undone. */
  readonly unfinished?: string | undefined;
}

export interface CollationLibrary {
  readonly name: 'glibc' | 'ICU';
  readonly version: string;
}

/** What a node needs to run a copy of the database. */
export interface Needs {
  readonly bytes: number;
  /** Files that are not copied. Those with a digest must also have the same content. */
  readonly files: readonly { readonly path: string; readonly digest?: string | undefined }[];
  readonly locales: readonly string[];
  /** Release 1.1.0 does not send them. */
  readonly collationLibraries?: readonly CollationLibrary[];
  readonly tablespaces: readonly string[];
}

export interface DependentUnits {
  /** The distribution's unit, which no longer starts after the set-up. */
  readonly server: string;
  /** Pairbeat starts these in its place. */
  readonly backups: readonly string[];
  readonly others: readonly string[];
}

export interface Description {
  readonly units?: DependentUnits | undefined;
  readonly needs: Needs;
  readonly unloggedTable?: string | undefined;
  readonly listenAddresses: string;
  readonly hbaFile: string;
  readonly admitsRemoteClients: boolean;
  /** The access rules that admit other hosts without a password. */
  readonly openRules?: readonly { readonly text: string; readonly isForNetwork: boolean }[];
  /** The replication slots that do not follow the primary. */
  readonly localSlots?: readonly string[];
}

/** The path is relative to the folder of postgresql.conf. The text is in Latin-1, and a directory has none. */
export interface SettingsFile {
  readonly path: string;
  readonly mode: number;
  readonly text?: string;
}

export interface Access {
  readonly nodeAddresses: readonly string[];
  readonly clientNetworks: readonly string[];
  readonly setsListenAddresses: boolean;
}

export interface PortTest {
  readonly port: number;
  readonly links: readonly { readonly own: string; readonly peer: string }[];
}

type Step<Input, Answer = void> = (input: Input) => Promise<Result<Answer>>;
type StepAt<Input = unknown, Answer = void> = Step<{ readonly location: Location } & Input, Answer>;

export interface NodeSteps {
  readonly survey: Step<{ readonly hints?: InstallationHints | undefined }, Survey>;
  readonly describe: StepAt<unknown, Description>;
  readonly checkReplica: StepAt<{ readonly needs: Needs; readonly setAside: readonly Location[] }>;
  readonly checkAddress: Step<{ readonly ip: string; readonly device: string }>;
  /** Runs on both nodes at once. `reached` has an entry for each link. */
  readonly testPort: Step<PortTest, { readonly reached: readonly boolean[]; readonly isInUse: boolean }>;
  readonly readSettings: StepAt<unknown, readonly SettingsFile[]>;
  /** Opens the undo log. Only the steps from here on change anything, and they fail without it. */
  readonly begin: StepAt<{ readonly resource: string }>;
  readonly create: StepAt<{ readonly port: number }>;
  readonly createRole: StepAt<{ readonly password: string }>;
  /** Refuses a cluster with user data, unless it has the system identifier `copyOf`. */
  readonly setAside: StepAt<{ readonly stamp: string; readonly copyOf?: string | undefined }>;
  readonly writeSettings: StepAt<{ readonly files: readonly SettingsFile[]; readonly stamp: string }>;
  /** Stops the server, keeps it from starting at boot, and edits its settings. */
  readonly takeOver: StepAt<{ readonly access: Access; readonly formerLock?: string | undefined }>;
  readonly finish: Step<object>;
  readonly undo: Step<object>;
}

export interface NodeContext {
  readonly node: string;
  readonly runDir: string;
  readonly stateDir: string;
  /** False under an agent host that has outlived an upgrade from a release without the agent. */
  readonly hasAgent: boolean;
}

export const replicationRole: string = 'pairbeat_replication';

export const labelOf = ({ version, debianCluster, pgdata }: Location): string =>
  debianCluster === undefined ? pgdata : `${version}/${debianCluster}`;

export const hasSeparateSettings = ({ config, pgdata }: Location): boolean => !config.startsWith(`${pgdata}/`);

export const keptDataPath = ({ pgdata }: Location, stamp: string): string => `${pgdata}.before-pairbeat-${stamp}`;

/** One level deeper, Debian's tools do not take the folder for a cluster. */
export const keptSettingsPath = ({ version, debianCluster }: Location, stamp: string): string =>
  `/etc/postgresql/${version}/before-pairbeat/${debianCluster}-${stamp}`;
