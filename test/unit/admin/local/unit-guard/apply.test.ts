import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { applyGuard } from '../../../../../src/admin/local/unit-guard/apply.ts';
import { markerOf } from '../../../../../src/io/agents/start-markers.ts';
import { parseUnitDefinition } from '../../../../../src/io/agents/unit-definition.ts';
import { containerUnits } from '../../../../../src/io/agents/unit-drop-in.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

let root: string;
let shown: Record<string, string>;
const reload = vi.fn();
const at = (...names: string[]) => join(root, ...names);

beforeEach(() => {
  root = temporaryDirectory();
  shown = {};
  reload.mockReset().mockResolvedValue(true);
  for (const folder of ['etc', 'run', 'init']) mkdirSync(at(folder));
});

/** The agents form a group in this order. */
function apply(agents: string[], { serial = 1, isOn = true, isShared = false, hasCib = true } = {}) {
  const entries = agents.map((type) => ({ written: type, kind: 'call' as const, type, args: [] }));
  const markers = entries.map((resource) => markerOf(resource)!);
  const resources = entries.map((resource, i) => ({
    resource,
    marker: markers[i]!,
    isShared,
    before: markers.slice(i + 1, i + 2),
  }));
  const manager = { reload, definition: async (unit: string) => parseUnitDefinition(unit, shown[unit] ?? '') };
  return applyGuard(
    {
      haDir: root,
      stateDir: root,
      runDir: root,
      setting: { serial, isOn },
      resources: hasCib ? resources : 'unknown',
      hasDatabase: false,
    },
    {
      initDir: at('init'),
      ocfRoot: root,
      unitDir: at('etc'),
      runtimeUnitDir: at('run'),
      program: '/p',
      manager,
      enginesOf: async (units) => units.map((unit) => (unit.startsWith('wiki') ? ['docker'] : [])),
      systemd: { root, run: vi.fn() },
    },
  );
}

/** Returns the end of each guarded unit's condition. */
const guards = () =>
  Object.fromEntries(
    readdirSync(at('etc')).flatMap((folder) => {
      const path = at('etc', folder, 'zz-only-the-cluster-starts-this-unit.conf');
      return existsSync(path)
        ? [[folder.slice(0, -2), /^Condition.*\/(.*)/m.exec(readFileSync(path, 'utf8'))?.[1]]]
        : [];
    }),
  );

it('guards the units with one reload, and changes nothing the second time', async () => {
  for (let run = 0; run < 2; run++) await apply(['systemd:web', 'systemd:db@a']);
  expect(guards()).toEqual({ 'web.service': 'web.service', 'db@a.service': 'db@a.service' });
  expect(reload).toHaveBeenCalledTimes(1);
});

it('guards the units of a pair that has never chosen', async () => {
  expect((await apply(['systemd:web'], { serial: 0, isOn: false })).setting).toEqual({ serial: 0, isOn: true });
  expect(Object.keys(guards())).toEqual(['web.service']);
});

it('writes no drop-in for a pair that has turned the guard off', async () => {
  expect((await apply(['systemd:web'], { isOn: false })).units).toHaveLength(1);
  expect(readdirSync(at('etc'))).toEqual([]);
  expect(reload).not.toHaveBeenCalled();
});

it("frees a deleted unit, and keeps the administrator's drop-in", async () => {
  shown['web.service'] = 'Restart=always';
  await apply(['systemd:web', 'systemd:db']);
  expect(readdirSync(at('run'))).toEqual(['web.service.d']);
  writeFileSync(at('etc/db.service.d/override.conf'), '');
  await apply([]);
  expect(readdirSync(at('etc'), { recursive: true })).toEqual(['db.service.d', 'db.service.d/override.conf']);
  expect(readdirSync(at('run'))).toEqual([]);
});

it('keeps the guard after a restart and after the loss of its record, until a command turns it off', async () => {
  await apply(['systemd:web'], { serial: 3 });
  expect((await apply(['systemd:web'], { serial: 0, isOn: false })).setting).toEqual({ serial: 3, isOn: true });
  rmSync(at('unit-guard.json'));
  await apply(['systemd:web'], { serial: 0, isOn: false });
  expect(Object.keys(guards())).toEqual(['web.service']);
  await apply(['systemd:web'], { serial: 4, isOn: false });
  expect(readdirSync(at('etc'))).toEqual([]);
});

it('frees no unit while the CIB is unknown', async () => {
  await apply(['systemd:web']);
  await apply([], { hasCib: false });
  expect(Object.keys(guards())).toEqual(['web.service']);
});

it('repeats a reload that has failed', async () => {
  reload.mockResolvedValueOnce(false);
  await expect(apply(['systemd:web'])).rejects.toThrow('daemon-reload');
  await apply(['systemd:web']);
  expect(reload).toHaveBeenCalledTimes(2);
});

it.each([
  ['the service of a socket', 'a.socket', 'Triggers=b.service', { 'b.service': '{a.socket,b.service}' }],
  [
    'only the parts that start with a target',
    'a.target',
    'Wants=b.service c.service\nConsistsOf=b.service d.service',
    { 'b.service': '{a.target,b.service}' },
  ],
  ['an escaped mount', 'a.automount', 'Triggers="b\\\\x2dc.mount"', { 'b\\x2dc.mount': '{a.automount,b+x2dc.mount}' }],
  ['no instance for a connection', 'a.socket', 'Accept=yes\nTriggers=a@1.service', {}],
  ['no target of the machine', 'a.timer', 'Triggers=reboot.target', {}],
  ['no unit that both nodes need', 'a.socket', 'Triggers=ssh.service', {}],
])('also guards %s', async (_, unit, properties, expected) => {
  shown[unit] = properties;
  await apply([`systemd:${unit}`]);
  expect(guards()).toEqual({ [unit]: unit, ...expected });
});

it('guards an alias under the main name', async () => {
  shown['mysql.service'] = 'Id=mariadb.service';
  await apply(['systemd:mysql']);
  expect(guards()).toEqual({ 'mariadb.service': '{mariadb.service,mysql.service}' });
});

it('lets a socket start a managed service only if the cluster starts the socket first', async () => {
  shown['a.socket'] = 'Triggers=a.service';
  const { earlyStarts } = await apply(['systemd:a.socket', 'systemd:other', 'systemd:a']);
  expect(earlyStarts).toEqual([{ first: 'a.socket', next: 'a.service' }]);
  expect(guards()['a.service']).toBe('a.service');
  expect((await apply(['systemd:a', 'systemd:a.socket'])).earlyStarts).toEqual([]);
});

it('starts a service together with its enabled socket, which refused starts may have made fail', async () => {
  shown = { 'a.service': 'TriggeredBy=a.socket unused.socket', 'a.socket': 'UnitFileState=enabled' };
  await apply(['systemd:a']);
  const dropIn = readFileSync(at('etc/a.service.d/zz-only-the-cluster-starts-this-unit.conf'), 'utf8');
  expect(dropIn).toContain('Wants=pairbeat-free-units.service a.socket\n');
});

it('reports a required unit that the cluster starts too late', async () => {
  shown['app.service'] = 'Requires=db.service sysinit.target';
  expect((await apply(['systemd:db', 'systemd:app'])).unordered).toEqual([]);
  expect((await apply(['systemd:app', 'systemd:db'])).unordered).toEqual([
    { unit: 'app.service', required: 'db.service' },
  ]);
});

it('guards the unit of an init script, which systemd can start whatever the script contains', async () => {
  writeFileSync(at('init/web'), '. /lib/lsb/init-functions\n', { mode: 0o755 });
  writeFileSync(at('init/plain'), 'exit 0\n', { mode: 0o755 });
  await apply(['lsb:web', 'service:plain']);
  expect(guards()).toEqual({ 'plain.service': 'plain.service', 'web.service': 'web.service' });
});

it('leaves a clone free to run on both nodes', async () => {
  expect((await apply(['systemd:web'], { isShared: true })).units).toEqual([]);
  expect(guards()).toEqual({});
});

it('lists the units with containers for their engine, also without the guard, but no clone', async () => {
  mkdirSync(at('systemd/system'), { recursive: true });
  const listed = (engine: string) => Object.fromEntries(containerUnits(at('heartbeat'), engine, at('etc')));
  shown['job.timer'] = 'Triggers=wiki.service';
  await apply(['systemd:web', 'systemd:job.timer'], { isOn: false });
  expect([listed('docker'), listed('podman')]).toEqual([{ 'wiki.service': ['job.timer', 'wiki.service'] }, {}]);
  await apply(['systemd:wiki'], { isOn: false, isShared: true });
  expect(readdirSync(at('etc'))).toEqual([]);
});
