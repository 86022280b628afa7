/** `pairbeat health-failover`: lets the pair move its services off a sick host, and fence that host. */
import type { Command } from 'commander';
import { setHealthFailover } from '../../../admin/health-failover.ts';
import type { HealthFailoverAnswer } from '../../../protocol/health-failover.ts';
import { fail, succeed } from '../../common/report.ts';
import { wrap } from '../../common/text.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

export function addHealthFailover(program: Command, session: Session): void {
  const command = program
    .command('health-failover')
    .option('--off', 'only report a sick host')
    .description('move the services off a host whose disk, systemd or memory has failed, and fence it if necessary');
  withCommonOptions(command).action(async (options: CommonOptions & { readonly off?: boolean }) => {
    const invocation = invocationOf(session, 'health-failover', options);
    const answer = await setHealthFailover(directoriesOf(session, options).runDir, options.off !== true);
    if (!answer.ok) return session.finish(fail(invocation, answer.problem));
    const text = wrap(answerText(answer.value), invocation.terminal.columns, '');
    session.finish(succeed(invocation, { ...answer.value }, () => text));
  });
}

function answerText({ isOn, peer }: HealthFailoverAnswer): string {
  const nodes = {
    applied: 'both nodes.',
    offline: `this node. ${peer.name} is offline, and adopts the setting when it joins.`,
    outdated: `this node. ${peer.name} runs an earlier release, and adopts the setting after its upgrade.`,
  }[peer.state];
  return isOn
    ? `Health failover is on for ${nodes} A sick host gives its services to a healthy peer, and is fenced if it cannot stop them.`
    : `Health failover is off for ${nodes} A sick host is reported, and keeps its services.`;
}
