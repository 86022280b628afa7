/** Finds the unit of a writer that has already ended, such as the process that an FTP or mail server forks for one user. */
import { namesIn, textAt } from '../../io/health/kernel-files.ts';
import { entryAt } from './data-files.ts';

export interface ObservedUnit {
  readonly name: string;
  /** The pid of its main process, if that runs as root, and so can fork a process for any user. */
  readonly rootPid?: string;
}

/** The kernel adds a child's page faults and written bytes to these counters when its parent has waited for it. */
const countersOf = (pid: string): (string | undefined)[] => [
  textAt(`/proc/${pid}/stat`).split(') ').at(-1)?.split(' ')[8],
  /^write_bytes: (\d+)/m.exec(textAt(`/proc/${pid}/io`))?.[1],
];

const isLoginUser = (uid: number): boolean => uid >= 1000 && uid < 60_000;

const hasProcess = (uid: number): boolean =>
  namesIn('/proc').some((pid) => /^\d/.test(pid) && entryAt(`/proc/${pid}`)?.uid === uid);

export class EndedWriters {
  #counters = new Map<string, (string | undefined)[]>();
  #withEndedChild: readonly string[] = [];

  /** Notes the units in which a child has ended since the last call. A child that answers our request writes nothing. */
  sample(units: readonly ObservedUnit[]): void {
    const before = this.#counters;
    this.#counters = new Map(units.flatMap(({ rootPid }) => (rootPid ? [[rootPid, countersOf(rootPid)]] : [])));
    this.#withEndedChild = units.flatMap(({ name, rootPid = '' }) =>
      before.get(rootPid)?.every((count, at) => count !== this.#counters.get(rootPid)?.[at]) ? name : [],
    );
  }

  /** A system user has a service of its own. A user who is logged in, or runs a job, ends processes at any time. */
  unitOf(ownerUid: number): string | undefined {
    return this.#withEndedChild.length === 1 && isLoginUser(ownerUid) && !hasProcess(ownerUid)
      ? this.#withEndedChild[0]
      : undefined;
  }
}
