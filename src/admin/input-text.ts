/** Reads and decodes the text files of commands, each kind up to its limit. The functions throw as `readBounded` does. */

import type { Readable } from 'node:stream';
import { inputBytesMax, readBounded, readBoundedStream } from '../client/bounded-input.ts';
import { readText } from '../core/config/syntax/decode-text.ts';

/** Reads a file such as `ha.cf`. */
export const readSettingsText = (path: string): string => readText(readBounded(path, inputBytesMax.settings));

/** Reads a CIB or statements. */
export const readConfigurationText = (path: string): string => readText(readBounded(path, inputBytesMax.configuration));

export const readConfigurationStream = async (stream: Readable, interrupted: AbortSignal): Promise<string> =>
  readText(await readBoundedStream(stream, inputBytesMax.configuration, interrupted));

/** Reads a CIB from the file that an option names, where `-` is standard input. */
export const readConfigurationOption = async (file: string, interrupted: AbortSignal): Promise<string> =>
  file === '-' ? readConfigurationStream(process.stdin, interrupted) : readConfigurationText(file);
