import { expect, it } from 'vitest';
import { limitedReasons } from '../../../../src/daemon/status/limited-reasons.ts';

it('counts the reasons of hundreds of resources, and keeps one of another kind that follows them', () => {
  const nowhere = { state: 'down', code: 'condition-nowhere', text: '', advice: '' } as const;
  const blocker = { ...nowhere, state: 'degraded', code: 'survival-standby', blocksFailover: true } as const;
  const reasons = limitedReasons([...Array.from({ length: 512 }, () => nowhere), blocker]);
  expect(reasons.slice(19)).toMatchObject([nowhere, blocker, { text: expect.stringContaining('492') }]);
});
