/** Fence devices in the status: whether each would work tonight, and what is under way or proven now. */
import type { StatusReport } from '../../../protocol/status.ts';
import type { Terminal } from '../../common/terminal.ts';
import { age, type Cell, table, wrap } from '../../common/text.ts';

const stateTexts = { ok: 'works', failing: 'FAILS', unknown: 'not asked yet' } as const;

export function fencingText(terminal: Terminal, { fencing }: StatusReport): string {
  if (fencing === undefined) return '';
  const head: Cell[] = ['Fence device', 'Type', 'State', 'Asked'].map((text) => ({ text, tone: 'quiet' as const }));
  const rows = fencing.devices.map(({ name, type, state, ageMs }): Cell[] => [
    { text: name },
    { text: type },
    { text: stateTexts[state], tone: state === 'ok' ? 'good' : state === 'failing' ? 'bad' : 'doubtful' },
    { text: ageMs === undefined ? '-' : `${age(ageMs)} ago` },
  ]);
  const devices =
    rows.length === 0 ? 'No fence device of this node reaches the other one.\n' : table(terminal, [head, ...rows]);
  const { peer } = fencing;
  const lastCheck = peer?.ageMs === undefined ? '' : `, which answered it ${age(peer.ageMs)} ago`;
  // What is wrong there is said in the first lines.
  const peerText =
    peer?.state !== 'works' ? '' : wrap(`The other node has ${peer.device}${lastCheck}.`, terminal.columns, '  ', '');
  return devices + peerText + (fencing.now === undefined ? '' : wrap(fencing.now, terminal.columns, '  ', ''));
}
