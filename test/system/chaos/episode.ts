/** Runs one episode of a chaos round: injects each fault at its time, and undoes all of them at the end. */
import { bootTimeUs } from '../../../src/demo/lab/libc.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import type { FaultKind } from './faults/fault-kind.ts';
import { NotApplicable } from './faults/fault-kind.ts';
import type { Episode, PlannedFault } from './plan.ts';
import type { World } from './world.ts';

export interface PlayedFault {
  readonly planned: PlannedFault;
  readonly fromUs: number;
  readonly toUs: number;
  /** The reason why the fault could not be injected. */
  readonly notApplied?: string;
  /** An error of the lab while it injected or undid the fault. It is not the product's fault. */
  readonly labError?: string;
}

export async function playEpisode(
  world: World,
  episode: Episode,
  kinds: ReadonlyMap<string, FaultKind>,
): Promise<PlayedFault[]> {
  return Promise.all(episode.faults.map((fault) => playFault(world, fault, kinds.get(fault.kind)!)));
}

async function playFault(world: World, planned: PlannedFault, kind: FaultKind): Promise<PlayedFault> {
  await sleep(planned.afterMs);
  const fromUs = bootTimeUs();
  try {
    const undo = await kind.begin(world, planned);
    await sleep(planned.forMs);
    await undo();
    return { planned, fromUs, toUs: bootTimeUs() };
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    const played = { planned, fromUs, toUs: bootTimeUs() };
    return error instanceof NotApplicable ? { ...played, notApplied: text } : { ...played, labError: text };
  }
}

export function sentenceOf({ planned }: PlayedFault): string {
  const { kind, node, device, direction, service, forMs } = planned;
  return `${kind} (${node}, ${device} ${direction}, service ${service}, ${forMs} ms)`;
}
