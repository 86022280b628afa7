/**
 * Parses Heartbeat's log file, and reduces a line to its template: the text without the parts that differ between runs.
 * Templates let a warning of one run be looked up in another.
 */
export interface LogLine {
  readonly level: string;
  readonly text: string;
}

/** The levels that count as warnings. Scripts log to the same file with their own levels. */
const complaining = new Set(['WARN', 'WARNING', 'ERROR', 'CRIT', 'CRITICAL', 'EMERG', 'ALERT']);

/** Warnings about Heartbeat's own late main loop, which do not depend on the peer. */
const aboutThisComputer =
  /^G\w+: (Dispatch function for .* (was delayed|took too long to execute)|working on .* took \d+ ms)/;

/** A line of the daemon: `Nov 25 13:24:12 node1 heartbeat: [16]: WARN: text`. */
const daemonLine = /^[A-Z][a-z]{2} +\d+ [\d:]{8} \S+ \S+ \[\d+\]: ([A-Za-z]+): ?(.*)$/;
/** A line of a script, some without a level: `2026/11/25_13:24:22  ResourceManager(default)[234]:    info: text`. */
const scriptLine = /^\d{4}\/\d\d\/\d\d_[\d:]{8}\s+\S+\[\d+\]:\s+(?:([A-Za-z]+):)?\s*(.*)$/;

export function parseLog(text: string): LogLine[] {
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => {
      const match = daemonLine.exec(line) ?? scriptLine.exec(line);
      return match === null ? { level: '', text: line } : { level: (match[1] ?? '').toUpperCase(), text: match[2]! };
    });
}

export function complaints(lines: readonly LogLine[]): LogLine[] {
  return lines.filter((line) => complaining.has(line.level) && !aboutThisComputer.test(line.text));
}

/** Returns the level and the text, with numbers, node names, addresses and devices replaced by placeholders. */
export function templateOf({ level, text }: LogLine): string {
  // A dumped packet has one line per field.
  if (/^MSG(\[\d+\])?[ :]/.test(text)) return `${level}: MSG: a packet, dumped`;
  const words = text
    .replace(/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/gi, 'UUID')
    .replace(/\b\d+\.\d+\.\d+\.\d+(\/\d+)?\b/g, 'ADDRESS')
    .replace(/\bnode[12]\b/g, 'NODE')
    .replace(/\b(httpd|ftpd)\b/g, 'SERVICE')
    .replace(/\beth\d\b/g, 'DEVICE')
    .replace(/\b(our|foreign) resources\b/g, 'CLASS resources')
    .replace(/\b0x[0-9a-f]+\b/gi, 'NUMBER')
    .replace(/\b\d+(\.\d+)?(?=ms\b|\b)/g, 'NUMBER');
  return `${level}: ${words.trim()}`;
}
