/** Records the calls of the resource agents and the fence agent that are programs. */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Site } from '../../system/hosts/site.ts';
import type { Span } from './phases.ts';

const agents = {
  database: '/usr/lib/ocf/resource.d/recipe/pgsql',
  address: '/usr/lib/ocf/resource.d/heartbeat/IPaddr2',
  fencing: '/usr/sbin/fence_strip',
};

/** Bash reads the clock without starting a process. The wrapper's own start counts as time of the cluster manager. */
const wrapper = (name: string, agent: string): string => `#!/bin/bash
began=$EPOCHREALTIME
${agent} "$@"
code=$?
echo $began $EPOCHREALTIME ${name} $1 $OCF_RESKEY_CRM_meta_notify_type $OCF_RESKEY_CRM_meta_notify_operation >>/mnt/shared/calls
exit $code
`;

export function recordAgentCalls(site: Site): void {
  writeFileSync(join(site.shared, 'calls'), '');
  for (const host of site.hosts) {
    mkdirSync(host.path('/usr/lib/agents'));
    for (const [name, path] of Object.entries(agents)) {
      const moved = `/usr/lib/agents/${basename(path)}`;
      copyFileSync(host.path(path), host.path(moved));
      host.write(path, wrapper(name, moved), 0o755);
    }
  }
}

/** Returns the calls that have ended. */
export function agentCalls(site: Site): Span[] {
  const lines = readFileSync(join(site.shared, 'calls'), 'utf8').split('\n').filter(Boolean);
  return lines.map((line) => {
    const [began, ended, ...words] = line.split(' ');
    return { name: words.join(' '), fromMs: Number(began) * 1000, toMs: Number(ended) * 1000 };
  });
}
