/** `pairbeat unmanage` and `pairbeat manage`: hands off a group while somebody works on its services, and back again. */
import type { Command } from 'commander';
import { openCib } from '../../../admin/open-cib.ts';
import { changeCib } from '../../../client/change-cib.ts';
import type { CibSource } from '../../../client/cib-source.ts';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { findById, setAttribute } from '../../../core/cib/edit.ts';
import { fail, succeed } from '../../common/report.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

export function addManage(program: Command, session: Session): void {
  add(program, session, 'unmanage', 'keep hands off a group that runs here, while you work on its services');
  add(program, session, 'manage', 'the work is done: watch the group again, and start what has stopped');
}

function add(program: Command, session: Session, verb: 'unmanage' | 'manage', description: string): void {
  const command = program
    .command(verb)
    .argument('<group>', 'group key as "pairbeat status" shows it')
    .description(description);
  withCommonOptions(command).action(async (group: string, options: CommonOptions) => {
    const invocation = invocationOf(session, verb, options);
    const directories = directoriesOf(session, options);
    const cib = await openCib({ environment: {}, directories });
    // Only crm mode has a configuration that lives.
    const isCrm = cib.ok && cib.value.isLive;
    const answer = isCrm ? await commit(cib.value, verb, group) : await ask(directories.runDir, verb, { group });
    if (!answer.ok) return session.finish(fail(invocation, answer.problem));
    session.finish(succeed(invocation, { group }, () => (isCrm ? crmAnswers : answers)[verb](group)));
  });
}

/** In crm mode the policy has to know of it, on both nodes: it stands in the configuration until it is taken back. */
function commit(source: CibSource, verb: string, id: string): Promise<Result<unknown>> {
  return changeCib(source, `pairbeat ${verb}`, (cib) => {
    if (findById(cib, id) === undefined) return failure('crm-no-such-object', { id, kind: 'resource' });
    return success(setAttribute(cib, id, 'meta', 'is-managed', String(verb === 'manage')));
  });
}

const crmAnswers = {
  unmanage: (id: string): string => `${id} is unmanaged: the cluster neither stops nor starts nor moves it.
When done:
  pairbeat manage ${id}
`,
  manage: (id: string): string => `${id} is managed again.\n`,
} as const;

/** What it means, and what it does not: the one chance to say so before somebody relies on it. */
const answers = {
  unmanage: (group: string): string => `${group} is unmanaged: not monitored, not restarted, not handed over.
Its services may be stopped and started by hand now. When done:
  pairbeat manage ${group}
It still moves if this node dies, is stopped ("heartbeat -k", shutdown) or has to
yield after a split: then it is stopped here and started on the other node.
Unlike maintenance in crm mode, it does not survive "systemctl stop heartbeat",
"systemctl restart heartbeat" or a stalled daemon. "heartbeat -R" keeps it running.
`,
  manage: (group: string): string => `${group} is managed again.
Its real state is being asked: what has stopped is started.
`,
} as const;
