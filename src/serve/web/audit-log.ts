/** Writes the server's log: one line for each sign-in, sign-out and action, such as `sign-in user="ann" from="::1"`. */

export type AuditLog = (event: string, fields: Readonly<Record<string, string>>) => void;

const valueLengthMax = 500;

export function createAuditLog(writeLine: (line: string) => void): AuditLog {
  return (event, fields) => {
    const pairs = Object.entries(fields).map(([name, value]) => `${name}=${quoted(value)}`);
    writeLine([new Date().toISOString(), event, ...pairs].join(' '));
  };
}

/** Returns a JSON string of printable ASCII, so that no value can end the line, forge a field or steer a terminal. */
const quoted = (value: string): string =>
  JSON.stringify(value.slice(0, valueLengthMax)).replace(
    /[^ -~]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
