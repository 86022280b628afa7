/** `pairbeat demo`: checks the options, and prints what src/demo reports. The story draws its own picture. */
import { type Command, Option } from 'commander';
import { failure, type Result, success } from '../../../core/base/result.ts';
import {
  type DemoMode,
  type DemoRequest,
  type DemoStart,
  type DemoTimers,
  initTimers,
  timersSentence,
} from '../../../protocol/demo.ts';
import { parseListenAddress } from '../../../protocol/serve-options.ts';
import { fail, succeed, warn } from '../../common/report.ts';
import { type CommonOptions, invocationOf, type Session, withCommonOptions } from '../session.ts';

interface Options extends CommonOptions {
  readonly web?: boolean;
  readonly listen?: string;
  readonly mode?: DemoMode;
  readonly timers?: string;
  readonly keep?: boolean;
  readonly plain?: boolean;
  readonly shell?: string;
}

const storyTimers: Readonly<Record<DemoMode, string>> = {
  crm: `${initTimers.keepaliveMs}/${initTimers.deadtimeMs}`,
  haresources: '100/300',
};
/** The page's pair runs for a long time beside a browser, and without real-time priority. */
const webTimers = '250/4000';

export function addDemo(program: Command, session: Session): void {
  const command = program
    .command('demo')
    .description('run a pair on this machine and watch it fail over; needs no privileges')
    .option('--web', 'run the pair until Ctrl-C, with a web page on which you can break it')
    .option('--listen <address>', 'with --web: loopback address and port (default: 127.0.0.1 and a free port)')
    .addOption(new Option('--mode <mode>', 'the mode of the pair (default: crm)').choices(['crm', 'haresources']))
    .option(
      '--timers <times>',
      `KEEPALIVE/DEADTIME in milliseconds, or seed for those of Heartbeat's example (default: ${storyTimers.crm}, in haresources mode ${storyTimers.haresources}, with --web ${webTimers})`,
    )
    .option('--keep', 'leave the pair running afterwards')
    .option('--plain', 'print lines instead of a picture that moves')
    .option('--shell <node>', 'open a shell on a node of a demo that was started with --keep or --web');
  withCommonOptions(command).action(async (options: Options) => {
    const invocation = invocationOf(session, 'demo', options);
    const request = requestOf(options);
    if (!request.ok) return session.finish(fail(invocation, request.problem));
    if (options.haDir !== undefined || options.runDir !== undefined)
      warn(invocation, '--ha-dir and --run-dir have no effect, because the demo has directories of its own');
    // Earlier releases printed only `command`.
    const print = (data: object, text: string): number =>
      succeed(invocation, { command: 'npm run demo', ...data }, () => text);
    const outcome = await session.services.demo(request.value, (start) =>
      print(start, startText(start, request.value)),
    );
    if (!outcome.ok) return session.finish(fail(invocation, outcome.problem));
    const { exitCode, ...measured } = outcome.value;
    if (measured.scenes !== undefined) print(measured, '');
    session.finish(exitCode);
  });
}

const usage = (reason: string): Result<never> => failure('usage', { reason });

function requestOf(options: Options): Result<DemoRequest> {
  const firstGiven = (...names: readonly (keyof Options)[]) => names.find((name) => options[name] !== undefined);
  if (options.shell !== undefined) {
    const other = firstGiven('web', 'listen', 'mode', 'timers', 'keep', 'plain', 'json');
    return other === undefined
      ? success({ kind: 'shell', node: options.shell })
      : usage(`--shell cannot be combined with --${other}.`);
  }
  const { mode = 'crm' } = options;
  const timers = parseTimers(options.timers ?? (options.web ? webTimers : storyTimers[mode]));
  if (!timers.ok) return timers;
  if (!options.web) {
    if (options.listen !== undefined) return usage('--listen needs --web.');
    if (options.keep && options.json) return usage('--keep cannot be combined with --json. Use --web --json.');
    const output = options.json ? 'none' : options.plain ? 'plain' : 'live';
    return success({ kind: 'story', timers: timers.value, mode, keep: options.keep === true, output });
  }
  const other = firstGiven('keep', 'plain');
  if (other !== undefined) return usage(`--web cannot be combined with --${other}.`);
  const endpoint = parseListenAddress((options.listen ?? '127.0.0.1:0').replace(/^localhost:/i, '127.0.0.1:'));
  if (endpoint === undefined || !/^(127\.\d+\.\d+\.\d+|::1)$/.test(endpoint.address))
    return usage(
      `--listen takes a loopback address and a port (127.0.0.1:8080), not '${options.listen}'. From another machine, use "ssh -L".`,
    );
  return success({ kind: 'web', timers: timers.value, mode, ...endpoint });
}

function parseTimers(text: string): Result<DemoTimers | 'seed'> {
  if (text === 'seed') return success(text);
  const [, keepalive, deadtime] = /^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? [];
  if (keepalive === undefined)
    return usage(`--timers takes seed, or KEEPALIVE/DEADTIME in milliseconds such as 100/300, not '${text}'.`);
  const [keepaliveMs, deadtimeMs] = [Number(keepalive), Number(deadtime)];
  if (keepaliveMs === 0 || deadtimeMs <= 2 * keepaliveMs)
    return usage(`--timers ${text}: the keepalive must be above 0, and the deadtime more than twice as long.`);
  return success({ keepaliveMs, deadtimeMs });
}

function startText({ url, user, password, mode, runDirs, pretended }: DemoStart, request: DemoRequest): string {
  const about =
    pretended === undefined
      ? `Two nodes run in ${mode} mode, with a web server and its address. Only their power switch is pretended.`
      : `Two real daemons run in ${mode} mode over the loopback device. Their address is PRETENDED: a file.
  This machine gives the demo no namespaces: ${pretended}.`;
  const explore = pretended === undefined ? 'pairbeat demo --shell node1' : `pairbeat status --run-dir ${runDirs[0]}`;
  const timers = request.kind === 'web' && request.timers !== 'seed' ? `\n  ${timersSentence(request.timers)}` : '';
  return `
  ${about}${timers}

  Open      ${url}
  User      ${user}
  Password  ${password}

  In another terminal: ${explore}
  Ctrl-C ends the demo, and leaves nothing behind.
`;
}
