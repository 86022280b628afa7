/** What the conformance suite (`conformance.ts`) needs from the real server of a back end. */
import type { WitnessConfiguration } from '../../../../src/core/config/runtime/witness.ts';

export interface WitnessServer {
  /** Returns the configuration of the pair with this name, with working credentials. */
  configurationFor(name: string): WitnessConfiguration | Promise<WitnessConfiguration>;
  /** Kills the server. */
  stop(): Promise<void>;
  /** Starts it again at the same address. */
  start(): Promise<void>;
  /** Stops the server with SIGSTOP, and returns when it no longer runs. */
  freeze(): void | Promise<void>;
  thaw(): void;
  /** Restarts the server without what it knew about the pairs. The credentials stay valid. */
  wipe(): Promise<void>;
  /** Kills the server and deletes its files. */
  close(): Promise<void>;
}
