/** Checks the login to the mail server (`alert_smtp_user`). Its password has a file of its own, because others may read pairbeat.conf. */
import type { Reporter } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';

export const alertPasswordName = 'alert-password';
export const alertPasswordPath = (directory: string): string => `${directory}/${alertPasswordName}`;

/** `server` is `HOST[:PORT]`. Traffic to loopback needs no TLS. */
export const isLocalServer = (server: string): boolean =>
  /^(::1|(localhost|127\.[\d.]+|\[::1\])(:\d+)?)$/i.test(server);

export function checkAlertLogin({ scalars }: ParsedDirectives, host: HostFacts, reporter: Reporter): void {
  const user = scalars.get('alert_smtp_user');
  if (user === undefined) return;
  const file = alertPasswordPath(host.directory);
  if (host.fileKind?.(file) === 'missing') reporter.report('alert-password-missing', user.place, { file });
  const tls = scalars.get('alert_smtp_tls');
  if (tls?.value === 'opportunistic') reporter.report('alert-login-needs-tls', tls.place, {});
}
