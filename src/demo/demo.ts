/**
 * `pairbeat demo`, on the user's side of the namespaces. The pair runs inside them (`inside.ts`), where it can reach
 * neither the machine's network nor a real Pairbeat. Where the kernel forbids namespaces, `pretended` takes over.
 */
import { failure, type Result, success } from '../core/base/result.ts';
import type { DemoOutcome, DemoRequest, DemoScene, DemoStart, StoryRequest } from '../protocol/demo.ts';
import { type LabMode, labAvailability } from './lab/enter.ts';
import { timersOf } from './lab/seed.ts';
import { openShell } from './lab/shell.ts';
import { connectPlayground, startInside } from './outside.ts';
import { openPretendedPlayground } from './pretended/playground.ts';
import { playPretended } from './pretended/pretended.ts';
import { servePage } from './web.ts';

export async function runDemo(request: DemoRequest, started: (start: DemoStart) => void): Promise<Result<DemoOutcome>> {
  if (request.kind === 'shell') {
    const shell = openShell(request.node);
    return shell.ok ? success({ exitCode: shell.value }) : shell;
  }
  // Only the lab tests cut a cable in one direction, which takes nft.
  const lab = labAvailability(['nft']);
  if (request.kind === 'story')
    return lab.available ? playInside(lab.mode, request) : playPretended(timersOf(request.timers), lab, request);
  const playground = lab.available
    ? connectPlayground(lab.mode, request)
    : openPretendedPlayground(request, lab.reason);
  return servePage(request, await playground, started);
}

async function playInside(mode: LabMode, request: StoryRequest): Promise<Result<DemoOutcome>> {
  let scenes: readonly DemoScene[] | undefined;
  const inside = startInside(mode, request, (message) => {
    if (message.kind === 'scenes') scenes = message.scenes;
  });
  const { exitCode, reason } = await inside.ended;
  if (reason !== undefined) return failure('demo-failed', { reason });
  return success({ exitCode, ...(scenes === undefined ? {} : { scenes }) });
}
