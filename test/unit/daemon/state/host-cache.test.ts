import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Problem } from '../../../../src/core/base/result.ts';
import { createHostCache, parseHostCache } from '../../../../src/daemon/state/host-cache.ts';
import { realFileOperations } from '../../../../src/io/files/file-operations.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const uuids: Record<string, string> = { node1: '11'.repeat(16), node2: '22'.repeat(16) };
const line1 = 'node1\t11111111-1111-1111-1111-111111111111\t100\t\n';
const line2 = 'node2\t22222222-2222-2222-2222-222222222222\t50\tcellar\n';
let stateDir: string;
let logged: Problem[];

beforeEach(() => {
  stateDir = temporaryDirectory();
  logged = [];
});

const file = (name: string) => readFileSync(join(stateDir, name), 'utf8');
const cache = (uuidOf = (node: string) => uuids[node] ?? '', files = realFileOperations) =>
  createHostCache({
    ...{ stateDir, nodes: ['node1', 'node2'], uuidOf, files },
    log: { write: (_level, problem) => void logged.push(problem) },
  });
const reported = (fields: Record<string, string>) => ({ fields, formerStatus: '' });

describe('weight and site of the nodes', () => {
  it("have Heartbeat's defaults", () => {
    expect(cache().weightAndSiteOf('node2')).toEqual({ weight: 100, site: '' });
  });

  it("are updated from messages, stored in Heartbeat's format, and read back", async () => {
    const first = cache();
    first.onClusterEvent(reported({ t: 'setweight', node: 'NODE2', weight: '50', src: 'node1' }));
    first.onClusterEvent(reported({ t: 'setsite', node: 'node2', site: 'cellar', src: 'node1' }));
    await first.settled();
    expect(file('hostcache')).toBe(line1 + line2);
    expect(cache(() => '').weightAndSiteOf('node2')).toEqual({ weight: 50, site: 'cellar' });
  });

  it.each([
    { t: 'setweight', node: 'node3', weight: '5' },
    { t: 'setweight', node: 'node2', weight: 'abc' },
    { t: 'setweight', node: 'node2', weight: '9999999' },
    { t: 'setsite', node: 'node2', site: 'two words' },
    { t: 'setsite', node: 'node2', site: 'tab\tbed' },
    { t: 'hello', node: 'node2', weight: '5' },
  ])('are not changed by %j', async (fields) => {
    const host = cache();
    host.onClusterEvent(reported(fields));
    await host.settled();
    expect(host.weightAndSiteOf('node2')).toEqual({ weight: 100, site: '' });
    expect(() => file('hostcache')).toThrow('ENOENT');
  });

  it('are discarded for a deleted node, which is restored when it reappears', async () => {
    writeFileSync(join(stateDir, 'hostcache'), line1 + line2);
    const host = cache();
    host.remove('node2');
    await host.settled();
    expect([file('hostcache'), file('delhostcache').split('\t')[0]]).toEqual([line1, 'node2']);
    expect(host.weightAndSiteOf('node2')).toEqual({ weight: 100, site: '' });
    host.onClusterEvent(reported({ t: 'status', src: 'node2', st: 'dead' }));
    await host.settled();
    expect(file('delhostcache')).not.toBe('');
    host.onClusterEvent(reported({ t: 'status', src: 'node2', st: 'active' }));
    await host.settled();
    expect([file('hostcache').includes('node2'), file('delhostcache')]).toEqual([true, '']);
  });

  it('survive a full disk, which is logged', async () => {
    const full = {
      ...realFileOperations,
      rename: () => Promise.reject(Object.assign(new Error('x'), { code: 'ENOSPC' })),
    };
    const host = cache(undefined, full);
    host.onClusterEvent(reported({ t: 'setweight', node: 'node2', weight: '7' }));
    await host.settled();
    expect(host.weightAndSiteOf('node2').weight).toBe(7);
    expect(logged.map(({ code }) => code)).toEqual(['disk-full', 'disk-full']);
  });
});

describe('a host cache from another program', () => {
  it('may omit weight and site, and invalid lines are counted', () => {
    const text = `${line2}Node3\t33333333333333333333333333333333\nnode4\tshort\t5\n\u0000\u0001\n\nnode5 no tabs\n`;
    const { entries, ignored } = parseHostCache(text);
    expect(entries.map(({ name, weightAndSite }) => [name, weightAndSite.weight, weightAndSite.site])).toEqual([
      ['node2', 50, 'cellar'],
      ['node3', 100, ''],
    ]);
    expect(ignored).toBe(3);
  });

  it('gets one warning, and its valid lines are used', () => {
    writeFileSync(join(stateDir, 'hostcache'), `nonsense\n${line2}`);
    expect(cache().weightAndSiteOf('node2').weight).toBe(50);
    expect(logged).toMatchObject([{ code: 'host-cache-unreadable', fields: { lines: 1 } }]);
  });
});
