/**
 * The built-in Stateful agent, which runs nothing and only records whether it is started or promoted. It lets users
 * test promotable clones on hosts without the stock `Stateful` agent. The record is `machine.note`, a text that is
 * stored for each resource until the next reboot.
 */
import { type AgentResult, ocf } from './context.ts';
import { defineAgent, done, failed, notRunning } from './define-agent.ts';

const promoted: AgentResult = { exitCode: ocf.promoted };

export const Stateful = defineAgent({
  name: 'Stateful',
  summary: 'Record a started or promoted state, and do nothing else',
  description:
    'Only records whether it was started and promoted, for trying out promotable clones. It sets no promotion score, so set one yourself: `crm_master -r RESOURCE -N NODE -l forever -v 10`.',
  parameters: {
    state: {
      description: 'The state file of the stock agent.',
      noEffect: 'the state is stored with that of the other built-in agents',
    },
  },
  argumentNames: [],
  async start(_values, { machine }) {
    // Starting a promoted instance must not demote it.
    if (machine.note.read() === undefined) machine.note.write('started');
    return done;
  },
  async stop(_values, { machine }) {
    machine.note.erase();
    return done;
  },
  async monitor(_values, { machine }) {
    const role = machine.note.read();
    if (role === undefined) return notRunning;
    return role === 'promoted' ? promoted : done;
  },
  extraActions: {
    async promote(_values, { machine }) {
      if (machine.note.read() === undefined) return failed('The instance is not started, so it cannot be promoted.');
      machine.note.write('promoted');
      return done;
    },
    async demote(_values, { machine }) {
      if (machine.note.read() === undefined) return notRunning;
      machine.note.write('started');
      return done;
    },
  },
});
