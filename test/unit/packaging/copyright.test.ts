import { expect, it } from 'vitest';
import { copyrightFile } from '../../../packaging/copyright.ts';

it('gives the terms of each bundled library once, and names the libraries of each folder', () => {
  const first = '@scope/first 1.0.0\n\nCopyright (c) 2020 First\n\nUse it.\n';
  const second = 'second 2.0.0\n\nShare it.\n';
  const bundled = [
    { folder: 'dist/bin', text: `${first}\n${'-'.repeat(80)}\n\n${second}` },
    { folder: 'dist/web', text: second },
  ];
  expect(copyrightFile('Files: *\n', bundled).split('\n\n')).toEqual([
    'Files: *',
    'Files: dist/bin/*\nCopyright: 2026 the Pairbeat authors\n Copyright (c) 2020 First\nLicense: Expat and scope-first-1.0.0 and second-2.0.0',
    'Files: dist/web/*\nCopyright: 2026 the Pairbeat authors\nLicense: Expat and second-2.0.0',
    'License: scope-first-1.0.0\n Copyright (c) 2020 First\n .\n Use it.',
    'License: second-2.0.0\n Share it.\n',
  ]);
});
