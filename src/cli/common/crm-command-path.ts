/**
 * Makes messages name a command that the reader can type. Without the Debian package `pairbeat-crm`, `crm` and
 * Pacemaker's other commands are missing from the PATH, or are those of crmsh and Pacemaker. Advice such as
 * `Run "crm configure"` then becomes `Run "/usr/lib/pairbeat/bin/crm configure"`. terminal.ts applies this.
 */
import { realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * A command at the start of a quotation, or after "run" or a label such as "Try:". A quotation mark after `=`, `\` or
 * another quoted word and a colon belongs to XML or JSON, which is data.
 */
const mention =
  /(?<=(?<![=\\[,]|": ?)["`]|\b[Rr]un:?\s+|\b(?:[Tt]ry|[Ss]ee|[Uu]se|[Tt]ype|with): +)(?:crm(?=\s+(?!mode\b|respawn\b|on\b|off\b|yes\b|no\b|true\b|false\b)[a-z-])|(?:crm_[a-z]+|cibadmin|stonith_admin)(?=\s+-))/g;

export const mentionsCommand = (text: string): boolean => text.search(mention) >= 0;

/**
 * Returns `text` with the full path of each command that the PATH does not lead to. `program` is the running file, such as
 * /usr/lib/pairbeat/dist/bin/pairbeat.js or a link to it. An installation with npm has no private folder, and keeps the text.
 */
export function withReachableCommands(text: string, program: string, searchPath: string): string {
  return text.replace(mention, (name) => {
    const own = join(dirname(resolved(program) ?? '/'), '../../bin', name);
    const ownFile = own.endsWith(`/pairbeat/bin/${name}`) ? resolved(own) : undefined;
    if (ownFile === undefined) return name;
    const found = searchPath.split(':').map((folder) => resolved(join(folder, name)));
    return found.find((file) => file !== undefined) === ownFile ? name : own;
  });
}

function resolved(path: string): string | undefined {
  try {
    return realpathSync(path);
  } catch {
    return undefined;
  }
}
