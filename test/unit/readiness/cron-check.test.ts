import { utimesSync } from 'node:fs';
import { expect, it } from 'vitest';
import { cronCheck } from '../../../src/readiness/host/cron-check.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { contextOf, put, said } from './units/fixture.ts';

it("names the administrator's job, but none of a package, and none that asks for the service first", async () => {
  const folder = temporaryDirectory();
  put(`${folder}/report`, 'MAILTO=root\r\n  0 3 * * * root report\r\n');
  put(`${folder}/report.dpkg-old`, '0 3 * * * root report\n');
  put(`${folder}/guarded`, '# 0 3 * * * root report\n@daily root systemctl -q is-active nginx && report\n');
  utimesSync(put(`${folder}/packaged`, '0 3 * * * root scrub\n'), 1e9, 1e9);
  expect(said(await cronCheck([folder]).run(contextOf([])))).toContain(
    `note: cron runs the jobs in ${folder}/report on`,
  );
});
