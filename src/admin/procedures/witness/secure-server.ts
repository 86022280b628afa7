/** Ensures that only the pair can vote: it refuses an open etcd, and makes an open qnetd require certificates. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';
import { readWitnessAddress } from '../../../core/config/syntax/witness-address.ts';
import { endpointOf } from '../../../io/witness/dial/endpoint.ts';
import { findOpening } from '../../../io/witness/opening.ts';
import { runScript } from '../../../io/witness/qnetd/enrolment.ts';
import { clientsScript, secureScript } from '../../../io/witness/qnetd/enrolment-scripts.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { CredentialOptions } from './choose-credentials.ts';
import { testPort } from './server-access.ts';
import type { WitnessChoice } from './steps.ts';

export const securingText: string =
  'qnetd admits clients without a certificate, so it is restarted with "-s req -c on". All its connected clients have one. Any other client needs one from then on.';

/** Runs a script on the machine of qnetd. A failure shows the commands that secure the server by hand. */
async function onServer({ addresses: [address = ''] }: WitnessChoice, login: string | undefined, script: string) {
  const ran = await runScript(login ?? endpointOf(address).host, script, []);
  if (ran.ok) return ran;
  return failure('qnetd-open', { address, reason: ran.problem.fields['reason'] ?? describe(ran.problem).what });
}

/** Returns whether `secureQnetd` is needed, and fails for an open server that it cannot secure. It changes nothing. */
export async function checkServer(
  { kind, name = 'pairbeat-probe', ...typed }: Omit<WitnessChoice, 'name'> & { readonly name?: string },
  { given, qnetdLogin }: Pick<CredentialOptions, 'given' | 'qnetdLogin'>,
): Promise<Result<boolean>> {
  const addresses = typed.addresses.map((text) => readWitnessAddress(kind, text)?.text ?? text);
  const [witness, address = ''] = [{ kind, name, addresses }, addresses[0]];
  const listening = witness.kind === 'qnetd' ? await testPort(address) : undefined;
  if (listening?.ok === false) return listening;
  const problem = await findOpening(witness, given['ca.pem'] && readText(given['ca.pem']));
  if (problem === undefined) return success(false);
  // With a certificate of their own, the user has offered no login.
  if (witness.kind === 'etcd' || Object.keys(given).length > 0) return { ok: false, problem };
  const listed = await onServer(witness, qnetdLogin, clientsScript);
  if (!listed.ok) return listed;
  const clusters = String(listed.value('clients'))
    .split(/^Cluster "/m)
    .filter((text) => /TLS active:(?!.*certificate verified)/.test(text))
    .map((text) => text.slice(0, text.indexOf('":')))
    .filter((cluster) => cluster.toLowerCase() !== name.toLowerCase());
  return clusters.length === 0 ? success(true) : failure('qnetd-locks-out', { address, clusters: clusters.join(', ') });
}

export async function secureQnetd(witness: WitnessChoice, login?: string): Promise<Result<unknown>> {
  const secured = await onServer(witness, login, secureScript);
  const problem = secured.ok ? await findOpening(witness, undefined) : secured.problem;
  return problem === undefined ? secured : { ok: false, problem };
}
