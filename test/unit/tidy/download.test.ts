/** The README and the manual show the download exactly if package.json has the address. `UPDATE_GOLDEN=1` writes it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { addressOf } from '../../../packaging/repository/address.ts';
import { downloadPages, withDownload } from '../../../packaging/repository/pages.ts';
import { expectGolden } from '../../support/golden.ts';
import { projectRoot } from '../../support/project-root.ts';

const read = (page: string): string => readFileSync(join(projectRoot, page), 'utf8');
const address: string = 'https://example.org/team/pairbeat';

describe.each(downloadPages)('%s', (page) => {
  it('agrees with the address in package.json', () => {
    expectGolden(join(projectRoot, page), withDownload(page, read(page), addressOf(projectRoot)));
  });

  it('shows the download with an address, and the build without one', () => {
    const published = withDownload(page, read(page), address);
    expect(published).toContain(` ${address}/releases/latest/download/pairbeat.sources\n`);
    const unpublished = withDownload(page, published, undefined);
    expect(unpublished).not.toMatch(/example\.org|releases\/latest/);
    expect(unpublished).toMatch(/\[build (it once|the packages)\]/i);
    expect(withDownload(page, unpublished, address)).toBe(published);
  });

  it('keeps nothing of an earlier address', () => {
    const moved = withDownload(page, withDownload(page, read(page), address), 'https://example.org/other/pairbeat');
    expect(moved).not.toContain(address);
  });
});

it('the README builds with the Node.js of a release', () => {
  const version = read('packaging/repository/node-version').trim();
  const place = /(?<=nodejs\.org\/dist\/v|\bnode-v)\d+\.\d+\.\d+/g;
  expect(read('README.md')).toMatch(place);
  expectGolden(join(projectRoot, 'README.md'), read('README.md').replace(place, version));
});
