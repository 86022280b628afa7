/** The line about keys in `pairbeat status`. */
import { expect, it } from 'vitest';
import type { Terminal } from '../../../../src/cli/common/terminal.ts';
import { keysText } from '../../../../src/cli/pairbeat/status/keys-text.ts';
import type { KeysOfNode, NodeReport, StatusReport } from '../../../../src/protocol/status.ts';
import { healthy } from '../fixtures.ts';

const terminal = { columns: 200, interactive: false } as Terminal;
const sha1: KeysOfNode = { signsWith: 1, accepts: [{ index: 1, method: 'sha1' }] };
const encrypted: KeysOfNode = {
  signsWith: 2,
  accepts: [
    { index: 1, method: 'sha1' },
    { index: 2, method: 'aes256gcm' },
  ],
};

function text(
  ours: KeysOfNode | undefined,
  theirs: KeysOfNode | undefined,
  product: NodeReport['product'] = 'pairbeat',
) {
  const [self, other] = healthy.nodes as [NodeReport, NodeReport];
  const expected = (keys: KeysOfNode | undefined) => (keys === undefined ? {} : { keys });
  const status: StatusReport = {
    ...healthy,
    nodes: [
      { ...self, ...expected(ours) },
      { ...other, product, ...expected(theirs) },
    ],
  };
  return keysText(terminal, status);
}

it.each([
  [undefined, undefined, 'pairbeat', ''],
  [sha1, undefined, 'unknown', 'Keys: node1 signs with 1 (sha1).\n'],
  [sha1, sha1, 'pairbeat', 'Keys: node1 signs with 1 (sha1); node2 accepts 1 and signs with 1 (sha1).\n'],
  [
    encrypted,
    { signsWith: 1 },
    'heartbeat',
    'Keys: node1 signs with 2 (aes256gcm); node2 signs with 1 and does not report which keys it accepts; node2 runs Heartbeat 3 and CANNOT READ the packets of node1.\n',
  ],
] as const)('%j and %j of a %s', (ours, theirs, product, expected) => {
  expect(text(ours, theirs, product)).toBe(expected);
});

it('flags a key number for which the peer has a different key', () => {
  const theirs: KeysOfNode = {
    signsWith: 1,
    accepts: [
      { index: 1, method: 'sha1', agreement: 'same' },
      { index: 2, method: 'aes256gcm', agreement: 'other' },
    ],
  };
  expect(text(encrypted, theirs)).toContain('node2 accepts 1, 2 (a different key!) and signs with 1 (sha1)');
});
