#!/usr/bin/env node
/**
 * Runs a built-in agent as a stand-alone OCF executable, for example `agent-face.js IPaddr start`. It is for other
 * cluster managers and for tests by hand; Pairbeat itself calls these agents as functions. The parameters come from the
 * `OCF_RESKEY_*` variables.
 */

import { agentOfProvider, typesOfProvider } from '../../resource-agents/registry.ts';
import { runAsExecutable } from '../io/agents/built-in/executable.ts';
import { createNetworkTools } from '../io/netlink/network-tools.ts';
import { createClock } from '../io/system/clock.ts';
import { handleOutputErrors } from './output-errors.ts';

// Finish the command even if its output cannot be written, as after a closed pipe.
handleOutputErrors('go on');
const [name = '', action = ''] = process.argv.slice(2);
// The name is `TYPE`, or `PROVIDER:TYPE` as in `pacemaker:ping`.
const [type = '', provider = 'pairbeat'] = name.split(':').reverse();
const agent = agentOfProvider(provider, type);
if (agent === undefined) {
  process.stderr.write(`usage: agent-face.js AGENT ACTION (agents: ${typesOfProvider('pairbeat').join(', ')})\n`);
  process.exit(2);
}
process.exitCode = await runAsExecutable(agent, action, {
  net: createNetworkTools,
  clock: createClock(),
  environment: process.env,
  output: (text) => void process.stdout.write(text),
  errorOutput: (text) => void process.stderr.write(text),
});
