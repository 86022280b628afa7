/** Reads the XML input of `cibadmin` and `crm_diff` from a file or from standard input, up to the parser's limit. */
import { createReadStream } from 'node:fs';
import { xmlLimits } from '../../../core/cib/xml/read.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';

/** `-` is standard input. Returns the error if the file cannot be read or is too large. */
export async function readInputText(file: string): Promise<string | Error> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const chunk of file === '-' ? process.stdin : createReadStream(file)) {
      bytes += (chunk as Buffer).length;
      if (bytes > bytesMax) return new Error(`${file} has more than ${bytesMax} bytes`);
      chunks.push(chunk as Buffer);
    }
  } catch (error) {
    return error as Error;
  }
  return readText(Buffer.concat(chunks));
}

/** UTF-16 takes two bytes for a character. */
const bytesMax = 2 * xmlLimits.characters;
