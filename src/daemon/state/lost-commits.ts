/**
 * Remembers the CIB versions that were replaced because both nodes had committed during a split, and raises an alarm
 * for each until `pairbeat acknowledge-split`. The user who made such a commit was told that it had succeeded, so the
 * record is kept in the state directory, and survives a reboot.
 */
import { jsonParser } from '../../core/base/json.ts';
import type { Problem } from '../../core/base/result.ts';
import type { Disk } from '../../ports/disk.ts';
import type { Log } from '../../ports/log.ts';
import type { DaemonAlarm } from '../daemon-alarms.ts';

export interface LostCommits {
  /** Takes a message of the daemon's log, and records it if it reports a replaced version. */
  logged(message: Problem): void;
  /** Reads the record of earlier daemons. */
  open(disk: Pick<Disk, 'read' | 'write'>, log: Log): Promise<void>;
  acknowledge(): void;
  alarms(): readonly DaemonAlarm[];
}

interface LostCommit {
  readonly lost: string;
  readonly winner: string;
  readonly digest: string;
  readonly atMs: number;
  /** The record stays, because a store that is restored or copied from the peer may report the version again. */
  readonly isAcknowledged?: boolean;
}

const fileName = 'lost-commits.json';
/** The configuration store keeps as many lost versions. */
const commitsMax = 16;

const parseLostCommits = jsonParser({
  type: 'array',
  items: {
    type: 'object',
    properties: {
      lost: { type: 'string' },
      winner: { type: 'string' },
      digest: { type: 'string' },
      atMs: { type: 'number' },
      isAcknowledged: { type: 'boolean' },
    },
    required: ['lost', 'winner', 'digest', 'atMs'],
  },
});

export function createLostCommits(nowUs: () => number): LostCommits {
  let commits: readonly LostCommit[] = [];
  let write: (() => Promise<void>) | undefined;
  /** Writes run one after the other, so that the last state stays on the disk. */
  let written = Promise.resolve();
  const replace = (next: readonly LostCommit[]): void => {
    commits = next.slice(-commitsMax);
    written = written.then(write);
  };
  return {
    logged({ code, fields }) {
      if (code !== 'configuration-diverged' || commits.some(({ digest }) => digest === fields['digest'])) return;
      const { lost, winner, digest } = fields;
      replace([...commits, { lost: String(lost), winner: String(winner), digest: String(digest), atMs: Date.now() }]);
    },
    async open(disk, log) {
      const read = await disk.read(fileName);
      const stored = parseLostCommits(read.ok ? new TextDecoder().decode(read.value) : '');
      write = async () => {
        const saved = await disk.write(fileName, new TextEncoder().encode(JSON.stringify(commits)));
        if (!saved.ok) log.write('error', saved.problem);
      };
      // The planner starts first, and may have reported a version already.
      const known = stored.ok ? stored.value : [];
      const reported = commits.filter(({ digest }) => !known.some((commit) => commit.digest === digest));
      commits = known;
      if (reported.length > 0) replace([...commits, ...reported]);
    },
    acknowledge() {
      if (commits.length > 0) replace(commits.map((commit) => ({ ...commit, isAcknowledged: true })));
    },
    alarms: () =>
      commits
        .filter(({ isAcknowledged }) => !isAcknowledged)
        .map(({ lost, winner, atMs }) => ({
          problem: { code: 'commit-lost', fields: { lost, winner } },
          sinceUs: nowUs() - Math.max(0, Date.now() - atMs) * 1000,
        })),
  };
}
