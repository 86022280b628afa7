/** The processes of a rehearsal are visible on the host, and no search for processes may count them. */
import { spawnSync } from 'node:child_process';
import { closeSync, openSync, symlinkSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { processesUsing } from '../../../../src/admin/procedures/volume/folder.ts';
import { hasPooler } from '../../../../src/postgresql/findings/serving/listening.ts';
import { mountNamespace } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { imported, instance, lines } from '../../core/migration/keepalived-texts.ts';
import { put } from '../units/fixture.ts';

const groups = {
  sandbox: '0::/system.slice/pairbeat-sandbox-0a1b2c3d.scope/system.slice/web.service\n',
  container: '0::/system.slice/docker-0a1b2c3d.scope\n',
};
const every = vi.hoisted(() => ({ group: '' }));
vi.mock('../../../../src/io/files/file-start.ts', () => ({ readStart: () => every.group }));
vi.mock('node:fs/promises', async (original) => ({
  ...(await original<object>()),
  readFile: async () => 'pgbouncer\n',
}));

it.each([
  ['sandbox', false],
  ['container', true],
] as const)('a process in a %s counts as a pooler, and as the user of a folder: %s', async (place, counts) => {
  every.group = groups[place];
  const folder = temporaryDirectory();
  const descriptor = openSync(`${folder}/log`, 'w');
  const users = processesUsing(folder);
  closeSync(descriptor);
  expect([await hasPooler(), users.length > 0]).toEqual([counts, counts]);
});

describe('the check that is imported from vrrp_track_process', () => {
  needs(mountNamespace);

  /** Runs the check in new namespaces, beside one process for each of the `places`. */
  function passes(settings: string, places: readonly (keyof typeof groups)[]): boolean {
    const text = `${instance('track_process { p }')}vrrp_track_process p {\nprocess web.d\n${settings}\n}`;
    const check = lines(imported(text).pairbeatConf).find((line) => line.startsWith('check '))!;
    const folder = temporaryDirectory();
    symlinkSync('/bin/sleep', `${folder}/web.d`);
    const starts = places.map(
      (place) => `./web.d 600 & until grep -q web.d /proc/$!/comm; do :; done
                  mount --bind ${put(`${folder}/${place}`, groups[place])} /proc/$!/cgroup`,
    );
    const script = [...starts, check.slice(check.indexOf(' /'))].join('\n');
    const namespaces = [...(process.getuid?.() === 0 ? [] : ['--map-root-user']), '--pid', '--fork', '--mount-proc'];
    const { status, stderr } = spawnSync('unshare', [...namespaces, 'sh', '-ec', script], { cwd: folder });
    expect(String(stderr)).toBe('');
    return status === 0;
  }

  it.each([
    ['', [], false],
    ['', ['sandbox'], false],
    ['', ['sandbox', 'container'], true],
    ['quorum 2', ['container', 'container'], true],
    ['quorum_max 0', [], true],
    ['quorum_max 1', ['container', 'sandbox'], true],
    ['quorum_max 1', ['container', 'container'], false],
  ] as const)('with "%s" and processes in %j passes: %s', (settings, places, expected) =>
    expect(passes(settings, places)).toBe(expected),
  );
});
