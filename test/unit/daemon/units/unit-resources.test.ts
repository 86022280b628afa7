import { expect, it } from 'vitest';
import { createAttributes } from '../../../../src/core/node/attributes/attributes-state.ts';
import { changeSharing, createGroup } from '../../../../src/core/node/groups/group-state.ts';
import { unitResourcesOf } from '../../../../src/daemon/units/unit-resources.ts';

const resource = { written: 'systemd::web', kind: 'script', type: 'systemd', args: ['web'] } as const;

it.each([
  { change: 'becomes a clone', isShared: true },
  { change: 'stops being a clone', isShared: false },
])('tells the unit guard when a configured unit $change', ({ isShared }) => {
  const group = createGroup(
    { key: 'web', index: 0, owner: 'here', resources: [resource], isShared: !isShared } as never,
    3,
  );
  changeSharing(group, isShared);
  expect(unitResourcesOf({ groups: [group], options: {}, attributes: createAttributes() } as never)).toMatchObject([
    { isShared },
  ]);
});
