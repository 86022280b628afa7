import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, expect, it, vi } from 'vitest';
import { openLink } from '../../../../src/admin/procedures/volume/open-link.ts';
import { encryptLink } from '../../../../src/io/volume/esp.ts';

const world = vi.hoisted(() => ({
  calls: [] as { argv: string; input: string }[],
  failing: '',
  listing: '',
  connections: 0,
}));

// The real kernel has its test on hosts.
vi.mock('../../../../src/io/netlink/command-tools.ts', () => ({
  async runCommand(command: string, args: string[], input = '') {
    world.calls.push({ argv: [command, ...args].join(' '), input });
    return command === world.failing && input !== ''
      ? { ok: false, problem: { code: 'command-failed' } }
      : { ok: true, value: `2: eth0\n${world.listing}` };
  },
}));
vi.mock('../../../../src/io/volume/drbd-connect.ts', () => ({ connectDrbd: () => ({ ok: ++world.connections > 0 }) }));

const folder = mkdtempSync(`${tmpdir()}/esp-`);
afterAll(() => rmSync(folder, { recursive: true }));
const directories = { haDir: folder, runDir: folder, stateDir: folder, logDir: folder };
const first = { own: '10.0.0.1', peer: '10.0.0.2', port: 7790, secret: 'a'.repeat(48) };
const second = { ...first, own: first.peer, peer: first.own };
const [oldKey, newKey] = [`1 sha256 ${'1'.repeat(64)}\n`, `2 aes256gcm ${'2'.repeat(64)}\n`];

/** Returns the SPI and the keys of each state. */
async function statesOf(link: typeof first, authkeys: string): Promise<Record<'sent' | 'accepted', string[]>> {
  writeFileSync(`${folder}/authkeys`, authkeys);
  world.calls = [];
  await encryptLink(link, directories);
  expect(world.calls.map(({ argv }) => argv)).toEqual([
    `ip -o address show to ${link.own}`,
    'tc -batch -',
    expect.stringMatching(/state list reqid \d+$/),
    'ip -batch -',
  ]);
  const from = (ip: string): string[] =>
    world.calls[3]!.input.split('\n')
      .filter((line) => line.startsWith(`xfrm state add src ${ip} `))
      .map((line) => line.match(/0x\w+/g)!.join());
  return { sent: from(link.own), accepted: from(link.peer) };
}

it("accepts the peer's packets at each step of a rotation, and the old key no longer after it", async () => {
  const steps = [`auth 1\n${oldKey}`, `auth 1\n${oldKey}${newKey}`, `auth 2\n${oldKey}${newKey}`, `auth 2\n${newKey}`];
  for (const [at, ahead] of steps.slice(1).entries()) {
    const [here, there] = [await statesOf(first, ahead), await statesOf(second, steps[at]!)];
    expect([here.sent.length, there.sent.length]).toEqual([1, 1]);
    expect(here.accepted).toContain(there.sent[0]);
    expect(there.accepted).toContain(here.sent[0]);
  }
  expect((await statesOf(first, steps[3]!)).accepted).not.toContain((await statesOf(second, steps[0]!)).sent[0]);
});

it('keeps a state that is in use, and deletes a former one only after it has added the others', async () => {
  const [spi] = (await statesOf(first, `auth 1\n${oldKey}`)).accepted[0]!.split(',');
  world.listing = [spi, '0xf0000001']
    .map((one) => `src 10.0.0.2 dst 10.0.0.1\n\tproto esp spi ${one} reqid 1\n`)
    .join('');
  expect((await statesOf(first, `auth 1\n${oldKey}`)).accepted).toEqual([]);
  expect(world.calls[3]!.input.match(/delete.*/s)?.[0]).toBe(
    'delete src 10.0.0.2 dst 10.0.0.1 proto esp spi 0xf0000001\n',
  );
  world.listing = '';
});

it('shares no key between directions or volumes', async () => {
  const parts: string[] = [];
  for (const link of [first, second, { ...first, port: 7791 }, { ...first, secret: 'b'.repeat(48) }])
    parts.push(...(await statesOf(link, `auth 1\n${oldKey}`)).sent[0]!.split(','));
  expect(new Set(parts).size).toBe(12);
});

it.each([
  ['tc', `auth 1\n${oldKey}`, 0],
  ['ip', `auth 1\n${oldKey}`, 0],
  ['', 'auth 1\n1 crc\n', 0],
  ['', `auth 1\n${oldKey}`, 1],
])('connects only after the whole set-up has succeeded: %j fails, with %j', async (failing, authkeys, connections) => {
  writeFileSync(`${folder}/authkeys`, authkeys);
  Object.assign(world, { failing, connections: 0 });
  const { ok } = await openLink(100, first, directories, ['encrypted', 'connect']);
  expect([Number(ok), world.connections]).toEqual([connections, connections]);
});
