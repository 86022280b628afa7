/** `attribute NODE set|delete|show NAME [VALUE]` and the like for all that has named values. */
import { type Result, success } from '../../../core/base/result.ts';
import { findById, type SetField, setAttribute } from '../../../core/cib/edit.ts';
import type { Cib, NvSet } from '../../../core/cib/model.ts';
import type { Call, Command } from '../context/command.ts';
import { noSuchObject } from '../context/shell-context.ts';
import { commitChange } from './commit-change.ts';

export function attributeCommand(keyword: string, field: SetField, summary: string): Command {
  return valueCommand(keyword, field, summary, 'NODE', (cib, name) => {
    const node = cib.configuration.nodes.find(({ uname, id }) => uname === name || id === name);
    return node === undefined ? noSuchObject(name, 'node') : success(node.id);
  });
}

export function valueCommand(
  keyword: string,
  field: SetField,
  summary: string,
  owner: string,
  idOf: (cib: Cib, name: string) => Result<string>,
): Command {
  return {
    keyword,
    usage: `${owner} set|delete|show NAME [VALUE]`,
    summary,
    examples: [`${keyword} ${owner === 'NODE' ? 'alpha' : 'web'} show NAME`],
    run: (call) => {
      const [owned, verb, name, value] = call.words;
      if (owned === undefined || name === undefined || !/^(set|delete|show)$/.test(verb ?? ''))
        return call.misuse('It takes whose value is meant, then set, delete or show, and a name');
      if (verb === 'show') return show(call, { field, owned, name, idOf });
      if (verb === 'set' && value === undefined) return call.misuse('A value is missing');
      return commitChange(call, (cib) => {
        const id = idOf(cib, owned);
        if (!id.ok) return id;
        return success({
          cib: setAttribute(cib, id.value, field, name, verb === 'set' ? value : undefined),
          message: '',
        });
      });
    },
  };
}

interface Question {
  readonly field: SetField;
  readonly owned: string;
  readonly name: string;
  readonly idOf: (cib: Cib, name: string) => Result<string>;
}

/** The value alone: scripts read it. */
async function show(call: Call, { field, owned, name, idOf }: Question): Promise<number> {
  const snapshot = await call.context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const id = idOf(snapshot.value.cib, owned);
  if (!id.ok) return call.refuse(id.problem);
  const found = findById(snapshot.value.cib, id.value)?.value as Readonly<Record<string, readonly NvSet[]>> | undefined;
  const sets = found?.[field] ?? [];
  const value = sets.flatMap(({ pairs }) => pairs).find((pair) => pair.name === name)?.value;
  if (value === undefined) return call.refuse({ code: 'crm-no-such-value', fields: { owner: owned, name } });
  return call.answer({ value }, field === 'attributes' ? `scope=nodes name=${name} value=${value}\n` : `${value}\n`);
}
