import { expect, it } from 'vitest';
import { failureLog } from '../../../../../src/admin/procedures/init/systemd.ts';
import { success } from '../../../../../src/core/base/result.ts';

const logOf = (lines: readonly string[], state = 'ActiveState=failed') =>
  failureLog(async (argv) => {
    const count = Number(/--lines=(\d+)/.exec(argv.join(' '))?.[1]);
    return success(argv[0] === 'journalctl' ? lines.slice(-count).join('\n') : state.replaceAll(' ', '\n'));
  }, 'shop.service');

const cause = 'shop: cannot open /etc/shop.conf';
const exit = 'shop.service: Main process exited, code=exited, status=1/FAILURE';
const ending = ["shop.service: Failed with result 'exit-code'.", 'Failed to start shop.service - The shop.'];
const attempt = (count: number) => [
  'Starting shop.service - The shop...',
  cause,
  exit,
  ...ending,
  `shop.service: Scheduled restart job, restart counter is at ${count}.`,
  'Stopped shop.service - The shop.',
];

it('quotes the cause of a failure once, although systemd has restarted the unit until its limit', async () => {
  const limit = 'shop.service: Start request repeated too quickly.';
  const log = await logOf([...[1, 2, 3, 4, 5].flatMap(attempt), limit, ...ending]);
  expect(log).toBe([cause, exit, limit, ending[0]].join(' / '));
});

it.each([
  ['waits for its first restart', 'ActiveState=activating Result=exit-code NRestarts=0', cause],
  ['is being restarted', 'ActiveState=activating Result=success NRestarts=2', cause],
  ['cleans up after a failure', 'ActiveState=deactivating Result=exit-code NRestarts=0', cause],
  ['starts for the first time', 'ActiveState=activating Result=success NRestarts=0', undefined],
  ['runs after a restart', 'ActiveState=active Result=success NRestarts=1', undefined],
  ['was stopped long after a restart', 'ActiveState=inactive Result=success NRestarts=1', undefined],
])('quotes the log only for a failure: a unit that %s', async (_, state, log) => {
  expect(await logOf([cause], state)).toBe(log);
});

it("keeps a program's own line that begins like one of systemd's", async () => {
  expect(await logOf(['Failed to start the listener on port 80'])).toBe('Failed to start the listener on port 80');
});

it('quotes only the end of a long log, and reports an empty one', async () => {
  expect(await logOf([...'abcdefghij'])).toBe('e / f / g / h / i / j');
  expect(await logOf([])).toBe('nothing');
});
