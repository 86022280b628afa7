/** Reads and decodes the text files of commands, each kind up to its limit. The functions throw as `readBounded` does. */

import { inputBytesMax, readBounded, readBoundedStream, standardInput } from '../client/bounded-input.ts';
import { readText } from '../core/config/syntax/decode-text.ts';

/** Reads a file such as `ha.cf`. */
export const readSettingsText = (path: string): string => readText(readBounded(path, inputBytesMax.settings));

/** Reads a CIB or statements from a path or a descriptor. */
export const readConfigurationText = (source: string | number): string =>
  readText(readBounded(source, inputBytesMax.configuration));

export const readConfigurationStream = async (stream: AsyncIterable<string | Buffer>): Promise<string> =>
  readText(await readBoundedStream(stream, inputBytesMax.configuration));

/** Reads a CIB from the file that an option names, where `-` is standard input. */
export const readConfigurationOption = async (file: string): Promise<string> =>
  file === '-' ? readConfigurationStream(process.stdin) : readConfigurationText(file);

/** Returns the argument of `readConfigurationText` for a file name, where `-` is standard input. */
export const sourceNamed = (file: string): string | number => (file === '-' ? standardInput : file);
