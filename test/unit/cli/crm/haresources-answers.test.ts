/** Tests `crm explain`, `what-if`, `move`, `history versions` and the previews in haresources mode. */
import { expect, it, onTestFinished } from 'vitest';
import { runCrm } from '../../../../src/cli/crm/crm.ts';
import { success } from '../../../../src/core/base/result.ts';
import { startFakeDaemon } from '../fake-daemon.ts';
import { type GroupOptions, pairStatus } from './pair-status.ts';
import { ShellFixture } from './shell-fixture.ts';

const monitoring = (failures: number) => ({ failures, failuresMax: 3, restarts: 0, resources: [] });
const groups: GroupOptions[] = [
  { key: 'web', monitoring: monitoring(0), because: 'beta had shut down cleanly.' },
  { key: 'db', monitoring: monitoring(2), afterLossOfAlpha: { answer: 'no', reason: 'beta lacks the script.' } },
  { key: 'away', holdings: { alpha: 'stopped', beta: 'running' } },
  { key: 'stuck', holdings: { alpha: 'stop-failed', beta: 'stopped' } },
  { key: 'held', unmanaged: { node: 'alpha' } },
];

const event = (id: number, code: string, text: string) => ({
  id,
  atMs: id,
  node: 'alpha',
  level: 'notice',
  code,
  text,
});
const pages = [
  {
    events: [{ ...event(1, 'reload-begins', 'root requested a reload: 3 line(s) differ.'), subject: 'root' }],
    nextMs: 2,
  },
  { events: [event(2, 'reload-change', '- deadtime 2'), event(3, 'reload-change', '+ deadtime 3')] },
];

async function crm(line: string, links?: readonly string[]) {
  const shell = new ShellFixture();
  const daemon = await startFakeDaemon({
    status: success(pairStatus(groups, links)),
    history: async (args) => success(pages[(args as { sinceMs: number }).sinceMs === 2 ? 1 : 0]),
  });
  onTestFinished(() => daemon.end().then(() => shell.remove()));
  shell.runDir = daemon.runDir;
  let said = '';
  const append = (text: string): void => {
    said += text;
  };
  const code = await runCrm(line.split(' '), shell.systemAccess(append, append));
  const requests = daemon.asked.filter(({ verb }) => verb !== 'status' && verb !== 'history');
  return { code, said, acts: [...shell.started, ...requests.map(({ verb, args }) => ({ verb, args }))] };
}

it.each([
  ['explain web', /runs on alpha, the node that its haresources line prefers.*shut down cleanly.*would take over/s],
  ['explain db --on beta', /prefers\.\n {2}beta: stopped\. beta lacks the script\.\n$/],
  ['explain away', /auto_failback is off.*crm resource move away alpha/s],
  ['explain stuck', /failed to stop on alpha.*Make sure that it has stopped/s],
  ['what-if node-down alpha', /Fencing is off.*web moves from alpha to beta.*anywhere: db\..*lacks the script/s],
  ['what-if node-down beta', /follow:\n {2}away moves from beta to alpha\n$/],
  ['what-if fail web', /failure 1 of 3 on alpha\.\nweb is restarted on alpha/],
  ['what-if fail db', /failure 3 of 3 on alpha\.\ndb moves to beta/],
  ['what-if fail held', /Nothing would restart or move held: it is unmanaged/],
  ['what-if link-down eth0', /last working link.*would run on both/s],
  ['-n resource move web', /^Would stop web on alpha, and then start it on beta/],
  ['-n node standby alpha', /web moves from alpha to beta.*held stays on alpha/s],
  ['-n node online alpha', /follow:\n {2}away moves from beta to alpha\nIn/],
  ['-n resource cleanup', /A stop has failed: stuck on alpha\.\nA cleanup is your assurance/],
  ['-n resource cleanup web', /not on its peer\.\n$/],
  ['history versions', /^alpha@1 .* root {2}reload on alpha\nHaresources mode keeps no versions/],
  ['history versions alpha@1', /^- deadtime 2\n\+ deadtime 3\n {2}The history lacks 1 changed/],
])('answers "%s", and changes nothing', async (line, said) => {
  expect(await crm(line)).toEqual({ code: 0, said: expect.stringMatching(said), acts: [] });
});

it('names the link that would remain', async () => {
  expect((await crm('what-if link-down eth0', ['eth0', 'eth1'])).said).toContain('still hear each other on bcast/eth1');
});

it.each([
  ['resource move web beta', 'standby', 'web'],
  ['move away', 'takeover', 'away'],
])('hands over only the group of "%s"', async (line, verb, key) => {
  expect((await crm(line)).acts).toEqual([{ verb, args: { scope: 'all', groups: [key], wait: true } }]);
});

it.each([
  'move web alpha',
  'move web gamma',
  'move web beta 1h',
  'move web beta --sticky',
  'move held beta',
  'move stuck beta',
  'explain nosuch',
  'what-if apply new.crm',
  'what-if witness-down',
  '-n resource unmanage away',
  'history versions alpha@2',
])('refuses "%s"', async (line) => {
  const { code, said, acts } = await crm(line);
  expect([code === 0, said.startsWith('ERROR: '), acts]).toEqual([false, true, []]);
});
