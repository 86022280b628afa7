/**
 * Quotes a word for the POSIX shell on the peer. ssh joins its arguments into one command line, so every path and name
 * in it needs this.
 */

export const shellQuote = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;
