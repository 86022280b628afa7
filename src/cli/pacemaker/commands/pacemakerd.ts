/**
 * `pacemakerd`: exists only because resource agents call it to find out the Pacemaker version. It never starts
 * anything.
 */
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { type CrmCommand, featureSet, pacemakerVersion } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';

export const pacemakerd: CrmCommand = {
  summary: 'Prints the Pacemaker version for resource agents. The daemon itself is heartbeat(8).',
  synopsis: '-$ | --features',
  examples: [['Print the version, as resource agents do:', 'pacemakerd -$']],
  optionTable: [{ long: 'features', short: 'F', help: 'print the version and the CRM feature set' }],
  async run(call) {
    if (!call.options.has('features')) {
      call.printError('pacemakerd: This command starts nothing. The daemon of Pairbeat is called heartbeat.');
      return exitCodes.usage;
    }
    call.print(
      `Pacemaker ${pacemakerVersion} (Build: pairbeat)\n Supporting v${featureSet}: agent-manpages`,
      element('pacemakerd', { version: pacemakerVersion, build: 'pairbeat', feature_set: featureSet }),
    );
    return exitCodes.ok;
  },
};
