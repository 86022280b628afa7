/** States of DRBD for tests, written as in /proc/drbd. */
import { type DrbdState, parseDrbdState } from '../../src/core/volume/drbd-state.ts';

/** `words` are the connection, the roles and the disks, as in `Connected Primary/Secondary UpToDate/UpToDate`. */
export function procText(words: string, minor = 100): string {
  const [connection, roles, disks] = words.split(' ');
  const protocol = connection === 'StandAlone' ? ' ' : 'C';
  const isBare = words === 'StandAlone Secondary/Unknown Diskless/DUnknown';
  const state = isBare ? 'Unconfigured' : `${connection} ro:${roles} ds:${disks} ${protocol} r-----`;
  const line = `${String(minor).padStart(2)}: cs:${state}`;
  return `version: 8.4.11 (api:1/proto:86-101)\n\n${words === '' ? '' : `${line}\n    ns:0 nr:0 ep:1 wo:f oos:0\n`}`;
}

export const drbdState = (words: string): DrbdState => parseDrbdState(procText(words), 100)!;

export const volumeParameters = {
  directory: '/srv/data',
  minor: '100',
  port: '7790',
  uuid: '0a1b2c3d-0000-4000-8000-000000000001',
  secret: 'a'.repeat(48),
  disks: 'node1=/dev/sdb node2=/dev/disk/by-path/pci-0000:00:05.0',
  hosts: 'node1=10.9.9.1 node2=10.9.9.2',
};
