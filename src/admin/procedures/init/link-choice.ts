/** Chooses the links and timers of a new pair from the link tests of both hosts. It is pure. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { LinkTestReport } from '../../../protocol/link-test.ts';
import type { Timers } from '../../setup-files.ts';
import { type Both, clusterPort } from './host.ts';
import { type Link, linkText } from './networks.ts';

/** The judgement of `pairbeat link-test`. */
export type JudgeLinks = (report: LinkTestReport) => readonly { readonly carries: boolean; readonly meaning: string }[];

export interface LinkChoice {
  readonly links: readonly Link[];
  readonly timers: Timers;
  /** One sentence for each tested link. */
  readonly results: readonly string[];
}

const defaultDeadtimeMs = 2000;

export const timersFor = (deadtimeMs: number = defaultDeadtimeMs, keepalives = 4): Timers => ({
  keepaliveMs: Math.min(Math.floor(deadtimeMs / keepalives), defaultDeadtimeMs / keepalives),
  warntimeMs: Math.floor(deadtimeMs / 2),
  deadtimeMs,
});

/** A host that has heard nothing has no report. */
export function chooseLinks(
  candidates: readonly Link[],
  reports: Both<LinkTestReport | undefined>,
  judge: JudgeLinks,
  deadtimeMs?: number,
): Result<LinkChoice> {
  const reportsOf = (link: Link): LinkTestReport[] =>
    reports.flatMap((report, side) =>
      report === undefined
        ? []
        : { ...report, links: report.links.filter(({ device }) => device === link[side]?.device) },
    );
  const roundTripsMs = (link: Link): number[] =>
    reportsOf(link).flatMap(({ links: [tested] }) => tested?.roundTripMs?.median ?? []);
  const verdictsOf = (link: Link, timers: Timers): ReturnType<JudgeLinks> =>
    reportsOf(link).flatMap((report) => judge({ ...report, ...timers }));
  const links = candidates.filter((link) => roundTripsMs(link).length === 2);
  const suffices = (link: Link, timers: Timers): boolean =>
    verdictsOf(link, timers).every(({ carries }) => carries) &&
    4 * Math.max(...roundTripsMs(link)) <= timers.deadtimeMs;
  // More keepalives make up for lost packets without a longer outage, so they are tried first.
  const timers = (deadtimeMs === undefined ? [defaultDeadtimeMs, 3000, 5000, 10_000] : [deadtimeMs])
    .flatMap((ms) => [timersFor(ms), timersFor(ms, 10)])
    .find((tried) => links.some((link) => suffices(link, tried)));
  const results = candidates.map((link) => {
    const remark = verdictsOf(link, timers ?? timersFor(deadtimeMs)).find(({ meaning }) => meaning !== '')?.meaning;
    if (links.includes(link))
      return `${linkText(link)} works both ways (${Math.max(...roundTripsMs(link)).toFixed(1)} ms). ${remark ?? ''}`.trim();
    return `${linkText(link)} is not usable. ${remark ?? 'No packet was answered.'}`;
  });
  if (timers !== undefined) return success({ links, timers, results });
  return failure(links.length === 0 ? 'init-links-dead' : 'init-links-poor', {
    port: clusterPort,
    results: results.join(' '),
  });
}
