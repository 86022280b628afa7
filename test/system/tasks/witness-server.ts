/** A real witness at the client's address, and the words with which `pairbeat add witness` adds it. */
import type { AnySite } from '../hosts/any-host.ts';
import { startSiteWitness } from '../hosts/witness.ts';
import type { WitnessKind } from '../lab/witness/server.ts';

export interface TestedWitness {
  readonly words: readonly string[];
  readonly password: string;
}

export async function startWitness(site: AnySite, kind: WitnessKind): Promise<TestedWitness> {
  const { argv, input = '' } = (await startSiteWitness(site, kind)).add;
  // The shared files of both kinds have the same names.
  const [node1] = site.hosts;
  const folder = `/root/${kind}`;
  await node1.must(['install', '-D', '-t', folder, ...argv.filter((word) => word.endsWith('.pem'))]);
  await node1.write(`${folder}/password`, input, 0o600);
  const options = argv
    .slice(3)
    .filter((word) => word !== '--local')
    .map((word) => (word === '-' ? `${folder}/password` : word.replace(/^.*(?=\/\w+\.pem$)/, folder)));
  return { words: ['add', 'witness', ...options, '--yes'], password: input.trim() };
}
