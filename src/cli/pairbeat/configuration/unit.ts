/**
 * `pairbeat unit`: prints the systemd unit of the daemon or of `pairbeat serve` with the paths of this installation, or
 * installs it with `--write`. It is meant for installations without the Debian package.
 */
import type { Command } from 'commander';
import { writeSleepDropIn } from '../../../admin/local/unit-file.ts';
import { replaceFile } from '../../../admin/replace-file.ts';
import { operatorGroup } from '../../../protocol/sockets.ts';
import { fail, succeed, warn } from '../../common/report.ts';
import { invocationOf, type Session } from '../session.ts';

const units = { heartbeat: 'heartbeat', serve: 'pairbeat-serve', web: 'pairbeat-web' } as const;

export function addUnit(program: Command, session: Session): void {
  program
    .command('unit')
    .argument(
      '[which]',
      'heartbeat (the daemon), serve (metrics and health) or web (those and the full web page)',
      'heartbeat',
    )
    .description('print or install a systemd unit with the paths of this installation')
    .option('--write', 'install it in /etc/systemd/system')
    .option('--json', 'print JSON: {unit, path, text}')
    .action(async (which: string, options: { readonly write?: boolean; readonly json?: boolean }) => {
      const invocation = invocationOf(session, 'unit', options);
      const name = which === 'serve' || which === 'heartbeat' || which === 'web' ? units[which] : undefined;
      if (name === undefined) {
        const reason = `There is no unit '${which}'. Use heartbeat, serve or web.`;
        return session.finish(fail(invocation, { code: 'usage', fields: { reason } }));
      }
      // Only the Debian package creates the group. The daemon gives its sockets to it when it starts.
      if (which === 'web' && (await session.services.groupId?.(operatorGroup)) === undefined)
        warn(invocation, `this unit needs a group that is missing. Run: groupadd -r ${operatorGroup} && heartbeat -R`);
      const text = await session.services.unitFile(name);
      const path = `/etc/systemd/system/${name}.service`;
      if (options.write !== true) return session.finish(succeed(invocation, { unit: name, path, text }, () => text));
      const unit = replaceFile(path, text, 0o644);
      const written = unit.ok && name === 'heartbeat' ? writeSleepDropIn('/etc/systemd/system') : unit;
      if (!written.ok) return session.finish(fail(invocation, written.problem));
      const next = `${path} written. Now run: systemctl daemon-reload && systemctl enable --now ${name}\n`;
      session.finish(succeed(invocation, { unit: name, path, text }, () => next));
    });
}
