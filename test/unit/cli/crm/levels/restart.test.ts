/** How `restart` and `-w` wait when a commit is stored on one node only. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { cibFile } from '../../../../../src/admin/cib-file.ts';
import { runCrm } from '../../../../../src/cli/crm/crm.ts';
import type { CibCommitted } from '../../../../../src/client/cib-source.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { type CrmResult, ShellFixture } from '../shell-fixture.ts';

let fixture: ShellFixture;
/** The `target-role` values in each commit. */
let roles: string[];
beforeEach(async () => {
  fixture = new ShellFixture();
  roles = [];
  await fixture.crm(
    ['configure'],
    'property stonith-enabled=false\nnode 1: alpha\nnode 2: beta\nprimitive a Dummy\nprimitive b Dummy meta target-role=Started\n',
  );
});
afterEach(() => fixture.remove());

async function crm(argv: readonly string[], about: Partial<CibCommitted>): Promise<CrmResult> {
  const result = { out: '', error: '' };
  const file = cibFile(fixture.cib);
  const system = fixture.systemAccess(
    (text) => {
      result.out += text;
    },
    (text) => {
      result.error += text;
    },
  );
  const found = (id: string, isStopped: boolean) =>
    `<lrm_resource id="${id}" class="ocf" provider="heartbeat" type="Dummy"><lrm_rsc_op id="${id}_last_0" operation="monitor" call-id="1" rc-code="${isStopped ? 7 : 0}" op-status="0" interval="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" transition-key="1:0:0:x"/></lrm_resource>`;
  const openCib = async () =>
    success({
      ...file,
      isLive: true,
      read: async () => {
        const reading = await file.read();
        if (!reading.ok) return reading;
        const { text } = reading.value;
        const stopped = ['a', 'b'].map((id) =>
          new RegExp(`id="${id}-meta_attributes-target-role"[^>]*Stopped`).test(text),
        );
        const states = `<node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>${found('a', stopped[0]!)}${found('b', stopped[1]!)}</lrm_resources></lrm></node_state>`;
        return success({
          ...reading.value,
          text: text
            .replace(/<status\/>|<status>.*<\/status>/s, `<status>${states}</status>`)
            .replace(/<cib (?!have)/, '<cib have-quorum="1" '),
        });
      },
      commit: async (text: string, base: string, tool: string) => {
        roles.push([...text.matchAll(/name="target-role" value="(\w+)"/g)].map(([, role]) => role).join());
        const done = await file.commit(text, base, tool);
        return done.ok ? success({ ...done.value, ...about }) : done;
      },
    });
  return { code: await runCrm(argv, { ...system, openCib }), ...result };
}

const notice = 'Only this node has it.';

it('stops all named resources and restores their roles, without waiting, if the peer is up but lacks the commit', async () => {
  const result = await crm(['resource', 'restart', 'a', 'b'], { notice, isHeldUp: true });
  expect(result).toMatchObject({ code: 1, error: expect.stringContaining(notice) });
  expect(roles).toEqual(['Stopped,Stopped', 'Started']);
});

it('restarts on a node that is alone', async () => {
  const result = await crm(['resource', 'restart', 'a'], { notice });
  expect(result).toMatchObject({ code: 0, out: 'Restarted: a.\n', error: expect.stringContaining(notice) });
});

it('prints one JSON document, after the wait', async () => {
  const done = await crm(['--json', '-w', 'resource', 'stop', 'a'], { notice });
  expect(done.code).toBe(0);
  expect(JSON.parse(done.out)).toMatchObject({ changed: true, notice, status: { code: 0 } });
  const heldUp = await crm(['--json', '-w', 'resource', 'start', 'a'], { notice, isHeldUp: true });
  expect(heldUp.code).toBe(1);
  expect(JSON.parse(heldUp.out)).toMatchObject({ changed: true, notice, status: { code: 1 } });
});
