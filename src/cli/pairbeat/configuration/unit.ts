/**
 * `pairbeat unit`: prints the systemd unit of the daemon or of `pairbeat serve` with the paths of this installation, or
 * installs it with `--write`. It is meant for installations without the Debian package.
 */
import type { Command } from 'commander';
import { replaceFile } from '../../../admin/replace-file.ts';
import { fail, succeed } from '../../common/report.ts';
import { invocationOf, type Session } from '../session.ts';

const units = { heartbeat: 'heartbeat', serve: 'pairbeat-serve' } as const;

export function addUnit(program: Command, session: Session): void {
  program
    .command('unit')
    .argument('[which]', 'heartbeat (the daemon) or serve (metrics and health)', 'heartbeat')
    .description('print or install a systemd unit with the paths of this installation')
    .option('--write', 'install it in /etc/systemd/system')
    .option('--json', 'print JSON: {unit, path, text}')
    .action(async (which: string, options: { readonly write?: boolean; readonly json?: boolean }) => {
      const invocation = invocationOf(session, 'unit', options);
      const name = which === 'serve' || which === 'heartbeat' ? units[which] : undefined;
      if (name === undefined) {
        const reason = `There is no unit '${which}'. Use heartbeat or serve.`;
        return session.finish(fail(invocation, { code: 'usage', fields: { reason } }));
      }
      const text = await session.services.unitFile(name);
      const path = `/etc/systemd/system/${name}.service`;
      if (options.write !== true) return session.finish(succeed(invocation, { unit: name, path, text }, () => text));
      const written = replaceFile(path, text, 0o644);
      if (!written.ok) return session.finish(fail(invocation, written.problem));
      const next = `${path} written. Now run: systemctl daemon-reload && systemctl enable --now ${name}\n`;
      session.finish(succeed(invocation, { unit: name, path, text }, () => next));
    });
}
