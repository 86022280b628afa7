/** Tests which parts of the status a user who is not an operator can read. */
import { expect, test } from 'vitest';
import { configurationFor, statusFor } from '../../../src/protocol/public-view.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import { healthy } from '../cli/fixtures.ts';

const secret = 'Sekret4711';
const status: StatusReport = {
  ...healthy,
  groups: [
    {
      key: '192.168.1.100',
      owner: 'node1',
      resources: ['IPaddr::192.168.1.100/24/eth0', `mysql::${secret}`, 'OCF::pgsql::main', 'nginx'],
      holdings: { node1: 'running' },
      lastFailure: `mysql: Access denied with ${secret}`,
    },
  ],
  alarms: [{ code: 'start-failed', text: `mysql did not start: password ${secret} is wrong. Look at it.`, ageMs: 1 }],
  configurationDifference: { onlyHere: [`env PASSWORD=${secret}`], onlyThere: [], omitted: 0 },
};

test('other users see placement and failures, but no resource arguments or agent output', () => {
  const seen = statusFor({ isOperator: false }, status);
  expect(JSON.stringify(seen)).not.toContain(secret);
  expect(seen.groups[0]).toMatchObject({
    resources: ['IPaddr::192.168.1.100/24/eth0', 'mysql::...', 'OCF::pgsql::...', 'nginx'],
    holdings: { node1: 'running' },
  });
  expect(seen.alarms).toMatchObject([{ code: 'start-failed', text: 'mysql did not start' }]);
});

test.each([
  ['check', 'a check failed on node1'],
  ['service', 'a service failed on node1'],
  [undefined, 'a service failed on node1'],
])('other users see only the source of a move, whatever the words of its cause: %s', (source, shown) => {
  const lastFailover = { from: 'node1', source, cause: secret } as never;
  expect(statusFor({ isOperator: false }, { ...status, lastFailover }).lastFailover?.cause).toBe(shown);
});

test.each(['The request', 'It has moved, because the request'])('other users see no path of a URL: %s', (words) => {
  const reason = `${words} http://192.0.2.1:80/?token=${secret} fails: the HTTP status is 500.`;
  const seen = statusFor({ isOperator: false }, { ...healthy, protection: { ...healthy.protection, reason } });
  expect(seen.protection.reason).toBe(`${words} http://192.0.2.1:80/... fails: the HTTP status is 500.`);
});

test('operators see everything but secrets', () => {
  const masked = JSON.stringify(status).replace('PASSWORD=Sekret4711', 'PASSWORD=******');
  expect(JSON.stringify(statusFor({ isOperator: true }, status))).toBe(masked);
});

test('only operators see the configuration lines, but every user sees the digests', () => {
  const report = {
    node: 'node1',
    digest: 'ab',
    meaning: [secret],
    peer: { node: 'node2', digest: 'cd', meaning: [secret] },
  };
  const seen = configurationFor({ isOperator: false }, report);
  expect(JSON.stringify(seen)).not.toContain(secret);
  expect(seen).toMatchObject({ digest: 'ab', peer: { digest: 'cd' } });
});

test('other users see that a check fails, but not its output', () => {
  const text = `The check web fails on node1: exit code 1: ${secret}.`;
  const seen = statusFor(
    { isOperator: false },
    {
      ...healthy,
      groups: [{ ...healthy.groups[0]!, checks: { node1: `the check web fails on node1 (exit code 1: ${secret})` } }],
      alarms: [{ code: 'check-failed', text, ageMs: 1 }],
      protection: { ...healthy.protection, reason: text },
    },
  );
  expect(JSON.stringify(seen)).not.toContain(secret);
  expect(seen.groups[0]?.checks).toEqual({ node1: 'the check web fails on node1' });
});

test.each([
  `The changes in /etc/nginx are not copied, because "nginx -t" fails on node1: ${secret}.`,
  `node2 has gone back to its previous files, because "nginx -t" fails there with the changes in /a: ${secret}.`,
  `node2 has the new files, but the reload of nginx.service fails: ${secret}.`,
  `The test /etc/ha.d/ready.d/check login fails: ${secret}.`,
  `shop.service cannot start, because /bin/shop cannot be loaded (${secret}).`,
])('other users do not see the output in this finding of release 1.2.0: %s', (reason) => {
  const seen = statusFor({ isOperator: false }, { ...healthy, protection: { ...healthy.protection, reason } });
  expect(seen.protection.reason).toMatch(/(fails.*|loaded) \(details for root and the group haclient only\)\.$/);
  expect(seen.protection.reason).not.toContain(secret);
});

test('other users see neither the requests nor the recipients of alerts', () => {
  const requests = [{ unit: 'shop.service', url: 'http://10.0.0.1/private', accepts: 'success' } as const];
  const complete = { ...status, requests, alertRecipients: ['mail private@example.com'] };
  expect(statusFor({ isOperator: true }, complete)).toMatchObject({ requests, alertRecipients: { length: 1 } });
  expect(JSON.stringify(statusFor({ isOperator: false }, complete))).not.toContain('private');
});
