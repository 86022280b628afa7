/** Runs the conformance suite of the port `Witness` against a real corosync-qnetd, with TLS and client certificates. */

import { beforeEach } from 'vitest';
import { describeWitness } from '../conformance.ts';
import { holdTimeouts } from './held-timers.ts';
import { qnetdPrograms, startQnetd } from './qnetd-server.ts';

beforeEach(() => void holdTimeouts());

describeWitness('qnetd', {
  startServer: () => startQnetd({ keepsSilentMembers: true }),
  keepsState: false,
  programs: qnetdPrograms,
});
