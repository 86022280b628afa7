/**
 * Checks the `witness` line of pairbeat.conf against the rest of the configuration and against the credentials on this
 * machine. All findings are warnings or notes: a daemon must start even when its witness is unusable, because the nodes
 * do not need the witness while they hear each other.
 */
import type { GroupConfiguration } from '../configuration.ts';
import type { Reporter } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import type { ParsedDirectives, WitnessLine } from '../parse/parsed-directives.ts';
import { firstService } from '../resources/services.ts';
import { isLoopback } from '../syntax/witness-address.ts';
import { nodeWithAddress } from './ping-nodes.ts';
import { serviceAddressesOf } from './service-addresses.ts';

/** `check` warns this long before a certificate expires. */
export const expiryWarningDays = 30;

/** `tuning` is the parsed pairbeat.conf, and `groups` come from haresources. */
export function checkWitness(
  haCf: ParsedDirectives,
  tuning: ParsedDirectives,
  groups: readonly GroupConfiguration[],
  host: HostFacts,
  reporter: Reporter,
): void {
  const { witness, scalars } = tuning;
  if (witness === undefined) return;
  checkAddresses(witness, haCf, groups, host, reporter);
  checkCredentials(witness, host, reporter);
  const service = firstService(groups);
  if (service !== undefined && haCf.watchdog === undefined && haCf.fenceLines.length === 0)
    reporter.report('witness-no-watchdog', witness.place, { resource: service });
  const delay = scalars.get('fence_delay');
  if (delay !== undefined && haCf.fenceLines.length === 0) reporter.report('witness-fence-delay', delay.place);
  const twoNode = scalars.get('two_node');
  if (twoNode?.value === false) reporter.report('witness-two-node', twoNode.place);
}

function checkAddresses(
  { addresses }: WitnessLine,
  haCf: ParsedDirectives,
  groups: readonly GroupConfiguration[],
  host: HostFacts,
  reporter: Reporter,
): void {
  const serviceAddresses = serviceAddressesOf(groups);
  for (const { text, host: server, place } of addresses) {
    if (text.startsWith('http://') && !isLoopback(server)) reporter.report('witness-plain-http', place);
    const address = server === 'localhost' ? '127.0.0.1' : (host.addressOf?.(server) ?? server);
    const node = haCf.nodes.find(({ name }) => name === server)?.name ?? nodeWithAddress(address, haCf, host);
    if (serviceAddresses.has(address)) reporter.report('witness-on-service-address', place, { address });
    // An etcd cluster of three or more members outlives a member on a node.
    else if (node !== undefined && addresses.length < 3) reporter.report('witness-on-node', place, { node });
  }
}

function checkCredentials({ configuration, place }: WitnessLine, host: HostFacts, reporter: Reporter): void {
  const { kind, credentialsDirectory } = configuration;
  const files = host.witnessCredentials?.(credentialsDirectory);
  if (files === undefined) return;
  const has = (name: string): boolean => files.some((file) => file.name === name);
  // etcd needs no client certificate, but a certificate and its key only work together.
  const etcdNeeds = has('cert.pem') || has('key.pem') ? ['cert.pem', 'key.pem'] : [];
  const missing = (kind === 'qnetd' ? ['ca.pem', 'cert.pem', 'key.pem'] : etcdNeeds).filter((name) => !has(name));
  if (missing.length > 0)
    reporter.report('witness-credentials-missing', place, { files: missing.join(', '), folder: credentialsDirectory });
  for (const { name, mode, fault, expiry } of files) {
    const path = `${credentialsDirectory}/${name}`;
    if (fault !== undefined) reporter.report('witness-credentials-invalid', place, { path, reason: fault });
    if ((name === 'key.pem' || name === 'user') && (mode & 0o044) !== 0)
      reporter.report('witness-secret-readable', place, { path, mode: (mode & 0o777).toString(8).padStart(4, '0') });
    if (expiry === undefined || expiry.daysLeft > expiryWarningDays) continue;
    const code = expiry.daysLeft < 0 ? 'witness-certificate-expired' : 'witness-certificate-expires';
    reporter.report(code, place, { path, date: expiry.date });
  }
}
