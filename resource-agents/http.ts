/**
 * The built-in http agent, a health check that starts no program. Its start waits until a URL gives the expected
 * response, and its monitor fails when the response is wrong. It runs inside the agent host, and a state note records
 * whether it is started.
 */
import type { MachineTools } from './context.ts';
import { agent, done, failed, type Given, notRunning } from './kit.ts';

type Name = 'url' | 'status' | 'body' | 'timeout_ms' | 'wait_seconds';

export const http = agent<Name>({
  name: 'http',
  summary: 'HTTP health check',
  description:
    'Requests a URL and fails if the response is wrong. It starts no program. Placed after a service in a group, it detects failures that a process check misses, and the group moves if the check keeps failing.',
  parameters: {
    url: { about: 'The URL to request, for example http://127.0.0.1/health.', required: true },
    status: { about: 'The expected HTTP status. Default: any status from 200 to 399.', type: 'integer' },
    body: { about: 'Text that the response must contain.' },
    timeout_ms: { about: 'The timeout of one request, in milliseconds.', type: 'integer', usual: '5000' },
    wait_seconds: {
      about: 'How long a start waits for the first correct response, in seconds.',
      type: 'integer',
      usual: '30',
    },
  },
  words: ['url', 'status', 'body'],
  limitSeconds: { start: 60 },
  // Split at `::`, except inside the brackets of an IPv6 address.
  readWords(args) {
    const [url = '', status = '', body = ''] = args.join('::').split(/::(?![^[]*\])/);
    return { url, status, body };
  },
  objection: ({ url }) =>
    /^https?:\/\/\S+$/i.test(url) ? undefined : `url must be a URL such as http://127.0.0.1/health, not "${url}".`,
  async start(given, { machine, sleep, nowUs }) {
    const untilUs = nowUs() + Number(given.wait_seconds) * 1_000_000;
    for (;;) {
      const wrong = await look(given, machine);
      if (wrong === undefined) {
        machine.note.write('answers');
        return done;
      }
      if (nowUs() >= untilUs) return failed(wrong);
      await sleep(100);
    }
  },
  async stop(_given, { machine }) {
    machine.note.erase();
    return done;
  },
  async monitor(given, { machine }) {
    if (machine.note.read() === undefined) return notRunning;
    const wrong = await look(given, machine);
    return wrong === undefined ? done : failed(wrong);
  },
});

async function look(
  { url, status, body, timeout_ms }: Given<Name>,
  machine: MachineTools,
): Promise<string | undefined> {
  const answer = await machine.ask(url, Number(timeout_ms));
  if (!answer.ok) return `${url} does not answer: ${answer.problem.fields['reason']}.`;
  const { status: got, body: text } = answer.value;
  const isRight = status === '' ? got >= 200 && got < 400 : got === Number(status);
  if (!isRight) return `${url} answers with status ${got}${status === '' ? '' : `, not ${status}`}.`;
  return text.includes(body) ? undefined : `The answer of ${url} does not contain "${body}".`;
}
