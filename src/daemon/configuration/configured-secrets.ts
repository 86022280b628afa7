/**
 * Collects the secrets in the files of /etc/ha.d, so that the daemon and `pairbeat report` can mask them in free text.
 * `core/base/secret.ts` defines what a secret is.
 */

import { secretsInRecipient, secretsInSettings, secretsInValue } from '../../core/base/secret.ts';
import type { AlertTarget, Configuration } from '../../core/config/configuration.ts';
import { readOcfParameters } from '../../io/agents/ocf-parameters.ts';
import { secretsOfDevice } from '../../io/fencing/device-output.ts';
import { witnessSecrets } from './witness-credentials.ts';

export function configuredSecrets(configuration: Configuration): readonly string[] {
  // A device may combine several (`parts`).
  const devices = (configuration.fencing?.devices ?? []).flatMap((device) => device.parts ?? [device]);
  return [
    ...configuration.authentication.keys.map(({ secret }) => secret),
    ...devices.flatMap(secretsOfDevice),
    ...secretsInSettings(configuration.environment),
    ...configuration.alerting.targets.flatMap(secretsOfAlert),
    ...(configuration.witness === undefined ? [] : witnessSecrets(configuration.witness.credentialsDirectory)),
    ...secretsInArguments(configuration),
    ...secretsInParameterFiles(configuration),
  ];
}

/** An argument in haresources has no name, so a secret is recognized only as `password=...` or in a URL. */
export const secretsInArguments = ({ groups }: Configuration): readonly string[] =>
  groups.flatMap(({ resources }) => resources.flatMap(({ args }) => args.flatMap((arg) => secretsInValue('', arg))));

/** The parameters of the entry `OCF::type::instance` are in a file of their own. */
function secretsInParameterFiles({ groups, directory }: Configuration): readonly string[] {
  const entries = groups.flatMap(({ resources }) => resources).filter(({ kind }) => kind === 'ocf');
  return entries.flatMap(({ type, args }) => {
    const parameters = readOcfParameters(directory, type, args[0] ?? '');
    return parameters.ok ? secretsInSettings(parameters.value) : [];
  });
}

function secretsOfAlert(target: AlertTarget): readonly string[] {
  if (target.kind === 'webhook') return secretsInRecipient(target.url);
  if (target.kind !== 'agent') return [];
  return [...secretsInRecipient(target.recipient ?? ''), ...secretsInSettings(target.parameters)];
}
