/** Evaluates the package's configuration as needrestart does, in a folder that represents the machine. */
import { execFileSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { program } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { projectRoot } from '../../support/project-root.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { put } from '../readiness/units/fixture.ts';

needs(program('perl'));

it("spares Pairbeat's units and the managed ones, and no others", () => {
  const machine = temporaryDirectory();
  put(`${machine}/run/heartbeat/running-units/compose-shop.service`, 'compose-shop.service');
  put(`${machine}/run/heartbeat/running-units/mail.service`, 'postfix.service');
  put(`${machine}/etc/systemd/system/script.service.d/zz-only-the-cluster-starts-this-unit.conf`, '');
  chmodSync(put(`${machine}/bin/systemctl`, '#!/bin/sh\necho; echo postfix@-.service postfix@out.service\n'), 0o755);
  const text = readFileSync(join(projectRoot, 'packaging/debian/needrestart.conf'), 'utf8');
  const script = `use strict; use warnings FATAL => 'all'; our %nrconf; ${text.replaceAll(/'\/(run|etc)\//g, `'${machine}/$1/`)};
    for my $unit (@ARGV) { print "$unit\n" if grep { $unit =~ /$_/ } keys %{$nrconf{override_rc}} }`;
  const spared = ['heartbeat', 'pairbeat-sbd', 'compose-shop', 'postfix', 'postfix@out', 'script'];
  const units = [...spared, 'ssh', 'compose-other', 'my-postfix'].map((name) => `${name}.service`);
  const env = { PATH: `${machine}/bin:${process.env['PATH']}` };
  const output = execFileSync('perl', ['-e', script, ...units], { env, encoding: 'utf8' });
  expect(output.trim().split('\n')).toEqual(units.slice(0, spared.length));
});
