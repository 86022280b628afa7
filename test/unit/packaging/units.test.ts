import { expect, it } from 'vitest';
import { privateNode } from '../../../packaging/layout.ts';
import { unitsOf } from '../../../packaging/tree.ts';
import { realtimeFlagsOf } from '../../../src/io/system/replace-process.ts';
import { projectRoot } from '../../support/project-root.ts';

const linesFor = (node: string): string[] => unitsOf({ product: projectRoot, node })['heartbeat']!.split('\n');

it("starts the system's Node.js as the daemon would execute it, under the daemon's name in the journal", () => {
  expect(linesFor('/usr/bin/node').filter((line) => /^(ExecStart|Environment|SyslogIdentifier)=/.test(line))).toEqual([
    'SyslogIdentifier=heartbeat',
    'Environment=MALLOC_MMAP_THRESHOLD_=131072',
    `ExecStart=/usr/bin/node ${realtimeFlagsOf('20.19.2').join(' ')} /usr/sbin/heartbeat -f`,
  ]);
});

it('leaves the flags of a private Node.js to the daemon', () => {
  expect(linesFor(privateNode)).toContain('ExecStart=/usr/sbin/heartbeat -f');
});
