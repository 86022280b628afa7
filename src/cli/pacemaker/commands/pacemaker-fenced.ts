/**
 * `pacemaker-fenced`: exists only because pcs and crmsh run it with the argument `metadata`, to learn which parameters
 * every fence device has. It never starts anything.
 */
import { writeXml } from '../../../core/cib/xml/write.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { CrmCommand } from '../../common/pacemaker/command.ts';
import { usageError } from './argument-checks.ts';
import { optionListElement } from './option-metadata.ts';

export const pacemakerFenced: CrmCommand = {
  summary: 'Prints the parameters that every fence device has, for pcs. Fencing itself is done by heartbeat(8).',
  synopsis: 'metadata',
  examples: [['Print the parameters as agent metadata:', 'pacemaker-fenced metadata']],
  optionTable: [],
  takesWords: ({ words }) => words.length === 1 && words[0] === 'metadata',
  async run(call) {
    if (call.options.words[0] !== 'metadata')
      return usageError(call, 'This command only answers "metadata". The daemon of Pairbeat is called heartbeat.');
    const metadata = optionListElement('fencing', 'pacemaker-fenced');
    call.print(writeXml(metadata).trimEnd(), metadata);
    return exitCodes.ok;
  },
};
