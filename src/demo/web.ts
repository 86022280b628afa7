/**
 * `pairbeat demo --web`: serves the page of a running demo pair until the user ends it. The server is that of `pairbeat
 * serve`. It listens in the user's own network, and reaches the nodes through their Unix sockets.
 */
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { failure, type Result, success } from '../core/base/result.ts';
import type { DemoOutcome, DemoStart, WebRequest } from '../protocol/demo.ts';
import { serve } from '../serve/server.ts';
import { directoryVariables, type RunningPair } from './playground/controls.ts';

export async function servePage(
  { address, port, mode }: WebRequest,
  opened: Result<RunningPair>,
  started: (start: DemoStart) => void,
): Promise<Result<DemoOutcome>> {
  if (!opened.ok) return opened;
  const pair = opened.value;
  const { directories, pretended } = pair;
  const runDirs = [join(directories[0], 'run'), join(directories[1], 'run')] as const;
  const account = { user: 'demo', password: randomBytes(9).toString('hex') };
  const press = async (button: string): Promise<Result<undefined>> => {
    const reason = await pair.press(button);
    return reason === undefined ? success(undefined) : failure('demo-button-failed', { button, reason });
  };
  pointCommandsAt(directories[0]);
  const options = { runDir: runDirs[0], address, port, demo: { view: pair.view, press, runDirs, account } };
  const server = await serve(options);
  if (!server.ok) {
    pair.end();
    await pair.ended;
    return server;
  }
  const url = `http://${address.includes(':') ? `[${address}]` : address}:${server.value.port}/`;
  void pair.serving.then(() =>
    started({ url, ...account, mode, runDirs, ...(pretended === undefined ? {} : { pretended }) }),
  );
  const { reason } = await pair.ended;
  await server.value.close();
  return reason === undefined ? success({ exitCode: 0 }) : failure('demo-failed', { reason });
}

/** The page's commands inherit this environment. Neither its defaults nor the user's settings may lead them to a real pair. */
function pointCommandsAt(directory: string): void {
  for (const name of Object.keys(process.env))
    if (/^(CIB_|PAIRBEAT_|HA_|STATE_DIRECTORY$)/.test(name)) delete process.env[name];
  const home = join(directory, 'home');
  Object.assign(process.env, directoryVariables(directory), {
    HOME: home,
    XDG_STATE_HOME: home,
    XDG_CACHE_HOME: home,
    XDG_CONFIG_HOME: home,
  });
}
