/**
 * Recognizes secret parameters of a CIB by their names, and masks their values.
 *
 * There are two tests. `isPassword` is narrow, and applies to output for administrators, such as `crm configure show`.
 * `isSecretName` is broad, and applies to text that users without access to the CIB can read.
 */
export const maskedValue = '******';

const passwordName = /passw|secret/i;

export const isPassword = (name: string | undefined): boolean => name !== undefined && passwordName.test(name);

const secretName = /pass|secret|token|cred|key|pin$/i;

/** Returns whether a parameter may hold a secret of any kind, such as a key, token or PIN. */
export const isSecretName = (name: string): boolean => secretName.test(name);

const pairTag = /<nvpair(?:\s+[\w:.-]+\s*=\s*(?:"[^"]*"|'[^']*'))*\s*\/?>/g;

/** Returns a line of XML with the values of secret nvpairs masked. */
export function withoutSecretValues(line: string): string {
  return line.replace(pairTag, (tag) =>
    isSecretName(/\sname\s*=\s*["']([^"']*)/.exec(tag)?.[1] ?? '')
      ? tag.replace(/(\svalue\s*=\s*)(?:"[^"]*"|'[^']*')/, `$1"${maskedValue}"`)
      : tag,
  );
}
