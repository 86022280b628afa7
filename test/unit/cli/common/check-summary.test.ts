import { expect, it } from 'vitest';
import { summarize } from '../../../../src/cli/common/check/check-summary.ts';
import { configuredProtection } from '../../../../src/core/config/check/protection.ts';
import { parse, parseAdded } from '../../core/config/parsing.ts';

it('shows the shares of a CLUSTERIP address in one line', () => {
  const { configuration } = parse({ haresources: 'node2 CLUSTERIP::10.0.0.1/24/eth0::4\nnode1 b c\n' });
  const text = summarize(configuration!, configuredProtection(configuration!), 200);
  expect(text).toContain('both: 10.0.0.1; node2 shares 1,3, node1 shares 2,4; director on node2\n');
  expect(text).toContain('node1: b, then c\n');
});

it.each([
  [true, 'PROTECTED'],
  [false, 'UNPROTECTED'],
])('with a device in ha.cf and stonith-enabled=%s, the pair is %s', (requiresFencing, state) => {
  const crm = { digest: '', resources: [], requiresFencing, isStartFailureFatal: true };
  const configuration = { ...parseAdded('stonith_host * fence_strip ip=x\n').configuration!, crm };
  const protection = configuredProtection(configuration, true);
  expect(protection.state).toBe(state);
  expect(summarize(configuration, protection, 200).includes('once the peer is fenced')).toBe(requiresFencing);
});
