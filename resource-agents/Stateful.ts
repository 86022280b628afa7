import { type AgentAnswer, ocf } from './context.ts';
import { agent, done, failed, notRunning } from './kit.ts';

const promoted: AgentAnswer = { exitCode: ocf.promoted };

export const Stateful = agent({
  name: 'Stateful',
  summary: 'A note with two roles',
  description:
    'Only records whether it was started and promoted, for trying out promotable clones. It sets no promotion score, so set one yourself: `crm_master -r RESOURCE -N NODE -l forever -v 10`.',
  parameters: {
    state: { about: 'The file of the stock agent.', noEffect: 'the note lies with those of the other agents' },
  },
  words: [],
  async start(_given, { machine }) {
    // A start of a running instance must not take its role away.
    if (machine.note.read() === undefined) machine.note.write('started');
    return done;
  },
  async stop(_given, { machine }) {
    machine.note.erase();
    return done;
  },
  async monitor(_given, { machine }) {
    const role = machine.note.read();
    if (role === undefined) return notRunning;
    return role === 'promoted' ? promoted : done;
  },
  more: {
    async promote(_given, { machine }) {
      if (machine.note.read() === undefined) return failed('It is not started, so it cannot be promoted.');
      machine.note.write('promoted');
      return done;
    },
    async demote(_given, { machine }) {
      if (machine.note.read() === undefined) return notRunning;
      machine.note.write('started');
      return done;
    },
  },
});
