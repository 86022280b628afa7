/** Words the state of an instance for the status. Every state in which the pair waits says what ends the wait. */
import type { ReplicationReport } from '../../core/replication/report.ts';
import { areDifferentDatabases } from '../eligibility/first-record.ts';
import { isEligible, isSuperseded, mayFollow, promotionOf } from '../eligibility/rules.ts';
import type { LocalCopy } from './local-copy.ts';
import type { Situation } from './parts.ts';
import type { ServerWatch } from './server-watch.ts';
import type { StandbyKeeper } from './standby-keeper.ts';

export interface ReportInputs extends Situation {
  readonly pgdata: string;
  readonly local: Pick<LocalCopy, 'copy' | 'data' | 'isReplaced'>;
  readonly watch: Pick<ServerWatch, 'latest'>;
  readonly keeper: Pick<StandbyKeeper, 'progress' | 'problem' | 'isProblemLasting' | 'hosts'>;
  readonly problem: string | undefined;
}

type Finding = Pick<ReplicationReport, 'state' | 'isUnprotected' | 'detail' | 'progressPercent'>;

const force = '"pairbeat postgresql promote"';
const waiting = (detail: string): Finding => ({ state: 'waiting', detail });
const failed = (detail: string): Finding => ({ state: 'failed', detail });
const catchingUp = (detail: string): Finding => ({ state: 'catching-up', detail });
const disconnected = (detail: string): Finding => ({ state: 'disconnected', detail });

export const needsProtection: string =
  'PostgreSQL needs a fence device with stonith-enabled=true, or a working witness with a watchdog on both nodes. Configure one (docs/configure/protection.md).';
export const needsClone: string =
  'PostgreSQL works only in a running pair in crm mode, as a clone with promotable=true, clone-max=2, promoted-max=1 and globally-unique=false.';
const unprotected: Finding = { ...failed(needsProtection), isUnprotected: true };

export function reportOf(inputs: ReportInputs): ReplicationReport {
  const { isPromoted } = inputs.view.session;
  const { latest } = inputs.watch;
  const finding =
    obstacle(inputs) ?? withProtection(inputs.pair, isPromoted ? ofPrimary(inputs) : ofUnpromoted(inputs));
  const replica = latest?.kind === 'primary' ? latest.replica : undefined;
  return {
    ...finding,
    role: isPromoted ? 'primary' : 'replica',
    ...(replica !== undefined && { lagBytes: replica.lagBytes, lagSeconds: replica.replayLagMs / 1000 }),
  };
}

function obstacle({ pair, instance, view, problem, watch: { latest } }: ReportInputs): Finding | undefined {
  if (!instance.hasOnePrimary) return failed(needsClone);
  const isBlocked = latest?.kind === 'primary' && latest.isSynchronousConfigured && latest.replica === undefined;
  const effect = isBlocked ? 'Commits wait, so clients cannot write. ' : '';
  if (latest?.configurationError !== undefined)
    return failed(
      `${effect}The server on ${pair.self} cannot reload its configuration, and so cannot continue without its peer. Correct ${latest.configurationError}.`,
    );
  if (problem !== undefined) return failed(`${effect}${problem}`);
  return !pair.isProtected && view.record === undefined ? unprotected : undefined;
}

/** A failure of the replication itself is the more urgent news. */
const withProtection = ({ hasFencing }: ReportInputs['pair'], finding: Finding): Finding =>
  hasFencing || finding.state === 'failed' ? finding : unprotected;

function ofPrimary({ pair, peer, view, watch: { latest } }: ReportInputs): Finding {
  if (view.record === undefined)
    return failed(
      `The record of ${pair.self} in /var/lib/heartbeat/postgresql cannot be read. Repair that file system.`,
    );
  const isShared = view.record?.standing === 'shared';
  const isConnected = latest?.kind === 'primary' ? latest.replica !== undefined : peer?.nonce !== undefined;
  if (isShared && view.session.challenge !== undefined)
    return disconnected(
      `Commits wait until ${pair.peer} confirms that its copy is out of date. If that node is off, run "pairbeat confirm-off ${pair.peer}".`,
    );
  const refusal = latest?.kind === 'refusing' && {
    detail: `The server on ${pair.self} cannot be checked. ${latest.reason}`,
  };
  if (isConnected && isShared && peer?.isGranted === true) return { state: 'synchronous', ...refusal };
  if (refusal) return disconnected(refusal.detail);
  if (peer !== undefined && (isConnected || (!isShared && view.replica !== 'lost')))
    return catchingUp(`The replica on ${pair.peer} is catching up.`);
  const cause = view.isStrict ? ', because strict is set' : '';
  const effect = isShared || view.isStrict ? `Commits wait for it${cause}` : `${pair.self} continues alone`;
  // The status shows the worse of the two reports, and a running peer knows the reason.
  const finding = peer !== undefined && !isShared && !view.isStrict ? catchingUp : disconnected;
  return finding(`The replica on ${pair.peer} is not available. ${effect}.`);
}

function ofUnpromoted(inputs: ReportInputs): Finding {
  const { pair, peer, view, local, keeper, pgdata } = inputs;
  if (peer !== undefined && areDifferentDatabases(local.copy, peer.copy) && promotionOf(view) === undefined) {
    const where = peer.isPromoted ? `on ${pair.self}` : 'on the node whose data you do not need';
    return failed(
      `The nodes have different databases. Stop the server ${where}, and rename ${pgdata} there. A new host also needs its peer's settings and access rules, so use "pairbeat replace HOST" for it (docs/operate/replace-node.md).`,
    );
  }
  if (keeper.problem !== undefined && keeper.isProblemLasting && view.record?.standing === 'alone')
    return failed(
      `Only the copy on ${pair.self} is known to be current. Repair it, or put that node into standby and run ${force} on ${pair.peer}. ${keeper.problem}`,
    );
  if (keeper.problem !== undefined) return (keeper.isProblemLasting ? failed : disconnected)(keeper.problem);
  if (mayFollow(view)) return ofFollower(inputs);
  if (local.data.kind === 'unreadable') return failed(`${pgdata} on ${pair.self} cannot be read: ${local.data.reason}`);
  if (promotionOf(view) !== undefined)
    return disconnected(
      `The copy on ${pair.self} is current. It is promoted when its server has recovered and the constraints allow it.`,
    );
  if (peer !== undefined && (peer.isPromoted || isEligible(peer)))
    return catchingUp(`${pair.self} waits for the promotion of ${pair.peer}.`);
  return withoutCurrentCopy(inputs);
}

function ofFollower({ pair, instance, view, keeper: { progress, hosts } }: ReportInputs): Finding {
  if (progress !== undefined && 'percent' in progress)
    return { state: progress.phase, progressPercent: progress.percent };
  if (view.isStreaming)
    return view.session.isGranted
      ? { state: 'synchronous' }
      : catchingUp(`The replica on ${pair.self} is catching up.`);
  if (hosts.length === 0) return failed(`No address of ${pair.peer} is known. Set it in the parameter hosts.`);
  if (instance.isManaged) return catchingUp(`The replica on ${pair.self} is connecting to ${pair.peer}.`);
  return disconnected(`The replica on ${pair.self} does not stream. It is repaired when it is managed again.`);
}

function withoutCurrentCopy({ pair, peer, view, local, pgdata }: ReportInputs): Finding {
  const choose = `run ${force} on the node with the best copy.`;
  if (local.isReplaced)
    return failed(
      `${pgdata} on ${pair.self} is missing, or was replaced or restored, so it may lack acknowledged writes. Put it back, or ${choose}`,
    );
  if (peer === undefined && !('systemId' in local.copy))
    return waiting(`${pair.self} has no complete copy. Start ${pair.peer}, and let PostgreSQL run there.`);
  const doubt =
    view.record?.period === undefined
      ? `may lack writes that ${pair.peer} has acknowledged`
      : `was synchronous earlier, but ${pair.peer} may have continued alone since`;
  if (peer === undefined)
    return waiting(
      `The copy on ${pair.self} ${doubt}. Start ${pair.peer}, and let PostgreSQL run there. If its data is lost, run ${force} on ${pair.self}.`,
    );
  if (local.copy.kind === 'empty' && peer.copy.kind === 'empty')
    return failed(`Neither node has a database in ${pgdata}. Create or restore one on one node.`);
  if (isSuperseded(view) && peer.record?.standing === 'replica')
    return waiting(`The newest copy was on ${pair.peer}, and is no longer there. Put it back, or ${choose}`);
  return waiting(`Neither copy is known to have every acknowledged write yet. If this lasts, ${choose}`);
}
