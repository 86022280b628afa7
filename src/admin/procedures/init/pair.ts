/** Performs the steps of `pairbeat init` on both hosts at once, and names the host on which one fails. */
import { type Result, success } from '../../../core/base/result.ts';
import type { LinkTestReport } from '../../../protocol/link-test.ts';
import { authkeysText } from '../../keygen.ts';
import { haCfText } from '../../setup-files.ts';
import { onNode, type PairResult } from '../witness/pair-change.ts';
import type { Both, Host, HostFacts } from './host.ts';
import { chooseLinks, type JudgeLinks, type LinkChoice, timersFor } from './link-choice.ts';
import { type Link, linkLine } from './networks.ts';

export interface Pair {
  readonly hosts: Both<Host>;
  readonly names: Both<string>;
}

export const otherSide = [1, 0] as const;
export const newKey = (): string => authkeysText();

export async function onBoth<Value>(
  { hosts, names }: Pair,
  step: (host: Host, side: 0 | 1) => Promise<Result<Value>>,
): Promise<PairResult<Both<Value>>> {
  const on = async (side: 0 | 1): Promise<PairResult<Value>> =>
    onNode({ name: names[side] }, await step(hosts[side], side));
  const [here, there] = await Promise.all([on(0), on(1)]);
  if (!here.ok) return here;
  return there.ok ? success([here.value, there.value]) : there;
}

export const surveyBoth = (pair: Pair, units: readonly string[]): Promise<PairResult<Both<HostFacts>>> =>
  onBoth(pair, async (host): Promise<Result<HostFacts>> => {
    const [networks, survey] = [await host.networks(), await host.survey({ units })];
    if (!networks.ok) return networks;
    return survey.ok ? success({ ...networks.value, ...survey.value }) : survey;
  });

export async function testLinks(
  pair: Pair,
  links: readonly Link[],
  judge: JudgeLinks,
  deadtimeMs: number | undefined,
): Promise<PairResult<LinkChoice>> {
  const authkeys = newKey();
  const reports = await onBoth<LinkTestReport | undefined>(pair, async (host, side) => {
    const linkLines = links.map((link) => linkLine(link[side], link[otherSide[side]]));
    const haCf = haCfText({
      command: '',
      nodes: pair.names,
      linkLines,
      timers: timersFor(deadtimeMs, 10),
      mode: 'crm',
    });
    const report = await host.testLinks({ haCf, authkeys });
    return !report.ok && report.problem.code === 'link-test-nobody' ? success(undefined) : report;
  });
  return reports.ok ? chooseLinks(links, reports.value, judge, deadtimeMs) : reports;
}

/** The standby stops first, so that it takes nothing over. If a stop fails, each host ends the undo when it is closed. */
export async function undoBoth(
  pair: Pair,
  noteKept: (node: string, folder: string) => void,
  active = pair.names[0],
): Promise<PairResult<unknown>> {
  await pair.hosts[active === pair.names[0] ? 1 : 0].stop();
  const stopped = await onBoth(pair, (host) => host.stop());
  if (!stopped.ok) return stopped;
  return onBoth(pair, async (host, side) => {
    const restored = await host.restore();
    if (restored.ok && restored.value !== undefined) noteKept(pair.names[side], restored.value);
    return restored;
  });
}
