/** Answers the requests of commands: the state of both copies, and a forced promotion. */
import type { CopyStatus, ManagerRequest, ManagerStatus } from '../../protocol/postgresql.ts';
import { forcedRecord } from '../eligibility/first-record.ts';
import { isEligible, promotionOf } from '../eligibility/rules.ts';
import { formatLsn } from '../server/lsn.ts';
import type { Lsn } from '../server/types.ts';
import type { Instance } from './instance.ts';
import type { Situation } from './parts.ts';
import type { PeerMessage } from './peer-message.ts';
import { needsProtection } from './report.ts';

/** Returns undefined unless the cluster runs the instance. */
export function answerCommand(instance: Instance, { type }: ManagerRequest): Promise<ManagerStatus | undefined> {
  const { driver, parts, watch } = instance;
  return instance.exclusively(async () => {
    if (type === 'force') await driver.inspect(driver.session.isPromoted);
    const before = instance.life.isStarted ? driver.situation() : undefined;
    if (before === undefined) return undefined;
    const refusal = refusalOf(instance, before) ?? (type === 'force' ? await force(instance, before) : undefined);
    const situation = driver.situation() ?? before;
    const { pair, peer } = situation;
    const { state, detail } = instance.report(situation);
    return {
      own: statusOf(pair.self, driver.message(situation), watch.position),
      ...(peer !== undefined && { peer: statusOf(pair.peer, peer) }),
      pgdata: parts.pgdata,
      sentence: detail ?? `The replica is ${state}.`,
      ...(refusal !== undefined && { refusal }),
    };
  });
}

function refusalOf({ local, keeper }: Instance, { pair, instance, peer, view }: Situation): string | undefined {
  if (view.session.isPromoted) return `${pair.self} is already the primary.`;
  if (peer?.isPromoted === true) return `${pair.peer} is the primary.`;
  if (promotionOf(view) !== undefined) return `The copy on ${pair.self} is current, and needs no forced promotion.`;
  if (peer !== undefined && isEligible(peer))
    return `The copy on ${pair.peer} is current. If it is beyond repair, put that node into standby first.`;
  if (local.data.kind !== 'present' || keeper.task === 'rejoin') return `${pair.self} has no complete copy.`;
  if (!pair.hasFencing) return needsProtection;
  if (pair.peerIs === 'lost')
    return `${pair.peer} may still be running. Switch it off, and run "pairbeat confirm-off ${pair.peer}".`;
  const isUnheard = pair.peerIs === 'up' && peer === undefined && instance.peerStoppedAtVersion === undefined;
  return isUnheard ? `The state of the copy on ${pair.peer} is not known yet. Try again in a moment.` : undefined;
}

async function force(instance: Instance, { peer, view }: Situation): Promise<string | undefined> {
  const terms = [view.record?.term ?? 0, peer?.record?.term ?? 0];
  const written = await instance.driver.write(forcedRecord(terms, instance.parts.clock.wallSeconds()));
  if (!written.ok) return written.problem.message;
  instance.parts.log('warning', 'An administrator has declared this copy the current one.');
  void instance.round();
  return undefined;
}

function statusOf(node: string, message: PeerMessage, position?: Lsn): CopyStatus {
  const { copy, record, isPromoted } = message;
  return {
    node,
    role: isPromoted ? 'primary' : 'replica',
    standing: record?.standing ?? 'none',
    term: record?.term ?? 0,
    hasData: 'systemId' in copy,
    eligible: isPromoted || isEligible(message),
    ...('systemId' in copy && {
      systemId: copy.systemId,
      timeline: copy.timeline,
      lsn: formatLsn(position ?? BigInt(copy.end ?? copy.checkpoint)),
    }),
  };
}
