/** Passwords among the parameters: what is shown to people has stars in their place. */
export const maskedValue = '******';

const passwordName = /passw|secret/i;

export const isPassword = (name: string | undefined): boolean => name !== undefined && passwordName.test(name);

const secretName = /pass|secret|token|cred|key|pin$/i;

/** Wider than `isPassword`: what is never told to anybody who may not read the configuration itself. */
export const isSecretName = (name: string): boolean => secretName.test(name);

const pairTag = /<nvpair(?:\s+[\w:.-]+\s*=\s*(?:"[^"]*"|'[^']*'))*\s*\/?>/g;

/** A line of XML with stars for the values that nobody is to read. */
export function withoutSecretValues(line: string): string {
  return line.replace(pairTag, (tag) =>
    isSecretName(/\sname\s*=\s*["']([^"']*)/.exec(tag)?.[1] ?? '')
      ? tag.replace(/(\svalue\s*=\s*)(?:"[^"]*"|'[^']*')/, `$1"${maskedValue}"`)
      : tag,
  );
}
