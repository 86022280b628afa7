/** Commands and the CIB read durations alike, and keep the meanings that they have released. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { selectedIntervalMs } from '../../../../src/admin/failures.ts';
import { expiryOfLifetime } from '../../../../src/admin/placement.ts';
import { runCrmCommand } from '../../../../src/cli/common/pacemaker/command.ts';
import { parseTime } from '../../../../src/cli/common/time.ts';
import { crmFailcount } from '../../../../src/cli/pacemaker/commands/crm-failcount.ts';
import { crmResource } from '../../../../src/cli/pacemaker/commands/crm-resource.ts';
import { parseMilliseconds } from '../../../../src/core/base/duration.ts';
import { isSameInterval, parseDurationMs } from '../../../../src/core/cib/values.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { run } from '../../cli/run-command.ts';

const minute = ['60s', '60 Seconds', '1m', '1minute', '60000msec', '60000000us', 'PT1M', 'pt60s'];

it.each(minute)('reads %s as a minute everywhere', (text) => {
  expect(parseMilliseconds(text)).toBe(60_000);
  expect(isSameInterval(text, '60')).toBe(true);
  expect(expiryOfLifetime(text, 0)).toMatchObject({ value: new Date(60_000) });
  expect(parseTime(`${text} ago`, 100)).toMatchObject({ value: 40 });
});

it.each([
  ['1.5s', 1500, 1000],
  ['PT1.5S', 1500, 1000],
  ['1month', undefined, 60_000],
  ['1d', 86_400_000, undefined],
  ['PT-1S', undefined, undefined],
  ['.5', undefined, undefined],
  ['', undefined, undefined],
])('reads "%s" as %s in an option, and as %s in the CIB', (text, option, cib) => {
  expect([parseMilliseconds(text), parseDurationMs(text)]).toEqual([option, cib]);
});

it('selects the exact interval if the rounded one has failed too', () => {
  expect(selectedIntervalMs('1.5s', () => true)).toBe(1500);
});

it.each([...minute, '1.5min', '60sek'])('shows and clears the failure of a monitor with interval %s', async (text) => {
  const file = join(temporaryDirectory(), 'cib.xml');
  writeFileSync(
    file,
    `<cib epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/><nodes><node id="1" uname="a"/></nodes>
    <resources><primitive id="r" class="lsb" type="r"/></resources><constraints/></configuration>
    <status><node_state id="1" uname="a"><transient_attributes id="1"><instance_attributes id="s">
    <nvpair id="f" name="fail-count-r#monitor_60000" value="3"/>
    </instance_attributes></transient_attributes></node_state></status></cib>`,
  );
  const selection = ['-r', 'r', '-N', 'a', '--operation', 'monitor', '--interval', text];
  const call = (command: typeof crmResource, ...argv: string[]) =>
    run((terminal) => runCrmCommand('x', command, [...argv, ...selection], terminal), {
      environment: { CIB_file: file },
    });
  expect((await call(crmFailcount, '-G', '--quiet')).out).toBe('3\n');
  expect((await call(crmResource, '--cleanup')).code).toBe(0);
  expect(readFileSync(file, 'utf8')).not.toContain('fail-count');
});
