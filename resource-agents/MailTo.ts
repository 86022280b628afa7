/**
 * The built-in MailTo agent, which sends a mail through `sendmail` when it starts and when it stops. It is a fallback
 * for hosts without the stock `MailTo` script.
 *
 * Whether it is started is recorded in `machine.note`, a text that is stored for each resource until the next reboot.
 * `detach` sends the mail in the background, so that it does not delay a failover.
 */
import type { Problem } from '../src/core/base/result.ts';
import type { MachineTools } from './context.ts';
import { defineAgent, done, notRunning } from './define-agent.ts';

/** A mail that cannot be sent is only logged, because it must not make a start or a stop fail. */
export const MailTo = defineAgent({
  name: 'MailTo',
  summary: 'Send a mail when the group starts or stops',
  description:
    'Sends a mail with the sendmail command on the node that starts the group, and on the node that stops it. The alerts of pairbeat.conf give more detail and cover every group.',
  parameters: {
    email: { description: 'The recipients, separated by commas.', required: true },
    subject: { description: 'The beginning of the subject.', defaultValue: 'Resource Group' },
  },
  argumentNames: ['email', 'subject'],
  async start({ email, subject }, { machine, detach }) {
    if (machine.note.read() !== undefined) return done;
    machine.note.write('started');
    await detach(() => send(machine, email, `${subject}: taken over by ${machine.node}`));
    return done;
  },
  async stop({ email, subject }, { machine, detach }) {
    if (machine.note.read() === undefined) return done;
    machine.note.erase();
    await detach(() => send(machine, email, `${subject}: leaves ${machine.node}`));
    return done;
  },
  monitor: async (_values, { machine }) => (machine.note.read() === undefined ? notRunning : done),
});

async function send(machine: MachineTools, email: string, subject: string): Promise<Problem | undefined> {
  const to = email.split(/[\s,]+/).filter((address) => address !== '');
  const oneLine = subject.replace(/\s+/g, ' ');
  const sent = await machine.run(
    'sendmail',
    ['-i', '--', ...to],
    `To: ${to.join(', ')}\nSubject: ${oneLine}\n\n${oneLine}\n`,
  );
  if (sent.ok && sent.value.exitCode === 0) return undefined;
  const reason = sent.ok ? sent.value.lastLine : 'the sendmail command is not installed on this node';
  return { code: 'mail-not-sent', fields: { to: to.join(', '), reason } };
}
