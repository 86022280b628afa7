/** The schemas must accept what every release sends, and reject a message that the receiver could not handle. */
import { describe, expect, it } from 'vitest';
import { parseMessageFromHost, parseMessageToHost } from '../../../../src/io/agent-host/host-schemas.ts';

const resource = { written: 'web', kind: 'script', type: 'web', args: [] };
const operation = { id: 1, group: 'web', index: 0, resource, action: 'start', timeoutMs: 1000 };
const entry = { group: 'web', index: 0, resource, state: 'running' };

describe('a message to the agent host', () => {
  it.each([
    { type: 'run', operation },
    { type: 'run', operation: { ...operation, addedLater: true }, alsoAddedLater: 1 },
    { type: 'typeOfALaterRelease' },
  ])('is accepted unchanged: %j', (message) => {
    expect(parseMessageToHost(JSON.stringify(message))).toEqual({ ok: true, value: message });
  });

  it.each([
    {},
    [],
    { type: 'run' },
    { type: 'run', operation: { ...operation, resource: 'web' } },
    { type: 'beat', sentUs: null },
  ])('is rejected: %j', (message) => {
    expect(parseMessageToHost(JSON.stringify(message)).ok).toBe(false);
  });
});

describe('a message from the agent host', () => {
  it('may be the hello of an older release, without capability flags', () => {
    const hello = { hostPid: 7, adopted: true, inventory: [entry], guardianActed: false, lastBeatUs: 0 };
    expect(parseMessageFromHost(JSON.stringify({ type: 'hello', version: 1, hello })).ok).toBe(true);
  });

  it('is rejected if its inventory is not a list of entries', () => {
    expect(parseMessageFromHost(JSON.stringify({ type: 'guardianActed', inventory: [{ group: 'web' }] })).ok).toBe(
      false,
    );
  });
});
