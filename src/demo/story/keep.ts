/**
 * The interactive part of the demo (`--keep`). The pair keeps running, keys trigger events, and another terminal can
 * open a shell on each node.
 */
import { sleep } from '../lab/machine.ts';
import { installCommands } from '../lab/shell.ts';
import type { Stage } from './story.ts';

const suggestions = {
  crm: 'pairbeat move, pairbeat standby, pairbeat online',
  haresources: 'cl_status rscstatus, hb_standby, hb_takeover',
} as const;

export async function keepPlaying(stage: Stage): Promise<void> {
  const { screen, lab } = stage;
  for (const host of lab.hosts) installCommands(host);
  const keys = process.stdin.isTTY === true;
  screen.block([
    '  The pair stays up. In another terminal, a shell on a node:',
    '      pairbeat demo --shell node1',
    `  There: pairbeat status, ${suggestions[stage.mode]}, ip address, tail /var/log/ha-log`,
    keys
      ? '  Here: 1 or 2 cuts the power of that node or gives it back; s relieves the owner; q ends everything.'
      : '  Ctrl-C (or SIGTERM) ends everything.',
    '',
  ]);
  if (keys) await playKeys(stage);
  else await new Promise<never>(() => setInterval(() => {}, 60_000));
}

async function playKeys(stage: Stage): Promise<void> {
  process.stdin.setRawMode(true);
  process.stdin.resume();
  for await (const chunk of process.stdin as AsyncIterable<Buffer>) {
    const key = chunk.toString();
    if (key === 'q' || key === '\x03') break;
    if (key === '1' || key === '2') await togglePower(stage, `node${key}`);
    if (key === 's') await relieveOwner(stage);
  }
  process.stdin.setRawMode(false);
  process.stdin.pause();
}

async function togglePower({ lab, pair, screen }: Stage, name: string): Promise<void> {
  const host = lab.host(name);
  if (host.running) {
    const atUs = host.crash();
    screen.event(screen.paint('dead', `${name} loses its power`), atUs);
    return;
  }
  try {
    await host.boot();
    installCommands(host);
    await pair.start(host);
  } catch (error) {
    // The peer may fence a node that boots within the deadtime.
    return screen.event(`${name} has not started: ${(error as Error).message}`);
  }
  screen.event(`${name} has power again, heartbeat starts`);
}

async function relieveOwner({ mode, lab, pair, probe, screen }: Stage): Promise<void> {
  const now = lab.nowUs();
  const owner = (await probe.owners(now - 50_000)).at(-1)?.owner;
  const host = lab.hosts.find((one) => one.name === owner);
  if (host === undefined) return;
  if (mode === 'crm') {
    screen.event(`pairbeat move on ${host.name}`);
    // The move is not awaited, so that the keys work while it waits for its result.
    void pair.run(host, 'pairbeat', 'move').then(({ stdout, stderr }) => screen.block([`${stdout}${stderr}`]));
  } else {
    screen.event(`hb_standby on ${host.name}`);
    await pair.run(host, 'hb_standby');
  }
  await sleep(50);
}
