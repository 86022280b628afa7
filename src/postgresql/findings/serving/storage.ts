/** Checks that the server could write: a promotion creates a WAL segment and several small files. */
import { accessSync, constants, type StatsFs, statfsSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Finding } from '../../../core/findings/report.ts';
import { withRightsOf } from '../../../io/process/spawn-as-user.ts';
import { mountPointOf } from '../../../io/system/mount-points.ts';
import { linkedTablespaces } from '../../server/layout.ts';
import { errorCode } from '../../server/outcome.ts';
import { blocker, type Check, warning } from '../check.ts';
import type { ConfigurationWatch } from './snapshot.ts';

const megabyte = 2 ** 20;

/** A file system without a fixed number of blocks or inodes reports a total of 0. */
function shortage(path: string, { bavail, bsize, blocks, files, ffree }: StatsFs, neededBytes: number): Finding[] {
  const bytes = blocks === 0 ? Number.POSITIVE_INFINITY : bavail * bsize;
  const inodes = files === 0 ? Number.POSITIVE_INFINITY : ffree;
  if (
    bytes >= neededBytes &&
    inodes >= 8 &&
    bytes >= Math.min(256 * megabyte, (blocks * bsize) / 10) &&
    inodes >= Math.min(1000, files / 20)
  )
    return [];
  const [subject, effect] = [
    `The file system ${mountPointOf(path)} with ${path}`,
    'so the server cannot keep writing as the primary',
  ];
  if (bytes < neededBytes) return [blocker(`${subject} is full, ${effect}. Free some disk space.`)];
  if (inodes < 8)
    return [blocker(`${subject} has no free inodes, ${effect}. Remove files that are not the database's.`)];
  return [warning(`${subject} has little disk space or few inodes left, so the server may soon fail. Free some.`)];
}

export const storageCheck = (watch: ConfigurationWatch): Check => ({
  intervalMs: 9500,
  run({ server: { installation }, seen }) {
    if (seen.kind === 'stopped' || seen.kind === 'unresponsive') return [];
    const { user, pgdata, config } = installation;
    const [wal, folder] = [join(pgdata, 'pg_wal'), dirname(config)];
    const segmentBytes = Number(watch.latest?.settings.running.get('wal_segment_size') ?? megabyte);
    const areas = [wal, pgdata, ...linkedTablespaces(installation, pgdata).map(({ location }) => location)];
    const devices = new Set<number>();
    const examine = (path: string): Finding[] => {
      try {
        accessSync(path, constants.W_OK);
        const { dev, mode } = statSync(path);
        if (path === pgdata && (mode & 0o027) !== 0)
          return [
            warning(
              `Other users have access to ${path}, so the server would not start again. Run "chmod 700 ${path}".`,
            ),
          ];
        // The agent can rewrite its settings on a full disk.
        if (devices.has(dev) || !areas.includes(path)) return [];
        devices.add(dev);
        return shortage(path, statfsSync(path), path === wal ? 2 * segmentBytes : megabyte);
      } catch (error) {
        if (errorCode(error) === 'EROFS')
          return [
            blocker(
              `The file system ${mountPointOf(path)} with ${path} is read-only (EROFS). Check the kernel log, and mount it for writing.`,
            ),
          ];
        return [
          blocker(
            `${user.name} cannot write to ${path} (${errorCode(error)}), which a primary needs. Check the directory's volume, owner and mode.`,
          ),
        ];
      }
    };
    const found = withRightsOf(user, () => [...new Set([...areas, folder])].flatMap(examine));
    return [...found.filter(({ level }) => level === 'blocker'), ...found].slice(0, 1);
  },
});
