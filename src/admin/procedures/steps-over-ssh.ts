/** Performs a step of `pairbeat replace` or `pairbeat restore` on a host that has no daemon yet. */
import { hostname } from 'node:os';
import { defaultDirectories } from '../../protocol/directories.ts';
import { freshHostSteps } from './backup/fresh-host.ts';
import type { Host } from './init/host.ts';
import { runProgram } from './init/systemd.ts';
import { newHostSteps } from './replace/new-host.ts';
import { type NodeContext, performNodeStep } from './runner/node-steps.ts';

const unitDir = '/etc/systemd/system';
const on = (context: NodeContext): object => ({
  ...newHostSteps(context, runProgram, unitDir),
  ...freshHostSteps({ ...context, unitDir }, runProgram),
});

export const performOnNewHost: Host['replace'] = ({ step, input }) =>
  performNodeStep({ name: 'replace', on }, { ...defaultDirectories, node: hostname().toLowerCase() }, step, input);
