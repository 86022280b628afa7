/**
 * Formats the fencing part of `pairbeat status`: the last check of each fence device, the peer's device, and any
 * fencing that is in progress or confirmed.
 */
import type { StatusReport } from '../../../protocol/status.ts';
import type { Terminal } from '../../common/terminal.ts';
import { age, type Cell, table, wrap } from '../../common/text.ts';

const stateTexts = { ok: 'works', failing: 'FAILS', unknown: 'not checked yet' } as const;

export function fencingText(terminal: Terminal, { fencing, witness }: StatusReport): string {
  if (fencing === undefined) return '';
  const head: Cell[] = ['Fence device', 'Type', 'State', 'Asked'].map((text) => ({ text, tone: 'quiet' as const }));
  const rows = fencing.devices.map(({ name, type, state, ageMs }): Cell[] => [
    { text: name },
    { text: type },
    { text: stateTexts[state], tone: state === 'ok' ? 'good' : state === 'failing' ? 'bad' : 'doubtful' },
    { text: ageMs === undefined ? '-' : `${age(ageMs)} ago` },
  ]);
  // A pair with a witness needs no device. If it does after all, the top of the status says so.
  const noDevice = witness === undefined ? 'This node has no device that can fence the peer.\n' : '';
  const devices = rows.length === 0 ? noDevice : table(terminal, [head, ...rows]);
  const { peer } = fencing;
  const lastCheck = peer?.ageMs === undefined ? '' : `, last checked ${age(peer.ageMs)} ago`;
  // A problem with the peer's device already appears at the top of the status.
  const peerText =
    peer?.state !== 'works'
      ? ''
      : wrap(`The peer has the fence device ${peer.device}${lastCheck}.`, terminal.columns, '  ', '');
  // `fencing.now` is the daemon's sentence about fencing that is in progress or confirmed.
  return devices + peerText + (fencing.now === undefined ? '' : wrap(fencing.now, terminal.columns, '  ', ''));
}
