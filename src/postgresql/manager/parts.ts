/** The adapters with which the manager of one instance works, and the snapshot from which it decides. */
import type { InstanceFacts, PairFacts } from '../../core/agent-kit/resident.ts';
import type { View } from '../eligibility/rules.ts';
import type { CheckRunner } from '../findings/runner.ts';
import type { RejoinMethod, RejoinRequest } from '../rejoin/types.ts';
import type { Outcome, Server, ServerOptions } from '../server/types.ts';
import type { ManagerClock } from './clock.ts';
import type { ClusterLink } from './cluster-link.ts';
import type { Inspection } from './local-copy.ts';
import type { PeerMessage } from './peer-message.ts';
import type { RecordFile } from './record-file.ts';

export interface ManagerParts {
  readonly resource: string;
  readonly runningPort?: () => Promise<number | undefined>;
  readonly pgdata: string;
  readonly replicaTimeoutMs: number;
  readonly clock: ManagerClock;
  /** Returns a value that has never been used on either node. */
  readonly freshId: () => string;
  readonly link: ClusterLink;
  readonly recordFile: RecordFile;
  readonly server: Server;
  readonly checks?: Pick<CheckRunner, 'run' | 'abort' | 'findings'>;
  readonly inspect: () => Promise<Inspection>;
  readonly rejoin: (request: RejoinRequest) => Promise<Outcome<RejoinMethod>>;
  readonly log: ServerOptions['log'];
}

export interface Situation {
  readonly pair: PairFacts;
  readonly instance: InstanceFacts;
  /** The peer's message. `view.peer` leaves out one that the rules must not act on. */
  readonly peer: PeerMessage | undefined;
  readonly view: View;
}
