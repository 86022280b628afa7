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

export type RotationStep = 'add' | 'sign' | 'remove';

/** `key` is the method and the secret for `add`. After `remove` the comment stays, and marks a completed rotation. */
export function withStep(text: string, step: RotationStep, { next, old }: KeyRotation, key: string = ''): string {
  const lines = [
    `# rotate-key: key ${next} replaces key ${old} ("pairbeat rotate-key" continues this on either node)`,
    ...linesOf(withoutRotation(text)),
  ];
  if (step === 'add') return joined([...lines, `${next} ${key}`]);
  if (step === 'remove') return joined(lines.filter((line) => numberOf(line) !== old));
  // The `auth` line must precede its key, so it goes before the first `auth` or key line.
  const at = Math.max(
    0,
    lines.findIndex((line) => isAuthLine(line) || numberOf(line) !== undefined),
  );
  return joined([...lines.slice(0, at), `auth ${next}`, ...lines.slice(at).filter((line) => !isAuthLine(line))]);
}

export const withoutRotation = (text: string): string =>
  joined(linesOf(text).filter((line) => !rotationLine.test(line)));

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
