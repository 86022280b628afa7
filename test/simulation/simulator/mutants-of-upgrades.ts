/**
 * Mutants that change a wire or file format for its writer and its reader alike, so that only a pair with two releases
 * can notice. `npm test -- mutants upgrade:` runs just these.
 */
import type { Mutant } from './mutant-list.ts';
import type { PairKind } from './rolling-upgrade.ts';

export interface UpgradeMutant extends Mutant {
  /** The pairs whose upgrade must fail. */
  readonly breaks: readonly PairKind[];
}

/** The end of the encoder and the beginning of the decoder, since a mutant is a single replacement. */
const crmCodec = (fields: string, name: string): string => `
  return [${fields}, ...encodeNotifications(report)];
}
export function decodeCrmReport(message: Message): CrmReport | undefined {
  const [coordinator, coordinateFlag, configuration, ...stops] = (textOf(message, '${name}') ?? '').split(' ');`;

const mutants: readonly UpgradeMutant[] = [
  {
    name: 'the lease message has another type',
    file: 'src/core/lease/message.ts',
    find: "const messageType = 'pblease';",
    replace: "const messageType = 'pblease2';",
    breaks: ['haresources with a witness', 'crm with a witness'],
  },
  {
    name: 'the crm report is sent in another field',
    file: 'src/core/node/ownership/crm-report.ts',
    find: crmCodec('...fields', 'pbcrm'),
    replace: crmCodec("{ ...fields[0], name: 'pbcrm2' }, ...fields.slice(1)", 'pbcrm2'),
    breaks: ['crm'],
  },
  {
    name: 'the last contact with the peer is stored in another file',
    file: 'src/core/node/fencing/predecessor-state.ts',
    find: "'peer-contact.json'",
    replace: "'last-contact.json'",
    breaks: ['haresources with fencing', 'crm with fencing'],
  },
];

export const mutantsOfUpgrades: readonly UpgradeMutant[] = mutants.map((mutant) => ({
  ...mutant,
  name: `upgrade: ${mutant.name}`,
  test: 'test/simulation/simulator/rolling-upgrade.test.ts',
}));
