/** The fault that makes a host sick, or a service or its check fail. `world/complaints.ts` reports it to the daemons. */
import type { Source, Trouble } from '../world/complaints.ts';
import { nodeNames } from '../world/setup.ts';
import type { FaultKind } from './fault.ts';

const sources: readonly Source[] = ['hungDisk', 'hungDisk', 'failedDisk', 'memory', 'processes', 'check', 'check'];
const ofPrograms: readonly Source[] = ['request', 'request', 'request', 'manager', 'deadUnit', 'systemd'];

export const complaint: FaultKind<Trouble & { readonly forMs: number }> = {
  share: 1,
  applies: ({ services }) => services !== undefined,
  draw(draw, { setup }) {
    const seconds = (low: number, high: number): number => Math.round(draw.logUniform(low, high)) * 1000;
    const follows = draw.chance(0.55);
    const service = draw.between(0, setup.services!.length - 1);
    const hasProgram = setup.groups.some(
      ({ key, resources }) =>
        setup.services![service]!.includes(key) && resources.some(({ type }) => type !== 'IPaddr'),
    );
    return {
      sources: Array.from({ length: draw.pick([1, 1, 2, 3]) }, () =>
        draw.pick(hasProgram ? [...sources, ...ofPrograms] : sources),
      ),
      service,
      nodes: draw.chance(follows ? 0.85 : 0.15) ? nodeNames : [draw.pick(nodeNames)],
      ...(follows && { followsAfterMs: draw.chance(0.3) ? 0 : seconds(5, 100) }),
      ...(draw.chance(0.25) && { flapsMs: [seconds(2, 90), seconds(2, 90)] as const }),
      ...(draw.chance(0.4) && { forbidsRestart: true }),
      forMs: seconds(10, 600),
    };
  },
  inject: ({ complaints }, trouble) => complaints!.begin(trouble),
};
