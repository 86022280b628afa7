import { expect, it } from 'vitest';
import type { RespawnConfiguration } from '../../../../src/core/config/configuration.ts';
import type { RespawnView } from '../../../../src/core/respawn/program.ts';
import { createDaemonAlarms } from '../../../../src/daemon/daemon-alarms.ts';
import { createRespawnPrograms } from '../../../../src/daemon/supervision/respawn-programs.ts';

const a: RespawnConfiguration = { kind: 'respawn', user: 'root', file: '/a', args: [] };
const view = (phase: RespawnView['phase'], program = '/a'): RespawnView => ({
  kind: 'respawn',
  user: 'root',
  program,
  phase,
});

function scene() {
  let nowUs = 5;
  const sent: string[] = [];
  const alarms = createDaemonAlarms({ nowUs: () => nowUs++ });
  const host = {
    setRespawnPrograms: (services: readonly RespawnConfiguration[]) =>
      void sent.push(services.map(({ file }) => file).join()),
    retryRespawnPrograms: () => void sent.push('retry'),
  };
  return { said: sent, alarms, services: createRespawnPrograms(host, alarms) };
}

it('sends each list of programs to the agent host once, even an empty one', () => {
  const { said: sent, services } = scene();
  const list = [a];
  services.begin(list);
  services.begin(list);
  services.begin([]);
  expect(sent).toEqual(['/a', '']);
});

it('stops all programs, waits for them, and starts none afterwards', async () => {
  const { said: sent, services } = scene();
  services.begin([a]);
  services.onViews([view('running')]);
  const stopped = services.stopAll(60_000);
  services.begin([a]);
  services.onViews([view('stopping')]);
  services.onViews([]);
  await stopped;
  expect(sent).toEqual(['/a', '']);
});

it('waits no longer than the timeout, and not at all without programs', async () => {
  const { services } = scene();
  await services.stopAll(60_000);
  services.onViews([view('running')]);
  await services.stopAll(1);
});

it('has an alarm for each program for as long as it is given up', () => {
  const { services, alarms } = scene();
  services.onViews([view('given-up'), view('given-up', '/b'), view('running', '/c')]);
  const [first] = alarms.list();
  services.onViews([view('given-up'), view('running', '/b')]);
  expect(alarms.list()).toEqual([first]);
  expect(first?.problem).toEqual({ code: 'service-given-up', fields: { subject: '/a' } });
  services.onViews([]);
  expect(alarms.list()).toEqual([]);
});
