/** Starts the demo's process inside the namespaces (`inside.ts`), and talks to it from the user's side. */
import { failure, type Result, success } from '../core/base/result.ts';
import type { StoryRequest, WebRequest } from '../protocol/demo.ts';
import { type LabMode, outcomeOf, spawnInLab } from './lab/enter.ts';
import { program } from './lab/pair.ts';
import { seedAddress } from './lab/seed.ts';
import type { FromInside, ToInside } from './messages.ts';
import { AnswerLog } from './playground/answer-log.ts';
import type { Button, Ending, RunningPair } from './playground/controls.ts';

interface Inside {
  /** The path at which this process sees the root directory of the lab. */
  readonly root: string;
  readonly send: (message: ToInside) => void;
  readonly ended: Promise<Ending>;
  readonly end: () => void;
}

const openPressesMax = 16;
/** The exit code of the inside process after a signal. */
const interruptedCode = 130;

export function startInside(
  mode: LabMode,
  request: StoryRequest | WebRequest,
  receive: (message: FromInside) => void,
): Inside {
  const terminal = request.kind === 'story' && request.output !== 'none' ? 'inherit' : 'ignore';
  const child = spawnInLab(mode, program('demo', 'inside'), [terminal, terminal, 'inherit'], 'ipc');
  // The callback discards the error of a closed channel, because `ended` reports that.
  const send = (message: ToInside): void => void child.send(message, () => undefined);
  let reason: string | undefined;
  child.on('message', (message: FromInside) => {
    if (message.kind === 'waiting') send(request);
    else if (message.kind === 'failed') reason = message.reason;
    else receive(message);
  });
  let isWanted = false;
  // Closing the pipe that `enterLab` watches ends the process inside, after which `unshare` reports that all is gone.
  const end = (): void => {
    isWanted = true;
    child.stdio[3]?.destroy();
  };
  const exited = outcomeOf(child);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, end);
  const ended = exited.then((exitCode): Ending => {
    if (isWanted || exitCode === interruptedCode) return { exitCode: interruptedCode };
    return exitCode === 0
      ? { exitCode }
      : { exitCode, reason: reason ?? `its first process has exited with code ${exitCode}` };
  });
  return { root: `/proc/${child.pid}/root`, send, ended, end };
}

/** Starts the pair behind the page, and resolves when its machines are up. */
export function connectPlayground(mode: LabMode, request: WebRequest): Promise<Result<RunningPair>> {
  const log = new AnswerLog();
  const openPresses: ((reason: string | undefined) => void)[] = [];
  let buttons: readonly Button[] = [];
  let serves = (): void => undefined;
  const serving = new Promise<void>((resolve) => {
    serves = resolve;
  });
  return new Promise((resolve) => {
    const press = async (button: string): Promise<string | undefined> => {
      if (buttons.length === 0) return 'the pair is still starting';
      if (openPresses.length >= openPressesMax) return 'too many presses are waiting';
      send({ kind: 'press', button });
      return new Promise((pressed) => openPresses.push(pressed));
    };
    const view = () => ({ buttons, address: seedAddress, ...log.view() });
    const { root, send, ended, end } = startInside(mode, request, (message) => {
      if (message.kind === 'answer') log.add(message.answer);
      else if (message.kind === 'buttons') buttons = message.buttons;
      else if (message.kind === 'pressed') openPresses.shift()?.(message.reason);
      else if (message.kind === 'serving') serves();
      else if (message.kind === 'booted') {
        const [first, second] = message.directories;
        resolve(success({ directories: [root + first, root + second], view, press, serving, ended, end }));
      }
    });
    void ended.then(({ reason = 'it was interrupted' }) => resolve(failure('demo-failed', { reason })));
  });
}
