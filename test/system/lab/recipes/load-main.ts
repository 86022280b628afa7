/**
 * Generates web load: `load-main URL` sends a request on a new connection every 25 ms, without waiting for earlier
 * ones. It prints one line per request: `ok` or `bad`, the microseconds since boot, and the response or the error.
 */
import { get } from 'node:http';
import { bootTimeUs } from '../../../../src/demo/lab/libc.ts';

const [url = ''] = process.argv.slice(2);
/** The timeout of an impatient browser. */
const timeoutMs = 5000;
const everyMs = 25;

function ask(): Promise<string> {
  return new Promise((resolve) => {
    const request = get(url, { agent: false, timeout: timeoutMs }, (response) => {
      let body = '';
      response.setEncoding('utf8').on('data', (text: string) => {
        body += text;
      });
      response.once('end', () =>
        resolve(`${response.statusCode === 200 ? 'ok' : 'bad'} ${bootTimeUs()} ${body.split('\n')[0]?.slice(0, 60)}`),
      );
      response.once('error', (error) => resolve(`bad ${bootTimeUs()} ${error.message}`));
    });
    request.once('timeout', () => request.destroy(new Error('no answer')));
    request.once('error', (error) => resolve(`bad ${bootTimeUs()} ${error.message}`));
  });
}

setInterval(() => void ask().then((line) => process.stdout.write(`${line}\n`)), everyMs);
