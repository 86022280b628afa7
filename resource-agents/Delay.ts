/**
 * The built-in Delay agent, which only waits during its start and its stop. It is a fallback for hosts without the
 * stock `Delay` script. Whether it is started is recorded in `machine.note`, a text that is stored for each resource
 * until the next reboot.
 */
import { defineAgent, done, notRunning } from './define-agent.ts';

export const Delay = defineAgent({
  name: 'Delay',
  summary: 'Wait between two resources',
  description:
    'Waits during its start and during its stop. Use it when a resource needs some time before the next resource of the group may start.',
  parameters: {
    startdelay: { description: 'Duration of the start, in seconds.', type: 'integer', defaultValue: '30' },
    stopdelay: { description: 'Duration of the stop, in seconds. Default: the same as startdelay.', type: 'integer' },
    mondelay: {
      description: 'Duration of a monitor in the stock agent, in seconds.',
      noEffect: 'the monitor always returns at once',
    },
  },
  argumentNames: ['startdelay', 'stopdelay'],
  timeoutSeconds: { start: 60, stop: 60 },
  async start({ startdelay }, { machine, sleep }) {
    if (machine.note.read() !== undefined) return done;
    await sleep(Number(startdelay) * 1000);
    machine.note.write('started');
    return done;
  },
  async stop({ startdelay, stopdelay }, { machine, sleep, urgent }) {
    if (machine.note.read() === undefined) return done;
    // `urgent` means that the peer may already run the resources, so the stop must not wait.
    if (!urgent) await sleep(Number(stopdelay || startdelay) * 1000);
    machine.note.erase();
    return done;
  },
  monitor: async (_values, { machine }) => (machine.note.read() === undefined ? notRunning : done),
});
