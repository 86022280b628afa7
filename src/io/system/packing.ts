/** The encoding in which the input and the result of a step travel. */
import { brotliCompressSync } from 'node:zlib';

export const packText = (text: string): string => brotliCompressSync(text).toString('base64');
