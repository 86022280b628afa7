import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { failure, success } from '../../../../src/core/base/result.ts';
import { nodeName } from '../../../../src/core/base/types.ts';
import { peerContactIn } from '../../../../src/daemon/state/peer-contact.ts';
import { recordContent } from '../../../../src/daemon/state/records.ts';
import { createRunRecord, type RunRecord } from '../../../../src/daemon/state/run-record.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

describe('the run record', () => {
  let runDir = '';
  let nowUs = 0;
  let logged: string[] = [];
  beforeEach(() => {
    runDir = temporaryDirectory();
    nowUs = 0;
    logged = [];
  });

  function daemon(bootId = 'this boot'): RunRecord {
    nowUs += 1000;
    const log = { write: (_level: string, { code }: { code: string }) => void logged.push(code) };
    return createRunRecord({ runDir, bootId, processStartedUs: nowUs, clock: { nowUs: () => nowUs + 5 }, log });
  }

  function begun(): RunRecord {
    const record = daemon();
    record.begin();
    return record;
  }

  const counts = (record: RunRecord) => record.alarms().map(({ problem }) => problem.fields['count']);

  it('reports a daemon that did not end on purpose as crashed', () => {
    expect(daemon().begin()).toBeUndefined();
    const second = daemon();
    expect(second.begin()).toEqual({ beganUs: 1000, end: { kind: 'crash' }, followedUs: 2000 });
    expect(second.alarms()).toEqual([{ problem: { code: 'daemon-crashed', fields: { count: 1 } }, sinceUs: 2000 }]);
    expect(logged).toEqual(['daemon-crashed']);
  });

  it.each(['stop', 'restart'] as const)('raises no alarm after a %s', (kind) => {
    begun().end(kind);
    const second = daemon();
    expect(second.begin()?.end).toEqual({ kind, atUs: 1005 });
    expect(second.alarms()).toEqual([]);
  });

  it('notes once a second that the daemon runs, but not after its end', () => {
    const first = begun();
    for (nowUs of [5_000_000, 5_500_000]) first.noteAlive();
    const second = daemon();
    expect(second.begin()?.end).toEqual({ kind: 'crash', aliveUs: 5_000_005 });
    second.end('stop');
    nowUs += 5_000_000;
    second.noteAlive();
    expect(daemon().begin()?.end.kind).toBe('stop');
  });

  it('does not skip a keepalive that is a little earlier than a second after the last one', () => {
    const first = begun();
    for (nowUs of [5_000_900, 6_000_300]) first.noteAlive();
    expect(daemon().begin()?.end).toEqual({ kind: 'crash', aliveUs: expect.closeTo(6_000_300, -2) });
  });

  it('keeps crashes across restarts until they are acknowledged', () => {
    begun();
    begun();
    begun().end('stop');
    const fourth = begun();
    expect(counts(fourth)).toEqual([2]);
    fourth.acknowledgeCrashes();
    expect(counts(fourth)).toEqual([]);
    expect(counts(begun())).toEqual([1]);
  });

  it('ignores the record of another boot', () => {
    begun();
    expect(daemon('next boot').begin()).toBeUndefined();
  });

  it.each(['', '{"bootId":', 'null', '{"bootId":"this boot","beganUs":1,"end":{"kind":"stop"}}'])(
    'ignores the damaged record %j',
    (text) => {
      writeFileSync(join(runDir, 'daemon.json'), text);
      expect(daemon().begin()).toBeUndefined();
    },
  );

  it('logs a record that cannot be written, and the daemon starts', () => {
    mkdirSync(join(runDir, 'daemon.json'));
    expect(daemon().begin()).toBeUndefined();
    expect(logged).toHaveLength(1);
  });
});

describe('the record of the peer', () => {
  const contact = { kind: 'lost', writerUs: 1, generation: 7, deadtimeMs: 2000, atUs: 9 };
  const written = (value: object) => success(recordContent(JSON.stringify({ contact: value }), 'this boot'));
  const heard = (generation: number) => [{ node: nodeName('node2'), uuid: 'u', generation }];

  it('is read as it was written', () => {
    expect(peerContactIn(written(contact), 'this boot', heard(7))).toEqual(contact);
  });

  it('is ignored after a reboot, and once a newer incarnation of the peer was accepted', () => {
    expect(peerContactIn(written(contact), 'next boot', heard(7))).toBeUndefined();
    expect(peerContactIn(written(contact), 'this boot', heard(8))).toBeUndefined();
  });

  it.each([
    failure('record-unreadable', {}),
    success(new TextEncoder().encode('{"contact"')),
    written({ ...contact, kind: 'other' }),
    written({ ...contact, atUs: 'soon' }),
    written({ ...contact, deadtimeMs: -1 }),
  ])('is ignored if it is damaged (%#)', (read) => {
    expect(peerContactIn(read, 'this boot', heard(7))).toBeUndefined();
  });
});
