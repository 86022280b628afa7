/**
 * Derives the name under which this process identifies itself on the control sockets and on cib.sock: the name of its
 * command, such as `cl_status`. The daemon uses it for `apiauth` lines in ha.cf and for the audit log. A name with
 * unusual characters is not sent.
 */
import { basename } from 'node:path';

export function clientName(script: string | undefined = process.argv[1]): string | undefined {
  const name = basename(script ?? '').replace(/\.[cm]?[jt]s$/, '');
  return /^[A-Za-z0-9_.-]{1,64}$/.test(name) ? name : undefined;
}
