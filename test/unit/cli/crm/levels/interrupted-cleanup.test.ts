/** After an interruption the shell begins no commit, but it still reverts its temporary changes. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { cibFile } from '../../../../../src/admin/cib-file.ts';
import { runCrm } from '../../../../../src/cli/crm/crm.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { ShellFixture } from '../shell-fixture.ts';

const online = 'in_ccm="true" crmd="online" join="member" expected="member"';
const running =
  '<lrm_resource id="web" class="ocf" provider="heartbeat" type="Dummy"><lrm_rsc_op id="web_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:0:0:x" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>';
const status = `<status><node_state id="1" uname="alpha" ${online}><lrm id="1"><lrm_resources>${running}</lrm_resources></lrm></node_state><node_state id="2" uname="beta" ${online}/></status>`;

let fixture: ShellFixture;
beforeEach(async () => {
  fixture = new ShellFixture();
  const lines = [
    'node 1: alpha',
    'node 2: beta',
    'property stonith-enabled=false no-quorum-policy=ignore',
    'primitive web Dummy',
  ];
  expect((await fixture.crm(['configure'], lines.join('\n'))).code).toBe(0);
});
afterEach(() => fixture.remove());

function systemWith(interrupted: AbortSignal) {
  const ignore = () => undefined;
  const system = fixture.systemAccess(ignore, ignore);
  return { ...system, terminal: { ...system.terminal, interrupted } };
}

/** Interrupts the command at its first commit, which `alter` edits as another client would. Returns the commits. */
async function commitsOf(line: string, alter = (text: string) => text): Promise<string[]> {
  const interruption = new AbortController();
  const commits: string[] = [];
  const file = cibFile(fixture.cib);
  const cluster: typeof file = {
    ...file,
    isLive: true,
    async read() {
      const reading = await file.read();
      if (!reading.ok) return reading;
      return success({
        ...reading.value,
        text: reading.value.text.replace(/<status\/>|<status>.*<\/status>/s, status),
      });
    },
    commit(text, ...rest) {
      commits.push(text);
      interruption.abort();
      return file.commit(commits.length === 1 ? alter(text) : text, ...rest);
    },
  };
  await runCrm(line.split(' '), { ...systemWith(interruption.signal), openCib: async () => success(cluster) });
  return commits;
}

it.each([
  ['resource restart web', '"Stopped"'],
  ['resource move web', 'cli-prefer-web'],
  ['--force cluster crash_test', '"standby"'],
])('"%s" reverts its first commit', async (line, change) => {
  expect((await commitsOf(line)).map((text) => text.includes(change))).toEqual([true, false]);
});

it.each([
  ['resource restart web', '"Stopped"', '"Unpromoted"'],
  ['resource move web', 'cli-prefer-web', 'cli-ban-web-on-beta'],
  ['resource move web', '"INFINITY"', '"500"'],
  ['--force cluster crash_test', 'value="on"', 'value="true"'],
])('"%s" keeps it if another client has turned %s into %s', async (line, own, other) => {
  expect((await commitsOf(line, (text) => text.replace(own, other)))[1]).toContain(other);
});

it('the timer of an unconfirmed commit rolls it back when it is terminated', async () => {
  const shown = async () => (await fixture.crm(['configure', 'show'])).out;
  await fixture.crm(['configure'], 'primitive trial Dummy\ncommit --confirm 60s\n');
  expect(await shown()).toContain('trial');
  await runCrm(fixture.started[0]!.split(' ').slice(1), systemWith(AbortSignal.abort()));
  expect(await shown()).not.toContain('trial');
});
