/** Tests that a missing dependency of a script is found without running the script. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { missingDependency } from '../../../../src/daemon/configuration/script-dependencies.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let directory: string;
beforeAll(() => {
  directory = temporaryDirectory();
});

const needOf = (text: string): string | undefined => {
  const script = join(directory, 'script');
  writeFileSync(script, text);
  return missingDependency(script);
};

test.each([
  ['an interpreter', '#!/no/such/perl -w\n', '/no/such/perl'],
  ['a file read in', '#!/bin/sh\n. /no/such/functions\n', '/no/such/functions'],
  ['a file named by a variable', '#!/bin/sh\nD=/no/such\n. $D/functions\n', '/no/such/functions'],
  ['a default', `#!/bin/bash\n: \${D=/no/such}\nsource "$D/functions"\n`, '/no/such/functions'],
])('%s', (_what, text, file) => {
  expect(needOf(text)).toBe(file);
});

test('is found through the files that the script sources', () => {
  writeFileSync(join(directory, 'map'), 'OCF_DIR=/no/such/\nrun() {\n  . $OCF_DIR/.ocf-shellfuncs\n}\n');
  expect(needOf(`#!/bin/sh\n. ${directory}//map\n`)).toBe('/no/such/.ocf-shellfuncs');
});

test('is looked up in the checked directory if its path is under /etc/ha.d', () => {
  writeFileSync(join(directory, 'copied'), '');
  const script = join(directory, 'script');
  writeFileSync(script, '#!/bin/sh\n. /etc/ha.d/copied\n. /etc/ha.d/no-such\n');
  expect(missingDependency(script, directory)).toBe('/etc/ha.d/no-such');
});

test.each([
  ['what is there', '#!/bin/sh\n. /etc/passwd\n'],
  ['what the script asks for first', '#!/bin/sh\nif [ -r /no/such/default ]; then\n  . /no/such/default\nfi\n'],
  ['what cannot be known', '#!/bin/sh\n. "$SOMEWHERE/functions"\n'],
  ['another language', '#!/usr/bin/env python3\nsource = 1\n'],
])('%s is not reported', (_what, text) => {
  expect(needOf(text)).toBeUndefined();
});
