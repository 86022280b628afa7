/** What both kinds of test host offer: those in namespaces (host.ts), and those with their own kernels (kernels/host.ts). */
import type { EventEmitter } from 'node:events';
import type { StatusReport } from '../../../src/protocol/status.ts';
import type { Outcome, RunOptions } from './commands.ts';
import type { Network } from './network.ts';
import type { PowerStrip } from './power-strip.ts';

/** Emits `down` when a boot has ended, for whatever reason. */
export interface AnyHost extends EventEmitter {
  readonly name: string;
  readonly number: number;
  /** The address on eth0. */
  readonly address: string;
  readonly hasPower: boolean;
  /** See cord.ts. */
  hasCord: boolean;
  /** A host with its own kernel is still booting when this returns. */
  powerOn(): Promise<void>;
  powerOff(): Promise<void>;
  /** Runs a program as root. The exit code is 255 if the host is down. */
  run(argv: readonly string[], options?: RunOptions): Promise<Outcome>;
  must(argv: readonly string[], options?: RunOptions): Promise<string>;
  /** Returns the text of a file, or '' if there is none. */
  read(file: string): string | Promise<string>;
  /** Writes and syncs a file. */
  write(file: string, text: string, mode?: number): void | Promise<void>;
  hasAddress(ipv4: string): boolean | Promise<boolean>;
  /** Returns the daemon's status, if the daemon answers. */
  status(): Promise<StatusReport | undefined>;
}

export interface AnySite {
  readonly hosts: readonly [AnyHost, AnyHost];
  readonly network: Network;
  readonly strip: PowerStrip;
  /** Copies a file of the client to /mnt/shared, and returns its path on the hosts. */
  share(file: string): string;
  /** Installs a package on both hosts, by default the tested one. */
  install(file?: string): Promise<void>;
  keepLogs(folder: string, more?: readonly string[]): void;
}
