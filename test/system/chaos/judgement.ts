/** Evaluates the observations of a chaos round and returns each violation as a sentence. It is pure. */
import { sentenceOf } from './episode.ts';
import { kindsByName } from './faults/all.ts';
import { causesOf, explain } from './report.ts';
import type { PlayedEpisode, RoundObservations } from './results.ts';

/** The tolerated growth in descriptors, for connections that come and go. */
const descriptorsGrowthMax = 12;
const rssMostMbMax = 200;
export function judge(seen: RoundObservations): string[] {
  const isProtected = seen.protection === 'fence';
  return [
    ...seen.labTroubles.map((trouble) => `the lab: ${trouble}`),
    ...seen.episodes.flatMap((episode) => troubleOf(episode, seen.boundMs)),
    ...(isProtected ? overlapTrouble(seen) : unexplained(seen)),
    ...(isProtected && seen.protectedMs === 0 ? ['no node ever called the pair PROTECTED'] : []),
    ...(seen.commits?.troubles ?? []),
    ...(seen.commits?.both === 0 ? ['no change was ever committed on both nodes'] : []),
    ...seen.leftovers.map((what) => `left behind: ${what}`),
    ...growthTrouble(seen),
    ...endTrouble(seen),
    ...journalTrouble(seen),
  ];
}

function troubleOf({ index, faults, recovery }: PlayedEpisode, boundMs: number): string[] {
  const trouble = faults.flatMap((fault) =>
    fault.labError === undefined ? [] : [`${sentenceOf(fault)}: ${fault.labError}`],
  );
  const story = faults
    .filter((fault) => fault.notApplied === undefined)
    .map(sentenceOf)
    .join('; ');
  if (!recovery.recovered) trouble.push(`episode ${index} (${story}): never recovered, ${recovery.missing}`);
  else if (recovery.ms > boundMs)
    trouble.push(`episode ${index} (${story}): recovered after ${Math.round(recovery.ms)} ms, ${recovery.missing}`);
  return trouble;
}

function overlapTrouble({ overlaps, lockConflicts, doubleAnswers, lockLogs }: RoundObservations): string[] {
  const interleavings = Object.values(lockLogs).flatMap((log) => log.interleavings);
  return [
    ...overlaps.map(({ resource, fromUs, toUs }) => `two holders of ${resource} for ${(toUs - fromUs) / 1000} ms`),
    ...doubleAnswers.map(
      ({ address, fromUs, toUs }) => `two nodes answered for ${address} for ${(toUs - fromUs) / 1000} ms`,
    ),
    ...lockConflicts.map(({ service, node }) => `service ${service} began on ${node} while somebody had its lock`),
    ...interleavings.map(
      ({ service, begun, goesOn }) => `service ${service}: ${goesOn} wrote after ${begun} had begun`,
    ),
  ];
}

/**
 * Returns the overlaps that no fault excuses. Without fencing, an overlap is tolerated only if a live node seemed dead.
 */
function unexplained({ overlaps, episodes }: RoundObservations): string[] {
  const strange = overlaps.filter((period) => {
    const excuses = causesOf(period, episodes).map(({ planned }) => kindsByName.get(planned.kind)?.mayDouble);
    return !excuses.some(
      (excuse) => excuse === true || (excuse === 'services' && !period.resource.startsWith('address ')),
    );
  });
  return strange.map((period) => `nothing that could excuse two holders: ${explain(period, episodes)}`);
}

function growthTrouble({ daemon, agentHost }: RoundObservations): string[] {
  const programs = Object.entries({ daemon, 'agent host': agentHost });
  return programs.flatMap(([name, { descriptorsGrowth, rssMostMb }]) => [
    ...(descriptorsGrowth > descriptorsGrowthMax
      ? [`a ${name} had ${descriptorsGrowth} descriptors more at rest than in the beginning`]
      : []),
    ...(rssMostMb > rssMostMbMax ? [`a ${name} had ${Math.round(rssMostMb)} MB`] : []),
  ]);
}

function endTrouble({ ends }: RoundObservations): string[] {
  return ends.every((end) => end === '0') ? [] : [`daemons that were told to stop ended with: ${ends.join(', ')}`];
}

function journalTrouble({ journals, changedCores }: RoundObservations): string[] {
  const different = journals.filter((one) => one.divergence !== undefined || one.decisions === 0);
  const unnoticed = changedCores.filter((one) => one.refusedBy.length === 0);
  return [
    ...different.map(
      ({ node, decisions, divergence }) =>
        `the journal of ${node} (${decisions} decisions) is replayed differently: ${JSON.stringify(divergence)?.slice(0, 600)}`,
    ),
    ...unnoticed.map(({ name }) => `both journals are replayed without a difference by a core that ${name}`),
  ];
}
