/**
 * Decides which credentials `pairbeat witness add` installs on each node. Those that the options give come first. For
 * qnetd, a certificate is otherwise obtained from the server over ssh. Anything else is kept from the present files.
 */

import { X509Certificate } from 'node:crypto';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { CredentialName } from '../../../core/config/runtime/witness.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';
import { readWitnessAddress } from '../../../core/config/syntax/witness-address.ts';
import { checkCredentials, type QnetdCredentials } from '../../../io/witness/qnetd/credentials.ts';
import { enrolOverSsh } from '../../../io/witness/qnetd/enrolment.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { PairOptions, SurveyedNode } from './pair-change.ts';
import { checkServer, secureQnetd, securingText } from './secure-server.ts';
import type { WitnessChoice } from './steps.ts';
import { type Credentials, credentialsIn } from './witness-files.ts';

export interface CredentialOptions {
  /** The contents of the files that the options name. */
  readonly given: { readonly [Name in CredentialName]?: Uint8Array };
  /** `[USER@]HOST` for the login on the machine of qnetd. Default: the host of the witness. */
  readonly qnetdLogin?: string | undefined;
  /** Asks whether an open qnetd may be secured. Without it, such a server is refused. */
  readonly maySecure?: (question: string) => Promise<boolean>;
}

/** `nodes` begins with this node. */
export async function chooseCredentials(
  witness: WitnessChoice,
  nodes: readonly SurveyedNode[],
  options: CredentialOptions & PairOptions,
): Promise<Result<(node: SurveyedNode) => Credentials>> {
  const shared = nodes.map((node) => keptCredentials(node, witness)).find((kept) => kept !== undefined) ?? {};
  if (witness.kind === 'etcd') {
    const given = Object.fromEntries(Object.entries(options.given).map(([name, bytes]) => [name, readText(bytes)]));
    const ca = given['ca.pem'] ?? shared['ca.pem'];
    const checked = await checkServer(witness, { given: ca === undefined ? {} : { 'ca.pem': Buffer.from(ca) } });
    return checked.ok ? success((node) => ({ ...(keptCredentials(node, witness) ?? shared), ...given })) : checked;
  }
  // A wrong address or a refusal must not leave a signed certificate behind.
  const isOpen = await checkServer(witness, options);
  if (!isOpen.ok) return isOpen;
  if (isOpen.value && !(await options.maySecure?.(`${securingText} Go ahead?`)))
    return failure('qnetd-open', {
      address: witness.addresses.join(),
      reason: 'the restart was not confirmed (--yes)',
    });
  const obtained = await qnetdCredentials(witness, nodes[0]!, shared, options);
  if (!obtained.ok) return obtained;
  const secured = isOpen.value ? await secureQnetd(witness, options.qnetdLogin) : isOpen;
  if (!secured.ok) return secured;
  const { ca, cert, key } = obtained.value;
  return success(() => ({ 'ca.pem': ca, 'cert.pem': cert, 'key.pem': key }));
}

/** Returns the node's credentials, unless they are meant for another server, whose password the new one must not receive. */
function keptCredentials({ files, witness: former }: SurveyedNode, witness: WitnessChoice): Credentials | undefined {
  const credentials = credentialsIn(files);
  const isSameServer = former === undefined || former.addresses.some((address) => witness.addresses.includes(address));
  return isSameServer && Object.keys(credentials).length > 0 ? credentials : undefined;
}

async function qnetdCredentials(
  { addresses, name }: WitnessChoice,
  here: SurveyedNode,
  kept: Credentials,
  { given, qnetdLogin, progress, warn }: CredentialOptions & PairOptions,
): Promise<Result<QnetdCredentials>> {
  const { 'ca.pem': ca = '', 'cert.pem': cert = '', 'key.pem': key = '' } = { ...kept, ...given };
  const present = checkCredentials({ ca, cert, key }, name);
  if (Object.keys(given).length > 0) return present;
  const destination = qnetdLogin ?? readWitnessAddress('qnetd', addresses[0] ?? '')?.host ?? '';
  // The UUIDs of the nodes are the same from either node, and tell this pair from others with the same node names.
  const owner = here.status.nodes
    .map(({ uuid }) => uuid)
    .sort()
    .join(' ');
  const previous = kept['cert.pem'] === undefined ? {} : { previousCertificate: kept['cert.pem'] };
  const enrolled = await enrolOverSsh({ destination, name, owner, ...previous });
  if (enrolled.ok) progress(`${destination} has signed a certificate for ${name}.`);
  if (enrolled.ok || !present.ok) return enrolled;
  warn(`the certificate was not renewed: ${describe(enrolled.problem).what}`);
  return present;
}

/** qnetd requires the pair's name to be the common name of its certificate. */
export function nameInCertificate(kind: WitnessChoice['kind'], given: CredentialOptions['given']): string | undefined {
  if (kind !== 'qnetd' || given['cert.pem'] === undefined) return undefined;
  try {
    return /^CN=(.+)$/m.exec(new X509Certificate(given['cert.pem']).subject)?.[1];
  } catch {
    // `checkCredentials` reports the file.
    return undefined;
  }
}
