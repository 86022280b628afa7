/** Finds an access rule that refuses the manager. Its kept session hides that until the next start of the server. */
import { queryOnce } from '../server/connection.ts';
import { type Check, warning } from './check.ts';

export const loginCheck: Check = {
  intervalMs: 15_000,
  async run({ server: { installation }, signal }) {
    const answer = await queryOnce(installation, 'SELECT', { timeoutMs: 10_000, signal });
    if (answer.ok || !/pg_hba\.conf|authentication failed/.test(answer.problem.message)) return [];
    return [
      warning(
        `The server refuses new sessions of Pairbeat, so the replication cannot be restored after a failover. Put "local all ${installation.user.name} peer" first in pg_hba.conf, and run "pkill -HUP -F ${installation.pgdata}/postmaster.pid" as ${installation.user.name}.`,
      ),
    ];
  },
};
