/** Turns Node's errors of name lookup, TCP and TLS into the problems that the back ends of the witness report. */
import { failure, type Problem } from '../../core/base/result.ts';

/** OpenSSL's verdicts on the server's certificate, and Node's on the names in it. */
const untrustedCodes = /CERT|^UNABLE_TO_|^INVALID_(CA|PURPOSE)$/;
/** The TLS alerts with which a server refuses the client's certificate, or the lack of one. */
const rejectionAlerts = /alert (bad certificate|certificate \w+|unknown ca|unsupported certificate|handshake failure)/;

export function connectionProblem(error: NodeJS.ErrnoException, address: string): Problem {
  return classify(error, address).problem;
}

function classify({ code = '', message }: NodeJS.ErrnoException, address: string): { readonly problem: Problem } {
  if (code === 'ECONNREFUSED') return failure('witness-refused', { address });
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return failure('witness-unknown-host', { address });
  if (code === 'ETIMEDOUT') return failure('witness-timeout', { address });
  if (code === 'CERT_HAS_EXPIRED') return failure('witness-certificate-expired', { address });
  const alert = rejectionAlerts.exec(message)?.[1];
  if (alert !== undefined) return failure('witness-certificate-rejected', { address, reason: alert });
  if (untrustedCodes.test(code)) return failure('witness-certificate-untrusted', { address, reason: message });
  return failure('witness-connection-failed', { address, reason: message || code });
}
