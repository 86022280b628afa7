/** Changes of settings that a standby must share with its primary. */
import assert from 'node:assert/strict';
import { sql, versionOn } from './pair.ts';
import type { Story } from './story.ts';

export const settingStories: readonly Story[] = [
  {
    name: 'max_connections is lowered as the manual describes',
    async play(database, { primary, replica }) {
      await database.site.both((host) => sql(host, 'alter system set max_connections = 90'));
      await primary.must(['crm', 'resource', 'maintenance', 'postgresql-clone', 'on']);
      for (const action of ['stop', 'start'])
        await primary.must(['runuser', '-u', 'postgres', '--', 'pg_ctlcluster', versionOn(primary), 'main', action]);
      await primary.must(['crm', 'resource', 'maintenance', 'postgresql-clone', 'off']);
      await database.recovers();
      for (const command of ['standby', 'online']) await primary.must(['pairbeat', command, replica.name]);
      await database.recovers();
      assert.deepEqual(await database.site.both((host) => sql(host, 'show max_connections')), ['90', '90']);
    },
  },
];
