/**
 * The demo's first process inside the namespaces. It gets its request from `outside.ts`, and plays the story or runs
 * the pair behind the page. When it exits, the kernel removes everything that it has created.
 */
import { once } from 'node:events';
import type { StoryRequest, WebRequest } from '../protocol/demo.ts';
import { bootTimeUs } from './lab/libc.ts';
import { timersOf } from './lab/seed.ts';
import type { FromInside, ToInside } from './messages.ts';
import { buttonsOf } from './playground/controls.ts';
import { Playground } from './playground/playground.ts';
import { keepPlaying } from './story/keep.ts';
import { openScreen } from './story/screen.ts';
import { introduction, openStage, playStory, summary } from './story/story.ts';

const send = (message: FromInside): Promise<unknown> =>
  new Promise((resolve) => process.send!(message, undefined, undefined, resolve));

export async function runInside(): Promise<number> {
  const asked = once(process, 'message');
  await send({ kind: 'waiting' });
  const [request] = (await asked) as [StoryRequest | WebRequest];
  try {
    await (request.kind === 'story' ? tellStory(request) : runPlayground(request));
    return 0;
  } catch (error) {
    await send({ kind: 'failed', reason: (error as Error).message });
    return 1;
  }
}

async function tellStory(request: StoryRequest): Promise<void> {
  const timers = timersOf(request.timers);
  const live = process.stdout.isTTY === true && request.output === 'live' && process.env['TERM'] !== 'dumb';
  process.stdout.write(`${introduction(request.mode, timers).join('\n')}\n`);
  const screen = openScreen(bootTimeUs, live);
  process.on('exit', () => screen.close());
  const stage = await openStage(request.mode, timers, screen);
  const scenes = await playStory(stage);
  screen.block(summary(scenes));
  await send({
    kind: 'scenes',
    scenes: scenes.map(({ title, outage }) => ({
      title,
      from: outage.before,
      to: outage.after,
      outageMs: Math.round(outage.ms * 10) / 10,
    })),
  });
  if (request.keep) await keepPlaying(stage);
  stage.watcher.end();
  await stage.lab.close();
}

async function runPlayground(request: WebRequest): Promise<never> {
  const playground = await Playground.open(request);
  const sendButtons = () => send({ kind: 'buttons', buttons: buttonsOf(playground.controls()) });
  const [node1, node2] = playground.lab.hosts;
  await send({ kind: 'booted', directories: [node1!.storage, node2!.storage] });
  await playground.start((answer) => void send({ kind: 'answer', answer }));
  process.on('message', async (message: ToInside) => {
    if (message.kind !== 'press') return;
    const reason = await playground.press(message.button);
    void sendButtons();
    void send({ kind: 'pressed', ...(reason === undefined ? {} : { reason }) });
  });
  await sendButtons();
  await send({ kind: 'serving' });
  return new Promise(() => undefined);
}
