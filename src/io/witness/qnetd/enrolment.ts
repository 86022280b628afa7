/**
 * Obtains a pair's certificate from the CA on the witness host, over the administrator's own ssh, for `pairbeat witness
 * add qnetd`. The private key never leaves this node.
 *
 * Two clusters with one name would compete for one vote, so a name that the host already knows is refused unless it is
 * this pair's. To recognize that, each certificate has a mark of its owner as the organizational unit (OU).
 */
import { createHash, type X509Certificate } from 'node:crypto';
import { execa } from 'execa';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { makeCertificateRequest } from './certificate-request.ts';
import { checkCredentials, parseCertificates, type QnetdCredentials, subjectField } from './credentials.ts';
import { databaseDirectory, inspectScript, remoteCommand, scriptExits, signScript } from './enrolment-scripts.ts';

export interface Enrolment {
  /** `HOST` or `USER@HOST`. A user other than root needs sudo without a password. */
  readonly destination: string;
  readonly name: string;
  /** A text that stays the same for this pair, and differs for every other. Only its hash is used. */
  readonly owner: string;
  /** The certificate that the pair has or had, if any. */
  readonly previousCertificate?: string | undefined;
}

const markPrefix = 'pairbeat ';
const sshTimeoutMs = 60_000;
const outputMax = 1 << 20;
const sshFailureExit = 255;

export async function enrolOverSsh(enrolment: Enrolment): Promise<Result<QnetdCredentials>> {
  const { destination: host, name } = enrolment;
  const previous = parseCertificates(enrolment.previousCertificate ?? '').find(
    (certificate) => subjectField(certificate, 'CN') === name,
  );
  const newMark = markPrefix + createHash('sha256').update(`${name} ${enrolment.owner}`).digest('hex').slice(0, 32);
  // The mark is inherited, so that either node can renew the certificate.
  const previousMark = previous && subjectField(previous, 'OU');
  const mark = previousMark?.startsWith(markPrefix) ? previousMark : newMark;
  const made = makeCertificateRequest(name, mark);
  if (!made.ok) return made;

  const inspected = await runScript(host, inspectScript, [name]);
  if (!inspected.ok) return inspected;
  const [signed] = parseCertificates(inspected.value('certificate'));
  if (signed !== undefined) {
    const isOwn =
      [mark, newMark].includes(subjectField(signed, 'OU') ?? '') || previous?.publicKey.equals(signed.publicKey);
    if (!isOwn) return failure('qnetd-name-signed', { host, name, path: `${databaseDirectory}/cluster-${name}.crt` });
  } else if (inspected.value('clients').includes('Node ID') && !isSignedBy(previous, inspected.value('ca'))) {
    return failure('qnetd-name-in-use', { address: host, name });
  }

  const issued = await runScript(host, signScript, [name, Buffer.from(made.value.request).toString('base64')]);
  if (!issued.ok) return issued;
  return checkCredentials({ ca: issued.value('ca'), cert: issued.value('certificate'), key: made.value.key }, name);
}

function isSignedBy(certificate: X509Certificate | undefined, ca: Buffer): boolean {
  return parseCertificates(ca).some((authority) => certificate?.verify(authority.publicKey));
}

/** Runs a script on the witness host. Returns a function that gives each value that the script printed, by its label. */
export async function runScript(
  host: string,
  script: string,
  lines: readonly string[],
): Promise<Result<(label: string) => Buffer>> {
  const result = await execa('ssh', ['-T', '-o', 'ConnectTimeout=10', '--', host, remoteCommand(script)], {
    input: `${lines.join('\n')}\n`,
    maxBuffer: outputMax,
    timeout: sshTimeoutMs,
    reject: false,
  });
  const { exitCode, stdout = '', stderr = '' } = result;
  const reason =
    stderr.trim().split('\n').slice(-3).join(' / ') || result.originalMessage || `exit ${exitCode ?? result.signal}`;
  if (exitCode === undefined || exitCode === sshFailureExit) return failure('qnetd-ssh-failed', { host, reason });
  if (exitCode === scriptExits.notInstalled) return failure('qnetd-not-installed', { host });
  if (exitCode !== 0) return failure('qnetd-signing-failed', { host, reason });
  // The login scripts of the remote user may print other lines.
  const printed = stdout.split('\n').map((line) => line.split(' '));
  return success((label) => Buffer.from(printed.find(([first]) => first === `pairbeat:${label}`)?.[1] ?? '', 'base64'));
}
