import { expect, it } from 'vitest';
import { accountsFile, ann, startSite } from './site.ts';

it.each([
  ['daemon-not-running', 503],
  ['planner-gone', 503],
  ['configuration-locked', 503],
  ['versions-not-served', 409],
])('a question that ends with %s has the HTTP status %i', async (code, status) => {
  const answer = JSON.stringify({ problem: { code, fields: {} } });
  const programOf = () => ['sh', '-c', 'echo "$0"; exit 1', answer] as const;
  const { browser } = await startSite({ users: accountsFile([ann]), programOf });
  await browser.signIn('ann');
  expect(await browser.ask('GET /api/versions')).toMatchObject({ status, body: { code } });
});
