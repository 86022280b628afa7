import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { applyGuard } from '../../../../../src/admin/local/unit-guard/apply.ts';
import { FakeDatabaseUnits } from '../../../../support/fake-database-units.ts';

let systemd: FakeDatabaseUnits;
let unitDir: string;

beforeEach(() => {
  systemd = new FakeDatabaseUnits();
  unitDir = join(systemd.root, 'etc/systemd/system');
});

function apply(hasDatabase = true) {
  const { root } = systemd;
  const manager = { definition: vi.fn(), reload: async () => systemd.jobs.push('reload') > 0 };
  return applyGuard(
    { haDir: root, stateDir: root, runDir: root, setting: { serial: 1, isOn: false }, resources: [], hasDatabase },
    {
      initDir: root,
      ocfRoot: root,
      unitDir,
      runtimeUnitDir: root,
      program: '/p',
      manager,
      systemd,
      enginesOf: async () => [],
    },
  );
}

const dropInOf = (unit: string) => readFileSync(join(unitDir, `${unit}.d/zz-pairbeat-postgresql.conf`), 'utf8');

it("guards Debian's unit while a database is configured, and does not turn the guard of other units on", async () => {
  systemd.create('usr/bin/pg_ctlcluster');
  await apply();
  expect(dropInOf('postgresql@.service')).toContain('ConditionPathExists=|!/etc/postgresql/%I/pairbeat.conf\n');
  expect((await apply()).setting.isOn).toBe(false);
  expect(systemd.jobs).toEqual(['reload']);
  await apply(false);
  expect(readdirSync(unitDir)).toEqual([]);
});

it.each([
  ['postgresql.service', 'PG_OOM_ADJUST_VALUE=0 PGDATA=/var/lib/pgsql/data', '/var/lib/pgsql/data'],
  ['postgresql-17.service', 'PGDATA=/var/lib/pgsql/17/data/ A=b', '/var/lib/pgsql/17/data'],
  ['postgresql@shop.service', 'OLDPGDATA=/old "PGDATA=/srv/100% data"', '/srv/100%% data'],
])('guards %s by its PGDATA', async (unit, environment, folder) => {
  for (const name of [unit, 'postgres_exporter.service']) systemd.create(`usr/lib/systemd/system/${name}`);
  systemd.shown[unit] = `Environment=${environment}`;
  await apply();
  expect(dropInOf(unit)).toContain(`ConditionPathExists=|!${folder}/pairbeat.conf\n`);
  expect(readdirSync(unitDir)).toEqual([`${unit}.d`]);
});

it("starts only the backup units of the agent's servers, and only after the reload", async () => {
  for (const path of ['usr/bin/pg_ctlcluster', 'etc/postgresql/17/main/pairbeat.conf']) systemd.create(path);
  for (const unit of ['pg_receivewal@17-main.service', 'shop.service', 'masked.timer']) systemd.enable(unit);
  systemd.enable('pg_compresswal@17-main.timer', 'pg_receivewal@17-main.service');
  systemd.enable('pg_dump@17-other.timer', 'postgresql@17-other.service');
  systemd.shown['masked.timer'] = 'LoadState=masked';
  await apply();
  expect(systemd.jobs).toEqual(['reload', 'start pg_receivewal@17-main.service', 'start pg_compresswal@17-main.timer']);
});
