import { expect, it } from 'vitest';
import { runTest } from '../../../../src/readiness/rehearsal/questions.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { put } from '../units/fixture.ts';

const observe = (text: string) =>
  runTest({ file: put(`${temporaryDirectory()}/login`, text, 0o755) }, { addresses: [], units: [] } as never);

it.each([
  ['#!/bin/absent\n', 'needs /bin/absent'],
  ['#!/usr/bin/env absent\n', 'needs absent'],
  ['#!/bin/sh\r\n', 'Windows line endings'],
  ['#!/usr/bin/env sh\r\n', 'Windows line endings'],
])('names why the client test %j cannot run', async (text, cause) =>
  expect(await observe(text)).toMatchObject({ kind: 'refusal', output: expect.stringContaining(cause) }),
);

it('passes only a client test that exits with 0', async () => {
  expect(await observe('#!/usr/bin/env sh\n')).toMatchObject({ kind: 'test', isGood: true });
  expect(await observe('#!/bin/sh\nexit 3\n')).toMatchObject({ kind: 'test', isGood: false, output: 'exit code 3' });
});
