/**
 * `pairbeat unmanage` and `pairbeat manage`, which let an administrator work on a service without the cluster
 * interfering. In haresources mode the local daemon keeps the flag for a group. In crm mode the commands set the meta
 * attribute `is-managed`, exactly as `crm resource unmanage` and `crm resource manage` do.
 */
import type { Command } from 'commander';
import { changeCib } from '../../../admin/cib-session.ts';
import { openCib } from '../../../admin/open-cib.ts';
import { setManaged, stillUnmanaged } from '../../../admin/resource-options.ts';
import type { CibSource } from '../../../client/cib-source.ts';
import { ask } from '../../../client/connection.ts';
import { fail, type Invocation, printProblem, succeed } from '../../common/report.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

type Verb = 'unmanage' | 'manage';

export function addManage(program: Command, session: Session): void {
  addCommand(program, session, 'unmanage', 'stop managing a group or resource, so that you can work on it');
  addCommand(program, session, 'manage', 'manage a group or resource again, and start whatever has stopped');
}

function addCommand(program: Command, session: Session, verb: Verb, description: string): void {
  const command = program
    .command(verb)
    .argument('<group>', 'the group as "pairbeat status" shows it; in crm mode a resource or tag')
    .description(description);
  withCommonOptions(command).action(async (group: string, options: CommonOptions) => {
    const invocation = invocationOf(session, verb, options);
    const directories = directoriesOf(session, options);
    // The empty environment ignores `CIB_file`, because these commands are only for the running cluster.
    const cib = await openCib({ environment: {}, directories });
    // Only crm mode has a live CIB.
    if (cib.ok && cib.value.isLive) return session.finish(await runInCrmMode(invocation, cib.value, verb, group));
    const answer = await ask(directories.runDir, verb, { group });
    if (!answer.ok) return session.finish(fail(invocation, answer.problem));
    session.finish(succeed(invocation, { group }, () => haresourcesMessages[verb](group)));
  });
}

async function runInCrmMode(invocation: Invocation, source: CibSource, verb: Verb, id: string): Promise<number> {
  let unmanaged: readonly string[] = [];
  const committed = await changeCib(source, `pairbeat ${verb}`, (cib) => {
    const changed = setManaged(cib, [id], verb === 'manage');
    if (changed.ok && verb === 'manage') unmanaged = stillUnmanaged(changed.value, [id]);
    return changed;
  });
  if (!committed.ok) return fail(invocation, committed.problem);
  const { terminal, request, json } = invocation;
  const notice = committed.value?.notice;
  if (notice !== undefined && !json) terminal.error(`${request}: ${notice}\n`);
  if (unmanaged.length === 0) return succeed(invocation, { group: id }, () => crmMessages[verb](id));
  // Another setting, such as maintenance mode, still keeps these unmanaged. The commit itself has succeeded.
  printProblem(terminal, request, { code: 'crm-still-unmanaged', fields: { resources: unmanaged.join(', ') } });
  return succeed(invocation, { group: id }, () => '');
}

const crmMessages = {
  unmanage: (id: string): string => `${id} is unmanaged: the cluster does not start, stop or move it.
When done:
  pairbeat manage ${id}
`,
  manage: (id: string): string => `${id} is managed again.\n`,
} as const;

/**
 * The message for `unmanage` says when the cluster would still stop the group: at a failover, and when the daemon is
 * stopped or stalls. The administrator must know that before relying on the flag.
 */
const haresourcesMessages = {
  unmanage: (group: string): string => `${group} is unmanaged: not monitored, not restarted, not handed over.
You may now stop and start its services manually. When done:
  pairbeat manage ${group}
It still moves if this node dies, is stopped ("heartbeat -k", shutdown) or loses
a split brain. It is then stopped here and started on the peer.
Unlike maintenance in crm mode, it does not survive "systemctl stop heartbeat", "systemctl restart heartbeat" or a stalled daemon. "heartbeat -R" keeps it running.
`,
  manage: (group: string): string => `${group} is managed again.
Its resources are being probed, and those that have stopped will be started.
`,
} as const;
