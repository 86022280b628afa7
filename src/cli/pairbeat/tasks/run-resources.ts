/** Reads the arguments of `pairbeat add service`, `add address` and `remove`, and runs their tasks. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { removeAll } from '../../../admin/procedures/dissolve/remove-all.ts';
import { addAddress } from '../../../admin/procedures/resources/add-address.ts';
import { addService, type ServiceRequest } from '../../../admin/procedures/resources/add-service.ts';
import { removeResource } from '../../../admin/procedures/resources/remove-resource.ts';
import { plainOutcome } from '../../../admin/procedures/runner/run-task.ts';
import { unquoted } from '../../../admin/procedures/settings/pasted.ts';
import { checkUrl } from '../../../admin/requests.ts';
import type { ServiceAddress } from '../../../admin/setup-files.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { isUnitName } from '../../../core/config/resources/units.ts';
import { taskRecordName } from '../../../protocol/procedures.ts';
import { withDataQuestions } from '../data-questions.ts';
import { composeFileOf, readServiceAddress } from '../init/request.ts';
import { performTask, printResult } from './perform-task.ts';
import type { TaskCall } from './task-command.ts';

export interface AddressFlags {
  readonly with?: string;
}

export interface ServiceFlags extends AddressFlags {
  readonly before?: string;
  readonly beside?: boolean;
  readonly address?: string;
  readonly url?: string;
  readonly request?: boolean;
}

const usage = (reason: string): Result<never> => failure('usage', { reason });

const clean = (word = ''): string => unquoted(word);
const optional = (word: string | undefined): string | undefined => (word === undefined ? undefined : clean(word));

const readAddress = (typed: string | undefined): Result<ServiceAddress> =>
  readServiceAddress(clean(typed).replace(/^\[(.*)\]/, '$1') || '""');

export function readServiceRequest(typed: string | undefined, flags: ServiceFlags): Result<ServiceRequest> {
  const file = composeFileOf(clean(typed));
  const [unit, url] = [file ?? clean(typed), optional(flags.url)];
  if (/@(\.\w+)?$/.test(unit))
    return usage(`${unit} is a template. Name an instance, such as ${unit.replace('@', '@main')}.`);
  if (file === undefined && !isUnitName(unit))
    return usage(`"${unit}" is not the name of a systemd unit, such as nginx.`);
  if (url !== undefined && flags.request === false) return usage('--url excludes --no-request.');
  const checked = url === undefined ? undefined : checkUrl(url);
  if (checked?.ok === false) return checked;
  if (flags.beside && flags.before !== undefined) return usage('--beside excludes --before.');
  if (flags.address !== undefined && (flags.with ?? flags.before ?? flags.beside) !== undefined)
    return usage('--address makes a new group, so it excludes --with, --before and --beside.');
  const address = flags.address === undefined ? undefined : readAddress(flags.address);
  if (address?.ok === false) return address;
  return success({
    unit,
    ...(flags.beside && { isBeside: true }),
    ...(address && { address: address.value }),
    with: optional(flags.with),
    before: optional(flags.before),
    url: flags.request !== false && url,
  });
}

/** `remove service shop` mirrors `add service shop`, and must not be taken for the group `service`. */
export function readRemovedName(operands: readonly string[]): Result<{ readonly name: string }> {
  const words = operands.map(clean);
  const hasKind = words.length === 2 && /^(service|address|postgresql|volume|resource)$/i.test(words[0] ?? '');
  const [name = '', ...more] = words.slice(hasKind ? 1 : 0);
  return name === '' || more.length > 0
    ? usage('Name one resource, unit or address, or use --all.')
    : success({ name });
}

export const runAddService = (call: TaskCall<ServiceFlags>): Promise<number> =>
  withDataQuestions(call.session, call.directories.runDir, call.flags, () =>
    performTask(call, addService, () => readServiceRequest(call.operands[0], call.flags)),
  );

export const runAddAddress = (call: TaskCall<AddressFlags>): Promise<number> =>
  performTask(call, addAddress, () => {
    const address = readAddress(call.operands[0]);
    return address.ok ? success({ address: address.value, with: optional(call.flags.with) }) : address;
  });

export async function runRemove(call: TaskCall<{ readonly all?: boolean }>): Promise<number> {
  const { operands, flags, directories } = call;
  if (flags.all !== true) {
    const request = readRemovedName(operands);
    return request.ok ? performTask(call, removeResource, () => request) : printResult(call, request);
  }
  if (operands.length > 0) return printResult(call, usage('--all dissolves the pair, and takes no name.'));
  const traces = [join(directories.haDir, 'ha.cf'), join(directories.stateDir, taskRecordName)];
  return process.getuid?.() !== 0 || traces.some(existsSync)
    ? performTask(call, removeAll, () => success({}))
    : printResult(call, success(plainOutcome('unchanged', 'No pair is set up on this host, so nothing was changed.')));
}
