/** The users of this machine's addresses see those of a device without a carrier. */
import { execFileSync } from 'node:child_process';
import { beforeAll, expect, it } from 'vitest';
import { addressesOn } from '../../../../src/admin/local/device-addresses.ts';
import { addressResourceOf } from '../../../../src/core/network/view.ts';
import { machineFacts } from '../../../../src/daemon/configuration/machine-facts.ts';
import { createStartCheck } from '../../../../src/daemon/reload/start-check.ts';
import { ownSourceFor } from '../../../../src/io/witness/dial/source-address.ts';
import { needs } from '../../../support/needs.ts';
import { ownNetwork } from '../../../support/own-network.ts';
import { projectRoot } from '../../../support/project-root.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

needs(...ownNetwork);

beforeAll(() => {
  const input = `link add cable0 type veth peer name switch0
link set cable0 up
address add 192.0.2.1/24 dev cable0
address add 192.0.2.2/24 dev cable0 label cable0:1
address add fd00::1/64 dev cable0
link add guests0 type bridge
address add 198.51.100.1/24 dev guests0
`;
  execFileSync('ip', ['-batch', '-'], { input });
});

it('the parser of ha.cf knows the addresses and the devices', () => {
  expect(machineFacts(temporaryDirectory())).toMatchObject({
    addresses: expect.arrayContaining(['192.0.2.1', '192.0.2.2', 'fd00::1']),
    interfaces: expect.arrayContaining(['cable0', 'switch0']),
  });
});

it("a reload refuses the machine's address as a service address", async () => {
  const reason = await createStartCheck(temporaryDirectory())(addressResourceOf('192.0.2.1/24/cable0'), false);
  expect(reason).toContain('already an address of this machine (cable0)');
});

it('the import of keepalived finds the addresses', () => {
  expect(addressesOn('cable0')).toEqual(['192.0.2.1', '192.0.2.2', 'fd00::1']);
});

it('the witness client avoids the service address', async () => {
  expect(await ownSourceFor('192.0.2.9', 2379, ['192.0.2.1'])).toBe('192.0.2.2');
});

it('crm cluster init uses the cable to a peer that is off, but no idle bridge', () => {
  const argv = [`${projectRoot}/dist/bin/crm.js`, '--dry-run', 'cluster', 'init', '-N', 'peer'];
  expect(execFileSync(process.execPath, argv, { encoding: 'utf8' }).match(/^bcast.*/gm)).toEqual(['bcast cable0']);
});
