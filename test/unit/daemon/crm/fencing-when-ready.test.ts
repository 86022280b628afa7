/** When a pair from `pairbeat init` turns fencing on. */

import { expect, it } from 'vitest';
import { configuredProtection } from '../../../../src/core/config/check/protection.ts';
import { withResources } from '../../../../src/daemon/crm/crm-mode.ts';
import { changesTowardsFencing } from '../../../../src/daemon/crm/fencing-when-ready.ts';
import { parseAdded } from '../../core/config/parsing.ts';
import { engineOf } from '../fake-daemon.ts';

it.each([
  ['node1', 'ok', false, 'up', 'first-device-works=true'],
  ['node1', 'ok', true, 'up', ''],
  ['node1', 'failing', true, 'up', 'first-device-works=false'],
  ['node2', 'ok', false, 'up', ''],
  ['node2', 'failing', true, 'up', ''],
  ['node2', 'ok', true, 'silent', ''],
  ['node2', 'ok', true, 'up', 'stonith-enabled=true enable-fencing-when-ready=false'],
] as const)(
  '%s with a device that is %s (first device works: %s, peer %s) commits "%s"',
  (nodeName, state, isNoted, presence, expected) => {
    const configuration = parseAdded('crm on\nstonith_host * fence_apc ip=strip\n', { nodeName }).configuration!;
    const { node } = engineOf(
      withResources(configuration, { digest: 'd', resources: [], requiresFencing: false, isStartFailureFatal: true }),
    );
    Object.assign(node.peer, { presence });
    node.fencing.devices.set(configuration.fencing!.devices[0]!.name, { state, repliedUs: 1, detail: '' });
    expect(
      changesTowardsFencing(node, isNoted)
        .map(({ name, value }) => `${name}=${value}`)
        .join(' '),
    ).toBe(expected);
  },
);

it.each(['', 'stonith_host * fence_apc ip=strip\n'])('check says that fencing turns on by itself, with %j', (line) => {
  const crm = {
    digest: 'd',
    resources: [],
    requiresFencing: false,
    isStartFailureFatal: true,
    awaitsFencing: true,
  } as const;
  const { advice } = configuredProtection(withResources(parseAdded(`crm on\n${line}`).configuration!, crm), true);
  expect(advice).toContain('turns on by itself');
  expect(advice).not.toContain('stonith-enabled');
});
