/**
 * The protocol of the lab's measuring programs, on their side: requests on stdin and answers on stdout, one JSON object
 * per line.
 */
import { readSync, writeSync } from 'node:fs';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { MeasuringQuery } from './measuring.ts';

const parseQuery: JsonParser<MeasuringQuery> = jsonParser({
  type: 'object',
  properties: { query: { type: 'string' } },
  required: ['query'],
});

/** Returns a function to call whenever stdin is readable. The program exits when stdin ends. */
export function createQuestionReader(answer: (query: MeasuringQuery) => unknown): () => void {
  let text = '';
  const buffer = Buffer.alloc(65_536);
  return () => {
    const size = readSync(0, buffer, 0, buffer.length, null);
    if (size === 0) process.exit(0);
    text += buffer.toString('utf8', 0, size);
    for (let end = text.indexOf('\n'); end !== -1; end = text.indexOf('\n')) {
      const query = parseQuery(text.slice(0, end));
      if (!query.ok) throw new Error(`bad request: ${query.problem.reason}`);
      text = text.slice(end + 1);
      say({ answer: answer(query.value) });
    }
  };
}

export function say(message: object): void {
  writeSync(1, `${JSON.stringify(message)}\n`);
}
