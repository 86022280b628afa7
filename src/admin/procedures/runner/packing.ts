/** Compresses the input and the result of a step, so that a folder of settings fits into one message. */
import { brotliDecompressSync } from 'node:zlib';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { packText } from '../../../io/system/packing.ts';
import { packedLengthMax } from '../../../protocol/postgresql-setup.ts';

const expandedBytesMax = 4 << 20;
const parseObject: JsonParser<object> = jsonParser({ type: 'object' });

export function pack(value: object, tooLargeCode = 'postgresql-settings-too-large'): Result<string> {
  const text = JSON.stringify(value);
  const packed = Buffer.byteLength(text) > expandedBytesMax ? undefined : packText(text);
  return packed !== undefined && packed.length <= packedLengthMax ? success(packed) : failure(tooLargeCode);
}

export function packResult(result: Result<unknown>, tooLargeCode?: string): string {
  const packed = pack(result, tooLargeCode);
  return packed.ok ? packed.value : packResult(packed);
}

export function unpack(packed: string): object | undefined {
  try {
    const bytes = brotliDecompressSync(Buffer.from(packed, 'base64'), { maxOutputLength: expandedBytesMax });
    const parsed = parseObject(bytes.toString());
    return parsed.ok ? parsed.value : undefined;
  } catch {
    return undefined;
  }
}
