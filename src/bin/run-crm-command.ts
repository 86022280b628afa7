/** Runs a Pacemaker-compatible command as this process, for the programs from which the build makes bundles. */
import { type CrmCommand, runCrmCommand } from '../cli/common/pacemaker/command.ts';
import { runAsProcess, type Terminal } from '../cli/common/terminal.ts';
import { handleOutputErrors } from './output-errors.ts';

/** The first argument of the process names the command. */
export function runNamedCommand(
  commands: Readonly<Record<string, CrmCommand>>,
  services: Pick<Terminal, 'agents'> = {},
): Promise<void> {
  // Exit if the output cannot be written, as after a closed pipe.
  handleOutputErrors('end');
  return runAsProcess(([name = '', ...argv], terminal) =>
    runCrmCommand(name, commands[name]!, argv, { ...terminal, ...services }),
  );
}
