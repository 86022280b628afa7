/** Names the administrator's own cron jobs, which the cluster does not manage. */
import { lstatSync } from 'node:fs';
import { join } from 'node:path';
import { publicText } from '../../core/base/public-text.ts';
import { namesIn, orElse } from '../../io/health/kernel-files.ts';
import type { Check } from '../check.ts';
import { textOf } from '../units/unit-files.ts';

const cronFolders = ['/etc/cron.d', '/var/spool/cron/crontabs', '/var/spool/cron'];
const filesMax = 100;
/** A package manager gives a file the time of its build. */
const installedAfterMs = 60_000;
const unguardedJob = /^[ \t]*[\d*@](?!.*\bis-active\b)/m;

function hasOwnJob(path: string): boolean {
  const entry = orElse(undefined, () => lstatSync(path));
  return (
    entry?.isFile() === true && entry.ctimeMs - entry.mtimeMs < installedAfterMs && unguardedJob.test(textOf(path))
  );
}

/** Only tests pass `folders`. */
export const cronCheck = (folders: readonly string[] = cronFolders): Check => ({
  name: 'cron',
  run({ services }) {
    const files = (services.length === 0 ? [] : folders)
      .flatMap((folder) => namesIn(folder).flatMap((name) => (name.includes('.') ? [] : join(folder, name))))
      .slice(0, filesMax)
      .filter(hasOwnJob);
    const text = `cron runs the jobs in ${publicText(files.slice(0, 3).join(', '), 200)} on the passive host too. If a job belongs to a service, see "pairbeat help cron".`;
    return { checked: [], findings: files.length === 0 ? [] : [{ level: 'note', text }] };
  },
});
