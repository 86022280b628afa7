/** Runs the conformance suite of the port `Witness` against a real corosync-qnetd, with TLS and client certificates. */
import { describeWitness } from '../conformance.ts';
import { skipsQnetd, startQnetd } from './qnetd-server.ts';

describeWitness('qnetd', { startServer: startQnetd, keepsState: false, isSkipped: skipsQnetd });
