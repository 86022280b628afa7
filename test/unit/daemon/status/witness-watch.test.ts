/** Tests the warning about the witness's client certificate, with real certificate files. */

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { WitnessWatch } from '../../../../src/daemon/status/witness-watch.ts';
import { openssl } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { soon } from '../../../support/soon.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { createAuthority } from '../../io/witness/etcd/certificates.ts';
import { configurationOf, engineOf } from '../fake-daemon.ts';

it.each([
  [32, []],
  [29, ['future']],
  [-1, ['past']],
])('warns of a certificate with %d days left only within 30 days', async (days, tenses) => {
  needs(openssl);
  const credentialsDirectory = temporaryDirectory();
  const { cert } = createAuthority(credentialsDirectory).issue('/CN=site', { days });
  copyFileSync(cert, join(credentialsDirectory, 'cert.pem'));
  const watch = new WitnessWatch({
    engine: engineOf(configurationOf('node1')),
    witness: () => ({ kind: 'etcd', addresses: [], name: 'site', credentialsDirectory }),
    nowUs: () => 0,
  });
  onTestFinished(() => {
    watch.close();
  });
  watch.begin();
  await soon(() => expect(watch.troubles().certificateExpiry).toBeDefined());
  expect(watch.troubles().warnings.map(({ fields }) => fields['tense'])).toEqual(tenses);
});
