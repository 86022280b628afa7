import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ipmi } from '../../../../../src/admin/procedures/fencing/kinds/ipmi.ts';
import type { Login } from '../../../../../src/admin/procedures/fencing/kinds/kind.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

/** A script stands for `ipmitool` and a BMC that accepts one cipher suite. */
function bmcWith(cipher: string): Login {
  const folder = temporaryDirectory();
  const script = `#!/bin/sh\ncase "$*" in *" -C ${cipher} "*) ;; *) echo no matching cipher suite >&2; exit 1 ;; esac\n`;
  writeFileSync(join(folder, 'ipmitool'), script, { mode: 0o700 });
  return { host: '127.0.0.1', user: 'admin', secret: { password: 'x' }, isInsecure: false, folder };
}

// ipmitool/ipmitool#350, ipmitool/ipmitool#363
it.each(['17', '3'])('gives the agent the cipher suite %s if the BMC accepts no other', async (cipher) => {
  const login = bmcWith(cipher);
  const listed = await ipmi.list(login);
  const parameters = listed.ok ? listed.value.map((machine) => ipmi.parameters(login, machine, 'node1')) : listed;
  expect(parameters).toMatchObject([{ cipher, lanplus: '1' }]);
});

it('reports the cause if the BMC accepts neither cipher suite', async () => {
  expect(await ipmi.list(bmcWith('1'))).toMatchObject({
    problem: { code: 'fencing-device-unusable', fields: { detail: 'no matching cipher suite' } },
  });
});
