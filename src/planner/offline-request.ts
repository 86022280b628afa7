/**
 * Handles one CIB request while the cluster is stopped. A tool such as `crm` then starts the planner program for a
 * single request, which is read from standard input and applied to this node's configuration store. The reply, written
 * to standard output, has no status section.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler.
 */
import { createInterface } from 'node:readline';
import { failure, type Result } from '../core/base/result.ts';
import { lockDirectory } from '../io/files/directory-lock.ts';
import { createPlainFiles } from '../io/files/plain-files.ts';
import { preparePrivateDirectory } from '../io/files/private-directory.ts';
import { findUserName } from '../io/system/users.ts';
import { readCibQuestion } from '../protocol/cib-messages.ts';
import { CibService } from './cib-service.ts';
import { ConfigurationManager } from './configuration-manager.ts';

/** How long to wait for the store's lock, which a stopping cluster or another tool may hold. */
const lockTimeoutMs = 5000;

export async function answerFromDisk(directory: string, node: string): Promise<void> {
  const lines = createInterface({ input: process.stdin });
  for await (const line of lines) {
    const result = await answerOne(directory, node, line);
    process.stdout.write(`${JSON.stringify(result)}\n`);
    break;
  }
}

async function answerOne(directory: string, node: string, line: string): Promise<Result<unknown>> {
  const request = readCibQuestion(line);
  if (request === undefined) return failure('frame-malformed', { bytes: line.length });
  const prepared = preparePrivateDirectory(directory);
  if (!prepared.ok) return prepared;
  // The lock is never released here. The kernel does that when this process exits after its one request.
  const lock = await lockDirectory(directory, lockTimeoutMs);
  if (lock === undefined) return failure('configuration-locked', { directory });
  // Without a daemon, nobody needs to hear of a new configuration or a problem, and there is no peer to send to.
  const ignore = (): void => {};
  const manager = new ConfigurationManager(createPlainFiles(directory), {
    changed: ignore,
    problem: ignore,
    send: ignore,
  });
  // This loads the stored configuration. `store` stays undefined if the directory cannot be used.
  await manager.open({ node });
  if (manager.store === undefined) return failure('configuration-unreadable');
  const service = new CibService({
    store: manager.store,
    commit: (candidate) => manager.commit(candidate),
    // The time until a commit made with `--confirm` is rolled back.
    confirmationLeftMs: () => manager.confirmationLeftMs,
    // No daemon runs, so there is no state of the nodes from which to build a status section.
    situation: () => Promise.resolve(undefined),
    withStatus: (cib) => cib,
    nodes: [],
    now: () => new Date().toISOString(),
  });
  const uid = process.geteuid?.() ?? 0;
  // Write access to the directory is already equivalent to root, so the caller is not limited as an operator would be.
  const answer = await service.answer(request, { name: findUserName(uid) ?? `uid ${uid}`, isRoot: true });
  // This waits until the store has finished writing.
  await manager.close();
  return answer;
}
