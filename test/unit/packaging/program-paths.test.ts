/** Scripts, links and units name the programs by their paths. The suites `package-*` check the installed packages. */
import { cpSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { privateNode, productFolder } from '../../../packaging/layout.ts';
import { usePrivateNode } from '../../../packaging/release/contents.ts';
import { addPrograms } from '../../../packaging/tree.ts';
import { programPaths } from '../../support/program-paths.ts';
import { projectRoot } from '../../support/project-root.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

it('every program path of an earlier release runs on the private Node.js, without a check of its version', () => {
  const tree = temporaryDirectory();
  const product = join(tree, productFolder);
  for (const folder of ['dist/bin', 'dist/commands'])
    cpSync(join(projectRoot, folder), join(product, folder), {
      recursive: true,
      filter: (path) => !path.endsWith('.map'),
    });
  const { bin } = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8'));
  addPrograms({ bin, tree, product });
  usePrivateNode(product);
  const runs = (file: string): boolean =>
    (statSync(file).mode & 0o555) === 0o555 &&
    [`#!${privateNode}`, '#!/bin/sh'].includes(readFileSync(file, 'utf8').split('\n', 1)[0]!);
  expect(programPaths).toContain('/usr/lib/pairbeat/dist/bin/pairbeat.js');
  expect(programPaths.filter((path) => !runs(join(tree, path)))).toEqual([]);
  expect(readFileSync(join(product, 'dist/bin/crm.js'), 'utf8')).toBe(`#!${privateNode}\nimport('./crm.main.js');\n`);
});
