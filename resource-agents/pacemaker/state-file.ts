/**
 * The state file of the built-in `ocf:pacemaker` agents, whose presence means that the resource is started. Unlike the
 * other built-in agents, they keep it at the path that Pacemaker documents, because guides have the reader delete it to
 * cause a failure.
 */
import type { MachineTools, TextFile } from '../context.ts';
import type { ParameterDefinition } from '../define-agent.ts';

/** In the default value of a parameter, `RESOURCE_ID` stands for the name of the resource. */
export const withResourceId = (value: string, { resource }: MachineTools): string =>
  value.replace('RESOURCE_ID', () => resource);

export const stateFileParameter = (defaultValue: string): ParameterDefinition => ({
  description: 'The file that exists while the resource is started.',
  defaultValue,
});

export const stateFile = (path: string, machine: MachineTools): TextFile => machine.file(withResourceId(path, machine));

export const environmentFileParameter: ParameterDefinition = {
  description: 'A file for the environment of each call.',
  noEffect: 'a built-in agent is not called with an environment',
};
