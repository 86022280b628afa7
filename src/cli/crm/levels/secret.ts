/**
 * `resource secret`: passwords of resources. Here they are part of the configuration, which only root reads, which travels encrypted and
 * is shown with stars; so both nodes always have the same. Pacemaker keeps them in files beside a value `lrm://`: "unstash" fetches
 * them from there when a cluster is taken over.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { findById, setAttribute } from '../../../core/cib/edit.ts';
import type { Cib, NvSet } from '../../../core/cib/model.ts';
import { isPassword } from '../../../core/cib/secret.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';
import type { Call, Command } from '../context/command.ts';
import { noSuchObject } from '../context/shell-context.ts';
import { commitChange } from './commit-change.ts';

const pacemakersFolder = '/var/lib/pacemaker/lrm/secrets';
const keptElsewhere = 'lrm://';

export const secret: Command = {
  keyword: 'secret',
  usage: 'RESOURCE set|show|delete|check|unstash NAME [VALUE]',
  summary: 'a password of a resource: only root can read it',
  examples: ['secret fence-beta set password VALUE', 'secret fence-beta unstash password'],
  run: (call) => {
    const [id = '', verb = '', name = '', value] = call.words;
    if (name === '') return call.misuse('It takes a resource, what to do, and the name of the parameter');
    switch (verb) {
      case 'set':
        return value === undefined ? call.misuse('A value is missing') : store(call, id, name, value);
      case 'delete':
        return store(call, id, name, undefined);
      case 'show':
      case 'check':
      case 'stash':
        return tell(call, id, name, verb);
      case 'unstash':
        return unstash(call, id, name);
      default:
        return call.misuse('It takes set, show, delete, check or unstash');
    }
  },
};

function valueIn(cib: Cib, id: string, name: string): Result<string | undefined> {
  const found = findById(cib, id);
  if (found === undefined || !/^(primitive|group|clone|template)$/.test(found.kind))
    return noSuchObject(id, 'resource');
  const { params = [] } = found.value as { readonly params?: readonly NvSet[] };
  return success(params.flatMap(({ pairs }) => pairs).find((pair) => pair.name === name)?.value);
}

function store(call: Call, id: string, name: string, value: string | undefined): Promise<number> {
  return commitChange(call, (cib) => {
    const known = valueIn(cib, id, name);
    if (!known.ok) return known;
    if (value === undefined && known.value === undefined) return failure('crm-no-such-value', { owner: id, name });
    const open =
      isPassword(name) || value === undefined ? '' : `"show" does not hide ${name}; "show obscure:${name}" does.\n`;
    const message =
      value === undefined ? `${id} has no ${name} any more.\n` : `${id} has a new ${name}, on both nodes.\n${open}`;
    return success({ cib: setAttribute(cib, id, 'params', name, value), message });
  });
}

async function tell(call: Call, id: string, name: string, verb: 'show' | 'check' | 'stash'): Promise<number> {
  const snapshot = await call.context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const value = valueIn(snapshot.value.cib, id, name);
  if (!value.ok) return call.refuse(value.problem);
  if (value.value === undefined) return call.refuse({ code: 'crm-no-such-value', fields: { owner: id, name } });
  if (value.value === keptElsewhere)
    return call.refuse({ code: 'crm-secret-elsewhere', fields: { resource: id, name } });
  if (verb === 'show') return call.answer({ value: value.value }, `${value.value}\n`);
  const text = `${name} of ${id} is part of the configuration: only root reads it, and both nodes have the same.\n`;
  return call.answer({ isSame: true }, text);
}

/** Names go into a path. */
const isPlain = (text: string): boolean => /^[\w-][\w.-]*$/.test(text);

function unstash(call: Call, id: string, name: string): number | Promise<number> {
  if (!isPlain(id) || !isPlain(name)) return call.misuse('Those are no names');
  const path = join(pacemakersFolder, id, name);
  let value: string;
  try {
    value = readText(readFileSync(path)).replace(/\r?\n$/, '');
  } catch (error) {
    return call.refuse({ code: 'file-not-readable', fields: { path, error: (error as Error).message } });
  }
  return store(call, id, name, value);
}
