/**
 * Captures the IPv4 heartbeat datagrams on one device of a lab host. The same file runs inside the host as the capture
 * program.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Host } from '../../../src/demo/lab/host.ts';
import { openCapture } from '../../../src/io/capture/capture.ts';

const file = '/var/log/captured';

/**
 * Starts a capture, and returns a function that gives its lines: milliseconds, sender, receiver and the datagram in
 * hex.
 */
export async function captureOn(host: Host, device: string): Promise<() => string[]> {
  await host.spawn([process.execPath, fileURLToPath(import.meta.url), device]);
  const path = join(host.logDirectory, 'captured');
  return () => (existsSync(path) ? readFileSync(path, 'utf8').trim().split('\n') : []);
}

const [, program, device] = process.argv;
if (program === fileURLToPath(import.meta.url) && device !== undefined) {
  let beganUs: number | undefined;
  const opened = openCapture(device, 694, ({ atUs, source, destination, bytes }) => {
    beganUs ??= atUs;
    const hex = Buffer.from(bytes).toString('hex');
    appendFileSync(file, `${((atUs - beganUs) / 1000).toFixed(3)} ${source} ${destination} ${hex}\n`);
  });
  if (!opened.ok) throw new Error(opened.problem.code);
}
