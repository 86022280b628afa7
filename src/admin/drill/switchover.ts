/** The steps of a drill's round that differ between haresources mode and crm mode. run-drill.ts calls them. */
import type { Result } from '../../core/base/result.ts';
import type { ClusterModel } from '../../protocol/cluster-model.ts';
import type { ClusterWatch } from './cluster-watch.ts';
import type { Round } from './plan.ts';

export interface RoundContext {
  readonly round: Round;
  /** The cluster at the beginning of the round. */
  readonly before: ClusterModel;
  readonly watch: ClusterWatch;
}

export interface Switchover {
  /** Makes the resources leave `round.from`. It may resolve before they have arrived. */
  leave(): Promise<Result<unknown>>;
  /** Undoes `leave`, however far that got, and resolves when nothing moves any more. */
  comeBack(): Promise<Result<unknown>>;
}
