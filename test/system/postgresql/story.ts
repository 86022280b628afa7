import type { Database, Roles } from './database.ts';

/** A story begins with a synchronous replica. After it, the pair must regain one without a command, and is judged. */
export interface Story {
  readonly name: string;
  /** Parameters of the agent that differ from those of `pairbeat add postgresql`. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** The pair has a witness and watchdogs, and no fence device. */
  readonly hasWitness?: true;
  /** The story breaks a promise on purpose and judges for itself. The next story gets a new pair. */
  readonly spoilsPair?: true;
  play(database: Database, roles: Roles): Promise<unknown>;
}

/** However busy the machine is, the primary still waits for its replica when it dies. */
export const patient: Readonly<Record<string, string>> = { replica_timeout: '600' };
