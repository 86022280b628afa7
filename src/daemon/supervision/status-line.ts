/**
 * Formats the line that `systemctl status heartbeat` shows: the verdict with its most serious reason, the nodes, and
 * what serves on this node. Any user can read the line, so it is made from the public view of the status.
 */

import { contactCauseOf } from '../../protocol/contact.ts';
import { healthOf } from '../../protocol/health.ts';
import { modelOf } from '../../protocol/model-of-status.ts';
import { statusFor } from '../../protocol/public-view.ts';
import type { StatusReport } from '../../protocol/status.ts';

const lengthMax = 500;

export function statusLine(fullStatus: StatusReport): string {
  const status = statusFor({ isOperator: false }, fullStatus);
  const { state, reasons } = healthOf(status);
  const nodes = status.nodes.map((node) => `${node.name} is ${node.status}`).join(', ');
  const here = modelOf(status).resources.filter(({ servingOn }) => servingOn.includes(status.node));
  const keys = [...new Set(here.map(({ key }) => key))];
  const cause = contactCauseOf(status);
  const diagnosis = cause === undefined ? [] : [`${cause.text} ${cause.advice}`];
  const first = reasons.slice(0, 1).filter((reason) => reason !== cause?.text);
  // The list of resources comes last, because it may be cut off.
  const parts = [
    ...[...first, ...diagnosis].map((reason) => reason.replace(/\.$/, '')),
    nodes,
    ...(reasons[0]?.startsWith(status.protection.state) ? [] : [status.protection.state]),
    `runs ${keys.length === 0 ? 'nothing' : keys.join(' ')}`,
  ];
  // A line break would begin another assignment in the message to systemd.
  return `${state.toUpperCase()}: ${parts.join('; ')}`
    .replace(/\s+/g, ' ')
    .slice(0, lengthMax + diagnosis.join().length);
}
