import { beforeEach, expect, it } from 'vitest';
import { BackupUnitCheck } from '../../../../src/postgresql/findings/backup-units.ts';
import { unitExchange } from '../../../../src/postgresql/units/peer-units.ts';
import { FakeDatabaseUnits } from '../../../support/fake-database-units.ts';

const timer = 'pg_dump@17-main.timer';
let systemd: FakeDatabaseUnits;

beforeEach(() => {
  systemd = new FakeDatabaseUnits();
});

/** Each call is a new manager. A peer without a list is down. */
function check(ofPeer: string | undefined, isManaged = true) {
  const facts = { self: 'here', peer: 'there', peerIs: ofPeer ? 'up' : 'ended', instances: [{ id: 'db', name: 'db' }] };
  const link = { facts: () => facts as never, attribute: () => ofPeer, publish: () => true };
  const context = {
    server: { installation: { version: 17, debianCluster: 'main' } },
    seen: { kind: 'primary' },
    isManaged,
  };
  return new BackupUnitCheck(systemd, unitExchange(link, 'db', systemd.root)).run(context as never);
}

it('starts an enabled timer, except in maintenance', async () => {
  systemd.enable(timer);
  await check(timer, false);
  expect(systemd.jobs).toEqual([]);
  expect(await check(timer)).toEqual([]);
  expect(systemd.jobs).toEqual([`start ${timer}`]);
});

it('remembers a timer that only the peer has, until the peer disables it', async () => {
  const text = expect.stringContaining(`"systemctl enable ${timer}" on here`);
  expect(await check(`${timer} $(word)`)).toEqual([{ level: 'note', text }]);
  expect(await check(undefined)).toEqual([{ level: 'warning', text }]);
  expect(await check('none')).toEqual([]);
  expect(await check(undefined)).toEqual([]);
});

it('warns of a failed run', async () => {
  systemd.enable(timer);
  Object.assign(systemd.shown, { [timer]: 'Unit=dump.service', 'dump.service': 'ActiveState=failed' });
  expect(await check(timer)).toEqual([{ level: 'warning', text: expect.stringContaining('dump.service has failed') }]);
});
