/**
 * The built-in http agent, a health check that starts no program. Its start waits until a URL gives the expected
 * response, and its monitor fails when the response is wrong. Whether it is started is recorded in `machine.note`, a
 * text that is stored for each resource until the next reboot.
 */
import type { MachineTools } from './context.ts';
import { defineAgent, done, failed, notRunning, type ParameterValues } from './define-agent.ts';

type Name = 'url' | 'status' | 'body' | 'timeout_ms' | 'wait_seconds';

export const http = defineAgent<Name>({
  name: 'http',
  summary: 'HTTP health check',
  description:
    'Requests a URL and fails if the response is wrong. It starts no program. Placed after a service in a group, it detects failures that a process check misses, and the group moves if the check keeps failing.',
  parameters: {
    url: { description: 'The URL to request, for example http://127.0.0.1/health.', required: true },
    status: { description: 'The expected HTTP status. Default: any status from 200 to 399.', type: 'integer' },
    body: { description: 'Text that the response must contain.' },
    timeout_ms: { description: 'The timeout of one request, in milliseconds.', type: 'integer', defaultValue: '5000' },
    wait_seconds: {
      description: 'How long a start waits for the first correct response, in seconds.',
      type: 'integer',
      defaultValue: '30',
    },
  },
  argumentNames: ['url', 'status', 'body'],
  timeoutSeconds: { start: 60 },
  // Split at `::`, except inside the brackets of an IPv6 address.
  parseArguments(args) {
    const [url = '', status = '', body = ''] = args.join('::').split(/::(?![^[]*\])/);
    return { url, status, body };
  },
  check: ({ url }) =>
    /^https?:\/\/\S+$/i.test(url) ? undefined : `url must be a URL such as http://127.0.0.1/health, not "${url}".`,
  async start(values, { machine, sleep, nowUs }) {
    const untilUs = nowUs() + Number(values.wait_seconds) * 1_000_000;
    for (;;) {
      const error = await checkUrl(values, machine);
      if (error === undefined) {
        machine.note.write('answers');
        return done;
      }
      if (nowUs() >= untilUs) return failed(error);
      await sleep(100);
    }
  },
  async stop(_values, { machine }) {
    machine.note.erase();
    return done;
  },
  async monitor(values, { machine }) {
    if (machine.note.read() === undefined) return notRunning;
    const error = await checkUrl(values, machine);
    return error === undefined ? done : failed(error);
  },
});

async function checkUrl(
  { url, status, body, timeout_ms }: ParameterValues<Name>,
  machine: MachineTools,
): Promise<string | undefined> {
  const answer = await machine.httpGet(url, Number(timeout_ms));
  if (!answer.ok) return `${url} does not answer: ${answer.problem.fields['reason']}.`;
  const { status: got, body: text } = answer.value;
  const isExpected = status === '' ? got >= 200 && got < 400 : got === Number(status);
  if (!isExpected) return `${url} answers with status ${got}${status === '' ? '' : `, not ${status}`}.`;
  return text.includes(body) ? undefined : `The answer of ${url} does not contain "${body}".`;
}
