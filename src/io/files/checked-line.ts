/**
 * Adds and verifies the checksum of a JSON line, for the journal and the agent host's inventory. The CRC-32 is the last
 * property of the object, so tools such as jq can still read the file, and a torn or changed line is detected:
 *
 *  {"kind":"start","us":12, ... ,"crc":"1c291ca3"}
 */
import { crc32 } from 'node:zlib';

/** `json` must be the text of a non-empty object. The result has no newline. */
export function withChecksum(json: string): string {
  return `${json.slice(0, -1)},"crc":"${checksum(json)}"}`;
}

/** Returns the text of the object without its checksum, or undefined if the checksum is missing or wrong. */
export function verifiedJson(line: string): string | undefined {
  const match = /^(.*),"crc":"([0-9a-f]{8})"\}$/s.exec(line);
  return match === null || checksum(`${match[1]}}`) !== match[2] ? undefined : `${match[1]}}`;
}

function checksum(text: string): string {
  return crc32(text).toString(16).padStart(8, '0');
}
