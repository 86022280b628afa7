/**
 * The built-in MailTo agent, which sends a mail through `sendmail` when it starts and when it stops. It is a fallback
 * for hosts without the stock `MailTo` script, and runs inside the agent host.
 */
import type { Problem } from '../src/core/base/result.ts';
import type { MachineTools } from './context.ts';
import { agent, done, notRunning } from './kit.ts';

/** A mail that cannot be sent is only logged, because it must not make a start or a stop fail. */
export const MailTo = agent({
  name: 'MailTo',
  summary: 'Send a mail when the group starts or stops',
  description:
    'Sends a mail with the sendmail command on the node that starts the group, and on the node that stops it. The alerts of pairbeat.conf give more detail and cover every group.',
  parameters: {
    email: { about: 'The recipients, separated by commas.', required: true },
    subject: { about: 'The beginning of the subject.', usual: 'Resource Group' },
  },
  words: ['email', 'subject'],
  async start({ email, subject }, { machine, aside }) {
    if (machine.note.read() !== undefined) return done;
    machine.note.write('started');
    await aside(() => send(machine, email, `${subject}: taken over by ${machine.node}`));
    return done;
  },
  async stop({ email, subject }, { machine, aside }) {
    if (machine.note.read() === undefined) return done;
    machine.note.erase();
    await aside(() => send(machine, email, `${subject}: leaves ${machine.node}`));
    return done;
  },
  monitor: async (_given, { machine }) => (machine.note.read() === undefined ? notRunning : done),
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
  const reason = sent.ok ? sent.value.said : 'the sendmail command is not installed on this node';
  return { code: 'mail-not-sent', fields: { to: to.join(', '), reason } };
}
