/**
 * The built-in Dummy agent, which runs nothing and only records whether it is started. It is a fallback for hosts
 * without the stock `Dummy` agent. The record is `machine.note`, a text that is stored for each resource until the next
 * reboot.
 */
import { defineAgent, done, notRunning } from './define-agent.ts';

export const Dummy = defineAgent({
  name: 'Dummy',
  summary: 'Record a started state, and do nothing else',
  description:
    'Does nothing except record whether it is started. Use it to test a cluster, or as a placeholder in a group.',
  parameters: {
    fake: { description: 'Any text. A different value makes it a different resource.', defaultValue: 'dummy' },
    state: {
      description: 'The state file of the stock agent.',
      noEffect: 'the state is stored with that of the other built-in agents',
    },
    op_sleep: { description: 'Duration of each start and stop, in seconds.', type: 'integer', defaultValue: '0' },
  },
  argumentNames: ['fake'],
  async start({ op_sleep }, { machine, sleep }) {
    if (op_sleep !== '0') await sleep(Number(op_sleep) * 1000);
    machine.note.write('started');
    return done;
  },
  async stop({ op_sleep }, { machine, sleep }) {
    if (op_sleep !== '0') await sleep(Number(op_sleep) * 1000);
    machine.note.erase();
    return done;
  },
  monitor: async (_values, { machine }) => (machine.note.read() === undefined ? notRunning : done),
});
