/**
 * The built-in process agent, which runs any foreground program as a resource, without an init script or a systemd
 * unit. It runs inside the agent host, and keeps the program's process handle in a state note. It can restart the
 * program a few times a minute before it reports a failure.
 */
import type { AgentContext } from './context.ts';
import { agent, done, failed, type Given, notRunning } from './kit.ts';

const minuteUs = 60_000_000;

type Name =
  | 'command'
  | 'user'
  | 'directory'
  | 'log'
  | 'restarts'
  | 'settle_ms'
  | 'stop_seconds'
  | 'open_files'
  | 'memory_mb';

export const process = agent<Name>({
  name: 'process',
  summary: 'Program that runs in the foreground',
  description:
    'Starts a program, monitors its process, and stops it together with its process group. No script or unit is needed. The program must stay in the foreground.',
  parameters: {
    command: {
      about: 'The full path of the program, and its arguments. Quotes group an argument. No shell is used.',
      required: true,
    },
    user: { about: 'The user to run as. Default: root.' },
    directory: { about: 'The working directory.', usual: '/' },
    log: { about: "The file that the program's output is appended to. Without it, the output is discarded." },
    restarts: {
      about:
        'How many times a minute the program is restarted at once after it exits, before the resource counts as failed.',
      type: 'integer',
      usual: '0',
    },
    settle_ms: {
      about: 'The start fails if the program exits within this time, in milliseconds.',
      type: 'integer',
      usual: '100',
    },
    stop_seconds: { about: 'The time between SIGTERM and SIGKILL on stop, in seconds.', type: 'integer', usual: '10' },
    open_files: { about: 'The maximum number of open files.', type: 'integer' },
    memory_mb: { about: 'The maximum address space, in megabytes.', type: 'integer' },
  },
  words: ['command'],
  readWords: (args) => ({ command: args.join(' ') }),
  objection: ({ command }) =>
    command.startsWith('/') ? undefined : `command must begin with the full path of a program, not "${command}".`,
  async start(given, context) {
    const { machine, sleep, inTurn } = context;
    if (machine.isAlive(machine.note.read() ?? '')) return done;
    const refusal = await inTurn(given.command, () => launch(given, context, []));
    if (refusal !== undefined) return failed(refusal);
    const settledUs = context.nowUs() + Number(given.settle_ms) * 1000;
    while (context.nowUs() < settledUs) {
      await sleep(10);
      if (!machine.isAlive(machine.note.read() ?? ''))
        return failed(
          `The program exited at once.${given.log === '' ? ' Set the parameter log=FILE to keep its output.' : ` See ${given.log}.`}`,
        );
    }
    return done;
  },
  // The stop takes the same lock as an automatic restart, so that the program cannot be restarted after the stop.
  stop: ({ command, stop_seconds }, { machine, urgent, inTurn }) =>
    inTurn(command, async () => {
      const running = machine.note.read() ?? '';
      if (!(await machine.end(running, urgent ? 0 : Number(stop_seconds) * 1000)))
        return failed('The program does not exit, even after SIGKILL.');
      machine.note.erase();
      return done;
    }),
  monitor: async (_given, { machine }) => (machine.isAlive(machine.note.read() ?? '') ? done : notRunning),
});

/**
 * Starts the program, and returns an error message if that fails. `exitTimesUs` lists its recent exits, which limit the
 * automatic restarts.
 */
async function launch(
  given: Given<Name>,
  context: AgentContext,
  endedUs: readonly number[],
): Promise<string | undefined> {
  const { machine, nowUs, inTurn, background } = context;
  const [file = '', ...args] = limited(given);
  const started = await machine.launch(
    {
      file,
      args,
      directory: given.directory,
      ...(given.user === '' ? {} : { user: given.user }),
      ...(given.log === '' ? {} : { logFile: given.log }),
    },
    (name) => {
      const recentUs = [...endedUs, nowUs()].filter((atUs) => nowUs() - atUs < minuteUs);
      if (recentUs.length > Number(given.restarts)) return;
      background(0, () =>
        inTurn(given.command, async () => {
          if (machine.note.read() === name) await launch(given, context, recentUs);
        }),
      );
    },
  );
  return started.ok ? undefined : `${file} cannot be run: ${started.problem.fields['reason']}.`;
}

/**
 * Splits the command into words, and prefixes prlimit(1) if limits are set. prlimit executes the program, so the
 * process ID stays the same.
 */
function limited({ command, open_files, memory_mb }: Given<Name>): string[] {
  const limits = [
    ...(open_files === '' ? [] : [`--nofile=${open_files}`]),
    ...(memory_mb === '' ? [] : [`--as=${Number(memory_mb) * 1_048_576}`]),
  ];
  const words = [...command.matchAll(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g)].map(([word]) =>
    word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'),
  );
  return limits.length === 0 ? words : ['prlimit', ...limits, ...words];
}
