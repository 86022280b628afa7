/**
 * `pairbeat serve`: runs the HTTP server of src/serve until Ctrl-C. It provides metrics for Prometheus, and health
 * checks for load balancers.
 */

import type { Command } from 'commander';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { fail, warn } from '../../common/report.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

/** The port is that of ha_cluster_exporter, whose metric names the server provides. */
const defaultListen = '127.0.0.1:9664';

export function addServe(program: Command, session: Session): void {
  const command = program
    .command('serve')
    .description('serve Prometheus metrics and health checks over HTTP until Ctrl-C; needs no privileges')
    .option('--listen <address>', 'address and port: 127.0.0.1:9664, [::1]:9664, 0.0.0.0:9664', defaultListen);
  withCommonOptions(command).action(async (options: CommonOptions & { readonly listen: string }) => {
    const invocation = invocationOf(session, 'serve', options);
    const endpoint = parseListenAddress(options.listen);
    if (endpoint === undefined) {
      const reason = `--listen takes an address and a port (${defaultListen}), not '${options.listen}'.`;
      return session.finish(fail(invocation, { code: 'usage', fields: { reason } }));
    }
    const { runDir } = directoriesOf(session, options);
    const server = await session.services.serve({ runDir, ...endpoint });
    if (!server.ok) return session.finish(fail(invocation, server.problem));
    if (invocation.json) warn(invocation, '--json affects only error messages');
    const { address, port } = server.value;
    const host = address.includes(':') ? `[${address}]` : address;
    session.terminal.out(`http://${host}:${port}/metrics  /health  /primary\n`);
    const { interrupted } = session.terminal;
    if (!interrupted.aborted)
      await new Promise<void>((resolve) => {
        interrupted.addEventListener('abort', () => resolve(), { once: true });
      });
    await server.value.close();
    session.finish(exitCodes.ok);
  });
}

function parseListenAddress(text: string): { readonly address: string; readonly port: number } | undefined {
  const [, bracketed, plain, digits] = /^(?:\[([0-9a-fA-F:.]+)\]|([^:[\]]*)):(\d{1,5})$/.exec(text) ?? [];
  const port = Number(digits ?? Number.NaN);
  if (!(port <= 65_535)) return undefined;
  return { address: bracketed ?? (plain === '' || plain === undefined ? '0.0.0.0' : plain), port };
}
