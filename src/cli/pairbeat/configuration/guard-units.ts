/** `pairbeat guard-units`: makes systemd refuse to start a managed unit where the cluster has not started it. */
import type { Command } from 'commander';
import { setUnitGuard } from '../../../admin/unit-guard.ts';
import type { UnitGuardAnswer } from '../../../protocol/unit-guard.ts';
import { fail, succeed } from '../../common/report.ts';
import { wrap } from '../../common/text.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

export function addGuardUnits(program: Command, session: Session): void {
  const command = program
    .command('guard-units')
    .option('--off', 'let systemd start the units on either node again')
    .description('let systemd start a managed unit only on the node where the cluster runs it; this restarts nothing');
  withCommonOptions(command).action(async (options: CommonOptions & { readonly off?: boolean }) => {
    const invocation = invocationOf(session, 'guard-units', options);
    const answer = await setUnitGuard(directoriesOf(session, options).runDir, options.off !== true);
    if (!answer.ok) return session.finish(fail(invocation, answer.problem));
    const text = wrap(answerText(answer.value), invocation.terminal.columns, '');
    session.finish(succeed(invocation, { ...answer.value }, () => text));
  });
}

function answerText({ isOn, units, peer }: UnitGuardAnswer): string {
  const nodes = {
    applied: 'both nodes.',
    offline: `this node. ${peer.name} is offline, and adopts the setting when it joins.`,
    outdated: `this node. ${peer.name} runs an earlier release, and adopts the setting after its upgrade.`,
  }[peer.state];
  if (!isOn) return `The unit guard is off for ${nodes} A unit that starts outside the cluster only raises an alarm.`;
  const present = units.length === 0 ? '' : `${units.join(', ')}, and `;
  return `The unit guard is on for ${nodes} Only the cluster starts ${present}the units that you add later.`;
}
