/** The output of `-w` and `explain` when maintenance ends while the peer, which left resources running, is absent. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { cibFile } from '../../../../../src/admin/cib-file.ts';
import { runCrm } from '../../../../../src/cli/crm/crm.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { type CrmResult, ShellFixture } from '../shell-fixture.ts';

const daemon = vi.hoisted(() => ({ status: {} }));
vi.mock('../../../../../src/client/connection.ts', async (original) => ({
  ...(await original<object>()),
  ask: async () => ({ ok: true, value: daemon.status }),
}));

const alarm = { code: 'may-run-on-absent-peer', text: 'web may still run on beta.' };
const statusWith = (alarms: readonly object[], code: string): object => ({
  alarms,
  condition: { troubles: [{ code }] },
});
const running =
  '<lrm_resource id="web" class="ocf" provider="heartbeat" type="Dummy"><lrm_rsc_op id="web_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:0:0:x"/></lrm_resource>';
const states = `<node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member"/><node_state id="2" uname="beta" in_ccm="false" crmd="offline" join="down" expected="down"><lrm id="2"><lrm_resources>${running}</lrm_resources></lrm></node_state>`;

let fixture: ShellFixture;
beforeEach(async () => {
  fixture = new ShellFixture();
  const lines = [
    'node 1: alpha',
    'node 2: beta',
    'property maintenance-mode=true',
    'primitive power stonith:fence_dummy',
    'primitive web Dummy',
  ];
  expect((await fixture.crm(['-F', 'configure'], `${lines.join('\n')}\ncommit\n`)).code).toBe(0);
});
afterEach(() => fixture.remove());

/** Runs a command on a live cluster, and interrupts it as soon as it waits. */
async function crm(line: string, status = states): Promise<CrmResult> {
  const result = { out: '', error: '' };
  const interrupt = new AbortController();
  const system = fixture.systemAccess(
    (text) => {
      result.out += text;
    },
    (text) => {
      result.error += text;
      if (text.startsWith('waiting:')) interrupt.abort();
    },
  );
  const file = cibFile(fixture.cib);
  const read: typeof file.read = async () => {
    const reading = await file.read();
    if (!reading.ok) return reading;
    const text = reading.value.text
      .replace(/<status\/>|<status>.*<\/status>/s, `<status>${status}</status>`)
      .replace(/<cib (?![^>]*have-quorum)/, '<cib have-quorum="1" ');
    return success({ ...reading.value, text });
  };
  const code = await runCrm(line.split(' '), {
    ...system,
    terminal: { ...system.terminal, interrupted: interrupt.signal },
    openCib: async () => success({ ...file, isLive: true, read }),
  });
  return { code, ...result };
}

it('-w does not wait for the fencing of a peer that was stopped cleanly', async () => {
  daemon.status = statusWith([alarm], 'condition-peer-left');
  const { code, error } = await crm('-w maintenance off');
  expect(code).toBe(1);
  expect(error.replace(/\s+/g, ' ')).toMatch(/does not fence beta.*"crm --yes node fence beta"/);
  expect(error).not.toContain('waiting:');
});

it.each([
  ['is lost', statusWith([alarm], 'condition-peer-dead')],
  ['left nothing unmanaged', statusWith([], 'condition-peer-left')],
])('-w waits for the fencing of a peer that %s', async (_, status) => {
  daemon.status = status;
  expect((await crm('-w maintenance off')).error).toContain('waiting: beta is fenced');
});

it('-w lists five actions, and counts the others', async () => {
  daemon.status = statusWith([], 'condition-peer-dead');
  await fixture.crm(['configure'], Array.from({ length: 20 }, (_, index) => `primitive r${index} Dummy\n`).join(''));
  expect((await crm('-w maintenance off')).error).toMatch(/^waiting: ([^,]+, ){4}[^,]+ and 18 more$/m);
});

it('-w announces no action that the result of a probe may cancel', async () => {
  const probe = running.replace(
    '"start" call-id="1" rc-code="0" op-status="0"',
    '"monitor" call-id="-1" rc-code="193" op-status="-1"',
  );
  const alpha = `<node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>${probe}</lrm_resources></lrm></node_state>`;
  daemon.status = statusWith([], 'condition-peer-dead');
  expect((await crm('-w maintenance off', alpha)).error).toContain('waiting: web: monitor in progress\n');
});

it('explain starts with the reason why the plan is held back', async () => {
  await crm('maintenance off');
  daemon.status = statusWith([alarm], 'condition-peer-left');
  expect((await crm('explain web')).out).toMatch(/^web may still run on beta\.\nUntil then, .*\nweb moves/);
  daemon.status = statusWith([], 'condition-peer-dead');
  expect((await crm('explain web')).out).toMatch(/^web moves/);
});
