import { expect, it } from 'vitest';
import { stepsThrough } from '../../../../../src/admin/procedures/runner/node-steps.ts';
import { encryptVolumes } from '../../../../../src/admin/procedures/volume/encrypt.ts';
import { failure, success } from '../../../../../src/core/base/result.ts';
import { volumesIn } from '../../../../../src/core/volume/configured.ts';
import { drbdState, volumeParameters } from '../../../../support/drbd-states.ts';
import { FakePair } from '../resources/fake-pair.ts';

const params = Object.entries(volumeParameters).map(([name, value]) => `${name}="${value}"`);
const answers: Record<string, unknown> = {
  read: { state: drbdState('Connected Primary/Secondary UpToDate/UpToDate') },
  findBlocks: [{ open: [['open']], undo: [['close']] }],
};

it.each([
  ['turns the encryption on after its test', undefined, ['yes'], ['open']],
  ['leaves the volume alone if the test packets do not arrive', 9, [], ['open', 'close']],
  ['returns to plain replication if the agents do not follow', 7790, ['yes', undefined], ['open', 'close']],
])('%s', async (_, blockedPort, expected, firewall) => {
  const fake = await FakePair.with(
    `primitive data ocf:pairbeat:Volume params ${params.join(' ')}\nclone data-clone data meta promotable=true`,
  );
  const parts = fake.runs.parts();
  const [values, commands]: [unknown[], string[]] = [[], []];
  const result = await encryptVolumes({
    ...parts,
    pair: {
      ...parts.pair,
      status: async () => success({ readiness: [{ findings: [{ code: 'plain-volume', resource: 'data' }] }] } as never),
      changeCib: (edit) => parts.pair.changeCib(edit).finally(() => values.push(volumesIn(fake.cib)[0]!.encrypted)),
      on: (node) =>
        stepsThrough(async (step, input: { port?: number; commands?: string[][] }) => {
          if (node === 'node2') commands.push(...(input.commands?.flat() ?? []));
          const isBlocked = step === 'receives' && node === 'node2' && input.port === blockedPort;
          return isBlocked ? failure('volume-esp-blocked') : success(answers[step]);
        }),
    },
  });
  expect([result.ok, values, commands]).toEqual([blockedPort === undefined, expected, firewall]);
});

it('fails if the checks cannot tell which volume is plain', async () => {
  const parts = (await FakePair.with('')).runs.parts();
  const result = await encryptVolumes({ ...parts, pair: { ...parts.pair, status: async () => success({} as never) } });
  expect(result).toMatchObject({ problem: { code: 'readiness-unfinished' } });
});
