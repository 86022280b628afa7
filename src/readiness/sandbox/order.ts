/** What the program `sandbox` reads on its standard input, and what it prints (docs/internals/sandbox.md). */
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { Mount } from '../../io/health/volumes.ts';
import type { User } from '../../io/system/users.ts';

export interface ProgramJob {
  readonly kind: 'program';
  readonly user: User;
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly workingDirectory: string;
  readonly timeoutMs: number;
}

export interface Device {
  readonly name: string;
  /** With their prefix lengths. */
  readonly addresses: readonly string[];
}

export interface Surroundings {
  /** Whether a second systemd runs beside the job. */
  readonly hasSystemd: boolean;
  /** A configuration test needs the host's network, because it resolves names. */
  readonly network: 'host' | readonly Device[];
  /** These begin empty, like the logs in /var/log, because a write copies the whole file into memory. */
  readonly logs: readonly string[];
  /** Further folders that are empty, because the other host's sandbox cannot show them. */
  readonly emptied?: readonly string[];
}

export interface Order<Job> extends Surroundings {
  readonly job: Job;
  readonly runDir: string;
  /** The mount points that the sandbox shows, parents first, and those at which it has an empty folder. */
  readonly shown: readonly Pick<Mount, 'path' | 'options'>[];
  readonly hidden: readonly string[];
  /** The limit on everything that is written. */
  readonly writableBytes: number;
}

export type Answer<Value> =
  { readonly kind: 'done'; readonly value: Value } | { readonly kind: 'unavailable'; readonly reason: string };

export const parseOrder: JsonParser<Order<{ readonly kind: string }>> = jsonParser({
  type: 'object',
  required: ['job', 'runDir', 'shown', 'hidden', 'writableBytes', 'hasSystemd', 'network', 'logs'],
});

export const parseAnswer: JsonParser<Answer<unknown>> = jsonParser({ type: 'object', required: ['kind'] });
