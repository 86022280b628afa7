/**
 * `pairbeat serve`: runs the HTTP server of src/serve until Ctrl-C. It provides the web page, metrics for
 * Prometheus, and health checks for load balancers.
 */

import { join } from 'node:path';
import { type Command, Option } from 'commander';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { type MetricSettings, parseListenAddress, type WebSettings } from '../../../protocol/serve-options.ts';
import { accountsFileName } from '../../../protocol/web-accounts.ts';
import { fail, warn } from '../../common/report.ts';
import { metricLabelsOption } from '../metric-labels-option.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

interface Options extends CommonOptions, MetricSettings {
  readonly listen: string;
  readonly peer?: string;
  readonly peerCert?: string;
  readonly users?: string;
  readonly actions?: boolean;
  readonly private?: boolean;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly host?: readonly string[];
}

/** The port is that of ha_cluster_exporter, whose metric names the server provides. */
const defaultListen = '127.0.0.1:9664';

export function addServe(program: Command, session: Session): void {
  const command = program
    .command('serve')
    .description('serve the web page, Prometheus metrics and health checks until Ctrl-C; needs no privileges')
    .option('--listen <address>', 'address and port: 127.0.0.1:9664, [::1]:9664, 0.0.0.0:9664', defaultListen)
    .addOption(metricLabelsOption())
    .option('--peer <url>', "address of the peer's page, to show its view when the nodes disagree")
    .option('--peer-cert <file>', "certificate of the peer's page (PEM), if no authority vouches for it")
    .option('--users <file>', 'accounts of the page (web-users in the configuration directory)')
    .option('--actions', 'let operators who have signed in run actions')
    .option('--private', 'show only the verdict and the serving node without an account, and no metrics')
    .option('--tls-cert <file>', 'serve HTTPS with this certificate (PEM); sign-in needs it, except on loopback')
    .option('--tls-key <file>', 'private key of the certificate (PEM)')
    .addOption(
      new Option('--host <name>', 'a further name of the page; may be repeated').argParser(addName).default([], 'none'),
    );
  withCommonOptions(command).action(async (options: Options) => {
    const invocation = invocationOf(session, 'serve', options);
    const endpoint = parseListenAddress(options.listen);
    if (endpoint === undefined) {
      const reason = `--listen takes an address and a port (${defaultListen}), not '${options.listen}'.`;
      return session.finish(fail(invocation, { code: 'usage', fields: { reason } }));
    }
    const { runDir, haDir } = directoriesOf(session, options);
    const settings = webSettingsOf(options, haDir);
    if (!settings.ok) return session.finish(fail(invocation, settings.problem));
    const server = await session.services.serve({
      runDir,
      ...endpoint,
      metricLabels: options.metricLabels,
      ...settings.value,
      environment: { ...session.terminal.environment, PAIRBEAT_HA_DIR: haDir },
      log: (line) => session.terminal.error(`${line}\n`),
    });
    if (!server.ok) return session.finish(fail(invocation, server.problem));
    if (invocation.json) warn(invocation, '--json affects only error messages');
    const { address, port } = server.value;
    const host = address.includes(':') ? `[${address}]` : address;
    const root = `${settings.value.tls === undefined ? 'http' : 'https'}://${host}:${port}/`;
    session.terminal.out(`${root}metrics  /health  /primary\nThe web page: ${root}\n`);
    const { interrupted } = session.terminal;
    if (!interrupted.aborted)
      await new Promise<void>((resolve) => {
        interrupted.addEventListener('abort', () => resolve(), { once: true });
      });
    await server.value.close();
    session.finish(exitCodes.ok);
  });
}

const addName = (name: string, names: readonly string[] = []): readonly string[] => [...names, name];

function webSettingsOf(options: Options, haDir: string): Result<WebSettings> {
  const { users, tlsCert, tlsKey, host: hosts = [] } = options;
  const misuse = (reason: string): Result<never> => failure('usage', { reason });
  if ((tlsCert === undefined) !== (tlsKey === undefined)) return misuse('--tls-cert and --tls-key need each other.');
  const badHost = hosts.find((name) => !/^\w[\w.-]*$/.test(name));
  if (badHost !== undefined) return misuse(`--host takes one name without a scheme or a port, not '${badHost}'.`);
  const peer = options.peer === undefined ? undefined : parsePeer(options.peer);
  // The text is not repeated, because it may hold a password.
  if (options.peer !== undefined && peer === undefined)
    return misuse('--peer takes an address such as http://node2:9664, without a user, a query or a fragment.');
  if (options.peerCert !== undefined && peer?.protocol !== 'https:')
    return misuse('--peer-cert needs --peer with an https address.');
  return success({
    ...(options.peerCert !== undefined && { peerCertificateFile: options.peerCert }),
    users: { file: users ?? join(haDir, accountsFileName), isRequired: users !== undefined },
    hasActions: options.actions === true,
    isPrivate: options.private === true,
    hosts,
    ...(peer && { peer }),
    ...(tlsCert !== undefined && tlsKey !== undefined && { tls: { certificateFile: tlsCert, keyFile: tlsKey } }),
  });
}

function parsePeer(text: string): URL | undefined {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  return url !== undefined && /^https?:$/.test(url.protocol) && url.href === url.origin + url.pathname
    ? url
    : undefined;
}
