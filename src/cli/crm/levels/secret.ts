/**
 * `crm resource secret`, for parameters that hold passwords. In Pairbeat a password is part of the CIB, which only root
 * can read in full and which travels encrypted, so both nodes always have the same one. Pacemaker instead stores the
 * value `lrm://` and keeps the password in a local file. `unstash` imports such a file when a cluster is migrated.
 */

import { join } from 'node:path';
import { readSettingsText } from '../../../admin/input-text.ts';
import type { OptionAddress } from '../../../admin/resource-options.ts';
import { success } from '../../../core/base/result.ts';
import { holdsSecret, isSecretName } from '../../../core/base/secret.ts';
import { describeWithAdvice } from '../../../messages/catalogue.ts';
import type { Call, Command } from '../context/command.ts';
import { commitChange, withSnapshot } from './commit-change.ts';
import { changeResourceValue, readResourceValue } from './resource-values.ts';

const pacemakerSecretsDirectory = '/var/lib/pacemaker/lrm/secrets';
const pacemakerSecretMarker = 'lrm://';

export const secret: Command = {
  keyword: 'secret',
  usage: 'RESOURCE set|show|delete|check|unstash NAME [VALUE]',
  syntax: { forms: ['RESOURCE set NAME VALUE', 'RESOURCE show|delete|check|stash|unstash NAME'] },
  summary: 'set or show a password of a resource, which only root can read',
  examples: ['secret fence-beta set password VALUE', 'secret fence-beta unstash password'],
  run: (call) => {
    const [owner = '', verb, name = '', value] = call.words;
    // `owner` is the ID of the resource.
    const address = { owner, kind: 'params', name } as const;
    if (verb === 'set' || verb === 'delete') return store(call, address, value);
    return verb === 'unstash' ? unstash(call, address) : show(call, address, { printsValue: verb === 'show' });
  },
};

/**
 * Sets the parameter, or deletes it if `value` is undefined. A secret is recognized by its name or its form, so
 * any other value gets a warning. A refusal would break the scripts of earlier releases.
 */
function store(call: Call, address: OptionAddress, value: string | undefined): Promise<number> {
  const { owner, name } = address;
  return commitChange(call, (cib) => {
    const existing = readResourceValue(cib, address);
    if (value === undefined && !existing.ok) return existing;
    const changed = changeResourceValue(call, cib, address, value);
    if (!changed.ok) return changed;
    if (value === undefined) return success({ ...changed.value, message: `Deleted ${name} of ${owner}.\n` });
    const notHidden = {
      code: 'crm-secret-not-hidden',
      fields: { resource: owner, name, readers: readersOf(name, value) },
    };
    const warnings = [...changed.value.warnings, ...(isSecretName(name) ? [] : [describeWithAdvice(notHidden)])];
    return success({ ...changed.value, warnings, message: `${owner} has a new ${name}, on both nodes.\n` });
  });
}

/** `check` and `stash` have nothing to do for a password that is in the CIB, so they only confirm that. */
function show(call: Call, address: OptionAddress, { printsValue }: { readonly printsValue: boolean }): Promise<number> {
  const { owner, name } = address;
  return withSnapshot(call, ({ cib }) => {
    const stored = readResourceValue(cib, address);
    if (!stored.ok) return call.refuse(stored.problem);
    const { value } = stored;
    if (value === pacemakerSecretMarker)
      return call.refuse({ code: 'crm-secret-elsewhere', fields: { resource: owner, name } });
    if (printsValue) return call.answerValue(value);
    const text = `${name} of ${owner} is part of the configuration: ${readersOf(name, value)}, and it is the same on both nodes.\n`;
    return call.answer({ isSame: true }, text);
  });
}

function readersOf(name: string, value: string): string {
  if (isSecretName(name)) return 'only root can read it';
  return holdsSecret(name, value)
    ? 'members of haclient can read the part of it that "crm configure show" prints'
    : 'members of haclient can read it, also in a support report';
}

const isSafeFileName = (text: string): boolean => /^[\w-][\w.-]*$/.test(text);

function unstash(call: Call, address: OptionAddress): number | Promise<number> {
  if (!isSafeFileName(address.owner) || !isSafeFileName(address.name))
    return call.misuse('The resource and parameter may contain only letters, digits, "_", "-" and "."');
  const path = join(pacemakerSecretsDirectory, address.owner, address.name);
  let value: string;
  try {
    value = readSettingsText(path).replace(/\r?\n$/, '');
  } catch (error) {
    return call.refuse({ code: 'file-not-readable', fields: { path, error: (error as Error).message } });
  }
  return store(call, address, value);
}
