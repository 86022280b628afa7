/** Finds a server that the distribution's unit had started before the agent adopted it. */
import { readFileSync } from 'node:fs';
import { findPostmaster } from '../server/processes.ts';
import { type Check, note } from './check.ts';

export const serverUnitCheck: Check = {
  intervalMs: 30_000,
  run({ server }) {
    const pid = findPostmaster(server.installation)?.pid;
    const unit = pid && /\/(postgres[^/\n]*\.service)$/m.exec(readFileSync(`/proc/${pid}/cgroup`, 'utf8'))?.[1];
    if (!unit) return [];
    return [
      note(
        `${unit} has started this server, so systemctl or a package upgrade can stop it. Put the node into standby, and bring it online.`,
      ),
    ];
  },
};
