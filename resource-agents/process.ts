/**
 * The built-in process agent, which runs any foreground program as a resource, without an init script or a systemd
 * unit. It can restart the program a few times a minute before it reports a failure.
 *
 * `machine.launch` stores a handle of the program's process in `machine.note`, a text that is kept for each resource
 * until the next reboot.
 */
import type { AgentContext } from './context.ts';
import { defineAgent, done, failed, notRunning, type ParameterValues } from './define-agent.ts';

const minuteUs = 60_000_000;

type Name =
  'command' | 'user' | 'directory' | 'log' | 'restarts' | 'settle_ms' | 'stop_seconds' | 'open_files' | 'memory_mb';

export const process = defineAgent<Name>({
  name: 'process',
  summary: 'Program that runs in the foreground',
  description:
    'Starts a program, monitors its process, and stops it together with its process group. No script or unit is needed. The program must stay in the foreground.',
  parameters: {
    command: {
      description: 'The full path of the program, and its arguments. Quotes group an argument. No shell is used.',
      required: true,
    },
    user: { description: 'The user to run as. Default: root.' },
    directory: { description: 'The working directory.', defaultValue: '/' },
    log: {
      description:
        "The file that the program's output is appended to, with the rights of the user. Without it, the output is discarded.",
    },
    restarts: {
      description:
        'How many times a minute the program is restarted at once after it exits, before the resource counts as failed.',
      type: 'integer',
      defaultValue: '0',
    },
    settle_ms: {
      description: 'The start fails if the program exits within this time, in milliseconds.',
      type: 'integer',
      defaultValue: '100',
    },
    stop_seconds: {
      description: 'The time between SIGTERM and SIGKILL on stop, in seconds.',
      type: 'integer',
      defaultValue: '10',
    },
    open_files: { description: 'The maximum number of open files.', type: 'integer' },
    memory_mb: { description: 'The maximum address space, in megabytes.', type: 'integer' },
  },
  argumentNames: ['command'],
  parseArguments: (args) => ({ command: args.join(' ') }),
  check: ({ command }) =>
    command.startsWith('/') ? undefined : `command must begin with the full path of a program, not "${command}".`,
  async start(values, context) {
    const { machine, sleep, withLock } = context;
    if (machine.isAlive(machine.note.read() ?? '')) return done;
    const refusal = await withLock(values.command, () => launch(values, context, []));
    if (refusal !== undefined) return failed(refusal);
    const settledUs = context.nowUs() + Number(values.settle_ms) * 1000;
    while (context.nowUs() < settledUs) {
      await sleep(10);
      if (!machine.isAlive(machine.note.read() ?? ''))
        return failed(
          `The program exited at once.${values.log === '' ? ' Set the parameter log=FILE to keep its output.' : ` See ${values.log}.`}`,
        );
    }
    return done;
  },
  // The stop takes the same lock as an automatic restart, so that the program cannot be restarted after the stop.
  stop: ({ command, stop_seconds }, { machine, urgent, withLock }) =>
    withLock(command, async () => {
      // `urgent` means that the peer may already run the program, so it is killed at once.
      const running = machine.note.read() ?? '';
      if (!(await machine.terminate(running, urgent ? 0 : Number(stop_seconds) * 1000)))
        return failed('The program does not exit, even after SIGKILL.');
      machine.note.erase();
      return done;
    }),
  monitor: async (_values, { machine }) => (machine.isAlive(machine.note.read() ?? '') ? done : notRunning),
});

/**
 * Starts the program, and returns an error message if that fails. `exitTimesUs` lists its recent exits, which limit the
 * automatic restarts.
 */
async function launch(
  values: ParameterValues<Name>,
  context: AgentContext,
  exitTimesUs: readonly number[],
): Promise<string | undefined> {
  const { machine, nowUs, withLock, background } = context;
  const [file = '', ...args] = commandWithLimits(values);
  const started = await machine.launch(
    {
      file,
      args,
      directory: values.directory,
      ...(values.user === '' ? {} : { user: values.user }),
      ...(values.log === '' ? {} : { logFile: values.log }),
    },
    // This is called when the program exits. Beyond the limit of restarts it stays down, and the next monitor reports
    // that.
    (handle) => {
      const recentUs = [...exitTimesUs, nowUs()].filter((atUs) => nowUs() - atUs < minuteUs);
      if (recentUs.length > Number(values.restarts)) return;
      // The restart runs without delay. It is cancelled if a start or stop of the resource begins first.
      background(0, () =>
        withLock(values.command, async () => {
          // The note has another handle, or none, if the resource was stopped or started again meanwhile.
          if (machine.note.read() === handle) await launch(values, context, recentUs);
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
function commandWithLimits({ command, open_files, memory_mb }: ParameterValues<Name>): string[] {
  const limits = [
    ...(open_files === '' ? [] : [`--nofile=${open_files}`]),
    ...(memory_mb === '' ? [] : [`--as=${Number(memory_mb) * 1_048_576}`]),
  ];
  const words = [...command.matchAll(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g)].map(([word]) =>
    word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'),
  );
  return limits.length === 0 ? words : ['prlimit', ...limits, ...words];
}
