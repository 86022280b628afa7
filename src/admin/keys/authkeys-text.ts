/**
 * The three text edits of authkeys during a key rotation: add a key, change the `auth` line that selects the signing
 * key, and remove a key. Other lines and comments are kept. A comment at the top records which key replaces which, so
 * that either node can continue the rotation.
 */

/** The numbers in authkeys of the new key (`next`) and of the key that it replaces (`old`). */
export interface KeyRotation {
  readonly next: number;
  readonly old: number;
}

const rotationLine = /^#\s*rotate-key: key (\d{1,2}) replaces key (\d{1,2})\b/;

export function rotationIn(text: string): Partial<KeyRotation> {
  for (const line of text.split('\n')) {
    const match = rotationLine.exec(line);
    if (match !== null) return { next: Number(match[1]), old: Number(match[2]) };
  }
  return {};
}

export function withKey(text: string, rotation: KeyRotation, method: string, secret: string): string {
  const line = `${rotation.next} ${method}${secret === '' ? '' : ` ${secret}`}`;
  return joined([...withRotationComment(linesOf(text), rotation), line]);
}

/**
 * Makes the new key the signing key. The `auth` line must precede its key, so it goes before the first `auth` or key
 * line.
 */
export function signingWith(text: string, rotation: KeyRotation): string {
  const lines = withRotationComment(linesOf(text), rotation);
  const at = lines.findIndex((line) => isAuthLine(line) || numberOf(line) !== undefined);
  const before = lines.slice(0, Math.max(0, at));
  const after = lines.slice(Math.max(0, at)).filter((line) => !isAuthLine(line));
  return joined([...before, `auth ${rotation.next}`, ...after]);
}

/**
 * Removes the old key. The comment stays, so that a later `rotate-key` sees a completed rotation, and does not begin
 * another.
 */
export function withoutKey(text: string, rotation: KeyRotation): string {
  return joined(withRotationComment(linesOf(text), rotation).filter((line) => numberOf(line) !== rotation.old));
}

export const withoutRotation = (text: string): string =>
  joined(linesOf(text).filter((line) => !rotationLine.test(line)));

function withRotationComment(lines: readonly string[], { next, old }: KeyRotation): string[] {
  return [
    `# rotate-key: key ${next} replaces key ${old} ("pairbeat rotate-key" continues this on either node)`,
    ...lines.filter((line) => !rotationLine.test(line)),
  ];
}

/** Only the first letter is tested, because every other line is a key, which begins with a digit, or a comment. */
function isAuthLine(line: string): boolean {
  return line.trimStart().startsWith('a');
}

function numberOf(line: string): number | undefined {
  const match = /^\s*(\d{1,9})/.exec(line);
  return match === null ? undefined : Number(match[1]);
}

function linesOf(text: string): string[] {
  return text.replace(/\n+$/, '').split('\n');
}

function joined(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`;
}
