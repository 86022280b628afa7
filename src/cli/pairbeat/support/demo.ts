/**
 * `pairbeat demo`: prints how to run the failover demonstration. The demonstration itself needs the test lab, which is
 * only in the source tree.
 */
import type { Command } from 'commander';
import { succeed } from '../../common/report.ts';
import { type CommonOptions, invocationOf, type Session, withCommonOptions } from '../session.ts';

export const demoText = `The demo runs a pair on this machine: two nodes in network namespaces, and an
address that moves between them. It measures how long a client loses service.

Run it in a clone of the source:

  npm run demo                    watch a failover (about a minute)
  npm run demo -- --keep          leave the pair running afterwards
  npm run demo -- --timers seed   use the slow timers of Heartbeat's example

It removes everything that it creates, and changes nothing on this machine.\n`;

export function addDemo(program: Command, session: Session): void {
  const command = program.command('demo').description('explain how to watch a failover on a single machine');
  withCommonOptions(command).action((options: CommonOptions) => {
    const invocation = invocationOf(session, 'demo', options);
    session.finish(succeed(invocation, { command: 'npm run demo' }, () => demoText));
  });
}
