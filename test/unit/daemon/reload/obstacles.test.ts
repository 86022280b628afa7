/** Tests that a reload checks whether new resources can start, and does not check those that are already configured. */

import { expect, it } from 'vitest';
import { nonEmpty } from '../../../../src/core/base/non-empty.ts';
import type { ResourceConfiguration } from '../../../../src/core/config/configuration.ts';
import type { FenceProof } from '../../../../src/core/node/evidence.ts';
import { dropsWitnessTooEarly, findObstacle } from '../../../../src/daemon/reload/obstacles.ts';
import { LoneNode, resourceOf, vip, web } from '../../core/node/lone-node.ts';

const never = ({ written }: ResourceConfiguration): Promise<string> => Promise.resolve(`no ${written} here`);

it('finds a new resource that cannot start, with its group and the reason', async () => {
  const { state } = LoneNode.settled();
  const typo = { ...vip, resources: nonEmpty([vip.resources[0]!, resourceOf('apahce')]) };
  const obstacle = { group: 'vip', resource: 'apahce', reason: 'no apahce here' };
  expect(await findObstacle(state, [typo, web], never)).toEqual(obstacle);
});

it('does not check a configured resource, even in another spelling or group', async () => {
  const { state } = LoneNode.settled();
  const spelled = { ...vip.resources[0]!, written: 'IPaddr::10.0.0.1' };
  const groups = [
    { ...vip, resources: nonEmpty([spelled]) },
    { ...web, resources: nonEmpty([...web.resources, vip.resources[1]!]) },
  ];
  expect(await findObstacle(state, groups, never)).toBeUndefined();
});

it('passes on whether a configured group accounts for the address', async () => {
  const { state } = LoneNode.settled();
  const asked: [string, boolean][] = [];
  const moved = { ...resourceOf('10.0.0.1'), args: ['10.0.0.1/24/eth1'], written: '10.0.0.1/24/eth1' };
  await findObstacle(
    state,
    [{ ...vip, resources: nonEmpty([moved, resourceOf('10.0.0.9')]) }],
    ({ written }, isHeldHere) => {
      asked.push([written, isHeldHere]);
      return Promise.resolve(undefined);
    },
  );
  expect(asked).toEqual([
    ['10.0.0.1/24/eth1', true],
    ['10.0.0.9', false],
  ]);
});

it.each([
  ['up', undefined, false, false],
  ['left', undefined, true, false],
  ['left', undefined, false, true],
  ['silent', 'operator', false, false],
  ['silent', 'device', false, true],
  ['silent', undefined, false, true],
  ['never', undefined, false, true],
] as const)(
  'with a peer that is %s (off by %s, ceded: %s), dropping the witness is refused: %s',
  (presence, by, holdsCession, refused) => {
    const { state } = LoneNode.settled();
    state.peer.presence = presence;
    const proof = {
      name: '',
      action: 'off',
      verified: false,
      peerGeneration: 1,
      requestedUs: 0,
      confirmedUs: 0,
    } as const;
    state.fencing.proof = by && ({ ...proof, by } as FenceProof);
    const record = { bound: { witness: 'id', deadtimeMs: 1000 }, holdsCession };
    const witness = { kind: 'qnetd', addresses: ['a:5403'], name: 'web', credentialsDirectory: '' } as const;
    expect(dropsWitnessTooEarly(state, record, { witness }, {})).toBe(refused);
    expect(dropsWitnessTooEarly(state, record, { witness }, { witness: { ...witness, name: 'other' } })).toBe(refused);
    expect(dropsWitnessTooEarly(state, record, { witness }, { witness: { ...witness } })).toBe(false);
    expect(dropsWitnessTooEarly(state, record, {}, { witness })).toBe(false);
  },
);
