/** Tests the start check against the real machine. Nothing is started. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { resourceNamed } from '../../../../src/agent-host/standalone/resource-probe.ts';
import { createStartCheck } from '../../../../src/daemon/reload/start-check.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const haDir = temporaryDirectory();
mkdirSync(join(haDir, 'resource.d'));
writeFileSync(join(haDir, 'resource.d', 'webserver'), '#!/bin/sh\n', { mode: 0o755 });
writeFileSync(join(haDir, 'resource.d', 'orphan'), '#!/bin/sh\n. /nonexistent/ocf-shellfuncs\n', { mode: 0o755 });

const why = (word: string, isHeldHere = false): Promise<string | undefined> =>
  createStartCheck(haDir)(resourceNamed(word, [])!, isHeldHere);

it.each([
  ['a script with a typing mistake', 'webservr', /no script.*did you mean webserver/i],
  ['a script whose functions are gone', 'orphan', /needs \/nonexistent\/ocf-shellfuncs/],
  ['an OCF agent that is not installed', 'OCF::nosuchagent::a', /no script/i],
  ['an address on a device that is not there', '192.0.2.7/24/nosuch0', /nosuch0/],
  ["an address that is the machine's own", '127.0.0.1/8/lo', /already an address of this machine \(lo\)/],
])('%s', async (_, word, reason) => {
  expect(await why(word)).toMatch(reason);
});

it('accepts resources that can start, and an address that a group holds on this node', async () => {
  expect(await why('webserver')).toBeUndefined();
  expect(await why('127.0.0.1/8/lo', true)).toBeUndefined();
  expect(await why('127.0.0.99/8/lo')).toBeUndefined();
});
