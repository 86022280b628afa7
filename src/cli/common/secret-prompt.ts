/** Asks for a password on the terminal, without showing what is typed. */
import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import type { Terminal } from './terminal.ts';

/** Returns undefined after Ctrl-C or Ctrl-D. Standard input must be a terminal. */
export async function askSecret(question: string, terminal: Terminal): Promise<string | undefined> {
  // readline turns the terminal's echo off, and its own echo is discarded.
  const output = new Writable({ write: (_chunk, _encoding, done) => done() });
  const lines = createInterface({ input: process.stdin, output, terminal: true });
  const closed = new Promise<undefined>((resolve) => lines.once('close', () => resolve(undefined)));
  terminal.error(question);
  try {
    return await Promise.race([lines.question('').catch(() => undefined), closed]);
  } finally {
    lines.close();
    terminal.error('\n');
  }
}
