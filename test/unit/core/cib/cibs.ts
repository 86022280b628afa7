/** Helpers that build small CIBs for the tests. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cib } from '../../../../src/core/cib/model.ts';
import { parseCib } from '../../../../src/core/cib/xml.ts';

/** A CIB with one element of every kind, in the layout that `printCib` produces. */
export const everything = readFileSync(join(import.meta.dirname, 'everything.xml'), 'utf8');

export function parsed(text: string): Cib {
  const result = parseCib(text);
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value.cib;
}

/** Returns a minimal CIB with these contents in its sections. */
export function cibWith(parts: {
  properties?: string;
  nodes?: string;
  resources?: string;
  constraints?: string;
  more?: string;
}): Cib {
  return parsed(`<cib><configuration>
    <crm_config>${parts.properties ?? ''}</crm_config>
    <nodes>${parts.nodes ?? '<node id="1" uname="alpha"/><node id="2" uname="beta"/>'}</nodes>
    <resources>${parts.resources ?? ''}</resources>
    <constraints>${parts.constraints ?? ''}</constraints>
    ${parts.more ?? ''}</configuration></cib>`);
}
