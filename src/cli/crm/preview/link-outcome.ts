/**
 * Tells `crm what-if` what the loss of one heartbeat link means, in both modes. Keepalives are sent over all links at
 * once, so it has no effect while another one works.
 */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { type Outcome, splitOutcome } from './witness-outcome.ts';

/** A link can be named by its device, or by the name that the daemon's status gives it. */
export function linkDownOutcome(status: StatusReport, name: string): Result<Outcome> {
  const isNamed = ({ link, device }: { link: string; device: string }): boolean => link === name || device === name;
  if (!status.nodes.some(({ links }) => links.some(isNamed)))
    return failure('crm-no-such-object', { id: name, kind: 'link' });
  const working = status.nodes.flatMap(({ self, links }) => (self ? [] : links.filter(({ up }) => up)));
  const others = working.filter((link) => !isNamed(link)).map(({ link }) => link);
  const unchanged = 'Nothing would be started, stopped or moved';
  if (others.length === working.length) return success({ lines: [`${unchanged}: ${name} is already down.`] });
  if (others.length > 0)
    return success({ lines: [`${unchanged}: the nodes still hear each other on ${others.join(', ')}.`] });
  const split = splitOutcome(status);
  return success({
    ...split,
    lines: [`${name} is the last working link, so the nodes would be split.`, ...split.lines],
  });
}
