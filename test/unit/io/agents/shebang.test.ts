/** Scripts that exist but cannot run. The kernel reports ENOENT, which refers to the interpreter. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { explainShebangFault, shebangFault } from '../../../../src/io/agents/shebang.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let directory: string;
let script: string;
beforeAll(() => {
  directory = temporaryDirectory();
  script = join(directory, 'web');
});

it.each([
  ['#!/bin/sh\r\nexit 0\r\n', { kind: 'line-ends' }],
  ['#!/usr/bin/env python3\r\n', { kind: 'line-ends' }],
  ['#! /no/such/python2 -u\n', { kind: 'interpreter', interpreter: '/no/such/python2' }],
  ['#!/usr/bin/env no-such-python\n', { kind: 'interpreter', interpreter: 'no-such-python' }],
  ['#!/bin/sh\nexit 0\n', undefined],
  ['#!/usr/bin/env -S sh -e\n', undefined],
  ['#!/usr/bin/env sh\n', undefined],
  ['exit 0\r\n', undefined],
  ['', undefined],
])('%j', (text, fault) => {
  writeFileSync(script, text);
  expect(shebangFault(script)).toEqual(fault);
});

it('gives the command that repairs the file', () => {
  writeFileSync(script, '#!/bin/sh\r\n');
  expect(explainShebangFault(script)).toBe(`${script} has Windows line endings. Run: sed -i 's/\\r$//' ${script}`);
  expect(explainShebangFault(join(directory, 'missing'))).toBeUndefined();
});
