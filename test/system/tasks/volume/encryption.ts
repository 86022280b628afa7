/** The story of a private link that gets a neighbour, so that `pairbeat upgrade` encrypts the volume. */
import assert from 'node:assert/strict';
import type { KernelHost } from '../../hosts/kernels/host.ts';
import { type Fault, survivesLossOf } from './faults.ts';
import { until } from './pair.ts';
import { folder } from './services.ts';
import { withoutFencing } from './surroundings.ts';

const marker: string = 'a-marker-in-the-data';
/** It captures every device until /run/captured exists, and prints the number of packets that have the marker. */
const capture: string = `socket(S, 17, 3, 0x300) or die; $| = 1; print "ready\\n"; my $count = 0;
until (-e '/run/captured') { recv(S, my $packet, 65536, 0); $count++ if index($packet, '${marker}' x 2) >= 0 }
unlink '/run/captured'; print $count`;

/** Whether the host sends the marker in plain text while it writes it to the volume. */
async function leaks(host: KernelHost, before: readonly string[] = ['true']): Promise<boolean> {
  await host.write('/run/marker', marker.repeat(10_000));
  let isReady = false;
  const captured = host.run(['perl', '-e', capture], { onOutput: () => (isReady = true) });
  await until('the capture runs', () => isReady);
  await host.must(before);
  await host.must(['dd', 'if=/run/marker', `of=${folder}/.web/marker`, 'bs=1M', 'conv=fsync']);
  await host.must(['touch', '/run/captured']);
  const { code, stdout } = await captured;
  assert.equal(code, 0);
  return !stdout.endsWith('\n0');
}

export const encrypted: Fault = async (pair, { primary, secondary }) => {
  const states = async (): Promise<string[]> => (await primary.must(['ip', 'xfrm', 'state'])).match(/spi \w+/g) ?? [];
  assert(await leaks(primary), 'The capture misses plain data, or a private link is encrypted.');
  await primary.must(['ip', 'neighbour', 'add', '10.9.9.77', 'lladdr', '02:00:00:00:00:77', 'dev', 'eth1']);
  await until('the status names the plain volume', async () => {
    await primary.run(['pairbeat', 'readiness']);
    return (await primary.status())?.upgrade?.lacks.includes('volumes') === true;
  });
  await withoutFencing(pair, primary, async () => {
    await primary.must(['pairbeat', 'upgrade', '--yes']);
    assert(!(await leaks(primary)), 'The upgrade has left the link plain.');
    assert(!(await leaks(primary, ['ip', 'xfrm', 'policy', 'flush'])), 'A flush has made the link plain.');
    await pair.recovers();
    const former = await states();
    await primary.must(['pairbeat', 'rotate-key', '--step', 'add']);
    await secondary.write('/etc/ha.d/authkeys', await primary.read('/etc/ha.d/authkeys'));
    await pair.site.both((host) => host.must(['pairbeat', 'rotate-key', '--wait', '300']));
    const kept = (await states()).map((spi) => former.includes(spi));
    assert.deepEqual(kept, [false, false], 'Each direction must have one new key.');
  });
  await pair.recovers();
  await survivesLossOf(pair, primary);
  await pair.recovers();
  assert(!(await leaks(secondary)), 'The link is plain after a boot.');
};
