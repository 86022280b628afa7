/** Lists what each feature does in `remove`, `remove --all`, `replace`, `patch` and `restore`. Every part is required. */
import type { DataFeature } from '../../core/agent-kit/traits.ts';
import type { Result } from '../../core/base/result.ts';
import type { Cib, Operation } from '../../core/cib/model.ts';
import type { ClusterModel, ClusterResource } from '../../protocol/cluster-model.ts';
import { lostDatabases, lostVolumes } from './backup/lost-data.ts';
import { fencingDissolution, witnessDissolution } from './dissolve/protection.ts';
import { dissolveStep as dissolveFiles, restoreStep as restoreFiles } from './files/lifecycle.ts';
import { databaseRemoval, type RemovedDatabase } from './postgresql/lifecycle.ts';
import type { DataPlans, ReplacePlan, ReplaceSituation } from './replace/check.ts';
import { databaseReplacement } from './replace/database.ts';
import type { OnHost } from './replace/login.ts';
import { fencingReplacement, witnessReplacement } from './replace/protection.ts';
import { volumeReplacement } from './replace/volume.ts';
import type { HostServices } from './resources/hand-over.ts';
import type { Both, RunningPair } from './runner/running-pair.ts';
import type { Notes, TaskContext, TaskStep } from './runner/task.ts';
import { type RemovedVolume, volumeFolders, volumeRemoval } from './volume/lifecycle.ts';
import { dissolveStep as dissolveWeb, restoreStep as restoreWeb } from './web/lifecycle.ts';

export type RemovedData = RemovedDatabase | RemovedVolume;

interface UsersOfData {
  /** Receives the units that must stay stopped, because their data is missing. */
  readonly blocked: Set<string>;
  enable(unit: string): Promise<Result<unknown>>;
}

/** Gives the primary's copy of replicated data to systemd. */
export interface RemovalPart<One extends RemovedData = RemovedData> {
  readonly kind: One['kind'];
  /** Returns undefined for a resource of another feature. */
  find(cib: Cib, id: string): Omit<One, 'node'> | undefined;
  /** Returns the node whose copy is kept. */
  keeperOf(id: string, state: ClusterResource | undefined): Result<string>;
  describe(one: One): string;
  /** Returns the input of `start`, which travels to the host that keeps the data. */
  handOver(ones: readonly One[], usersOf: (id: string) => string[]): Partial<HostServices>;
  start(pair: RunningPair, node: string, services: HostServices, users: UsersOfData): Promise<Result<unknown>[]>;
  /** Runs when both nodes have stopped the resource. */
  release?(pair: RunningPair, one: One, node: string): Promise<Result<unknown>>;
  lastStep?(ones: readonly One[], context: TaskContext, hostOf: (notes: Notes, one: One) => string): TaskStep;
  report(one: One, node: string, other: string, notes: Notes): string[];
}

export interface Protection {
  readonly hasWitness: boolean;
  readonly hasFencing: boolean;
}

export interface DissolutionPart {
  beforeResources?(context: TaskContext): TaskStep;
  afterResources?(context: TaskContext, protection: Protection): TaskStep[];
  /** Returns what is left for the administrator to do. */
  remaining?(protection: Protection, notes: Notes): string[];
}

export interface ReplacementPart {
  plan?(situation: ReplaceSituation): Promise<Result<Partial<DataPlans>>>;
  describe?(plan: ReplacePlan): string[];
  /** These steps run before the daemon starts on the new host. */
  beforeStart?(plan: ReplacePlan, context: TaskContext, onHost: OnHost): TaskStep[];
  afterStart?(plan: ReplacePlan, context: TaskContext): TaskStep[];
  report?(plan: ReplacePlan): string[];
}

export type DataReplacementPart = ReplacementPart & Required<Pick<ReplacementPart, 'plan' | 'beforeStart'>>;

/** Replicated data that a restored pair lacks. */
export interface LostData {
  /** The primitives that the command in `advice` adds. The first one has the data. */
  readonly added: readonly {
    readonly id: string;
    /** The parameters that the command determines anew. */
    readonly params: readonly string[];
    readonly operations: readonly Operation[];
  }[];
  readonly clone: string;
  /** `hostOf` returns the node that runs a resource, and its peer. Each command is an indented line. */
  advice(pair: { hostOf(id?: string): Both<string>; readonly megabytes: Readonly<Record<string, number>> }): string[];
}

/** `addresses` are the IDs of the address resources. */
export type RestorePart = (saved: Cib, addresses: readonly string[]) => LostData[];

interface Parts {
  readonly restore: RestorePart;
  readonly remove: RemovalPart;
  readonly removeAll: DissolutionPart;
  readonly replace: ReplacementPart;
  /** Returns the folders that the command must not see. */
  readonly patch: (pair: RunningPair, cluster: ClusterModel) => Promise<Result<string[]>>;
}

type Feature = { readonly [Name in keyof Parts]: Parts[Name] | 'nothing' };
type FeatureWithData = Feature & Pick<Parts, 'remove' | 'restore'> & { readonly replace: DataReplacementPart };
type OtherFeature = 'services' | 'fencing' | 'witness' | 'files' | 'web' | 'alerts';

/** The steps of a recorded plan follow this order, so it must not change. */
export const features: Readonly<Record<DataFeature, FeatureWithData> & Record<OtherFeature, Feature>> = {
  postgresql: {
    remove: databaseRemoval,
    removeAll: 'nothing',
    replace: databaseReplacement,
    patch: 'nothing',
    restore: lostDatabases,
  },
  volume: {
    remove: volumeRemoval,
    removeAll: 'nothing',
    replace: volumeReplacement,
    patch: volumeFolders,
    restore: lostVolumes,
  },
  services: {
    remove: 'nothing',
    removeAll: 'nothing',
    replace: {
      describe: ({ manual, node }) =>
        manual.map((id) => `Prepare the data of ${id} on ${node} first, as docs/operate/replace-node.md describes.`),
    },
    patch: 'nothing',
    restore: 'nothing',
  },
  fencing: {
    remove: 'nothing',
    removeAll: fencingDissolution,
    replace: fencingReplacement,
    patch: 'nothing',
    restore: 'nothing',
  },
  witness: {
    remove: 'nothing',
    removeAll: witnessDissolution,
    replace: witnessReplacement,
    patch: 'nothing',
    restore: 'nothing',
  },
  files: {
    remove: 'nothing',
    removeAll: { beforeResources: dissolveFiles },
    replace: { afterStart: ({ node }, context) => [restoreFiles(context, node)] },
    patch: 'nothing',
    restore: 'nothing',
  },
  web: {
    remove: 'nothing',
    removeAll: { beforeResources: dissolveWeb },
    replace: { afterStart: ({ node }, context) => [restoreWeb(context, node)] },
    patch: 'nothing',
    restore: 'nothing',
  },
  // `replace` and `backup` copy the configuration directory, and `remove --all` sets it aside.
  alerts: {
    remove: 'nothing',
    removeAll: 'nothing',
    replace: 'nothing',
    patch: 'nothing',
    restore: 'nothing',
  },
};

export const partsOf = <Name extends keyof Parts>(name: Name): Parts[Name][] =>
  Object.values(features)
    .map((feature) => feature[name])
    .filter((part) => part !== 'nothing') as Parts[Name][];

export const removalOf = ({ kind }: RemovedData): RemovalPart => partsOf('remove').find((part) => part.kind === kind)!;
