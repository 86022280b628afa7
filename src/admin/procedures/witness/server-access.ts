/**
 * Talks to the witness for `pairbeat witness`: it tests the server, and deletes the pair's record. The credentials are
 * not installed at that point, so the client reads them from a private temporary folder.
 */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { credentialNames, type WitnessConfiguration } from '../../../core/config/runtime/witness.ts';
import { connectionProblem } from '../../../io/witness/connection-problem.ts';
import { forgetEtcd, inspectEtcd, markEtcd } from '../../../io/witness/etcd/administration.ts';
import { openWitness } from '../../../io/witness/open-witness.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { WitnessIdentity } from '../../../ports/witness.ts';
import type { Steps, WitnessAccess } from './steps.ts';

const timeoutMs = 5000;

export function testWitness(
  request: Steps['test']['request'],
  identity: WitnessIdentity,
): Promise<Result<Steps['test']['answer']>> {
  return withConfiguration<Steps['test']['answer']>(request, async (configuration) => {
    if (configuration.kind === 'qnetd') {
      const witness = openWitness(configuration, identity);
      const answer = await witness.ask('check', timeoutMs);
      witness.close();
      return answer.ok ? success({ warnings: [], serverId: answer.source?.id }) : answer;
    }
    const inspected = await inspectEtcd(configuration, identity, timeoutMs);
    if (!inspected.ok) return inspected;
    const { record, failedMembers } = inspected.value;
    // Many pairs call their nodes node1 and node2, so the names in the record do not show that it is this pair's.
    if (record !== undefined && !(record.isOurs && request.isOwnName))
      return failure('witness-name-taken', { name: configuration.name, nodes: record.nodes.join(', ') });
    // A member that does not answer may be a typing error, unless the pair has been using it.
    const [failed] = failedMembers;
    if (failed !== undefined && !request.isOwnName) return { ok: false, problem: failed };
    const clusters = request.marker === undefined ? 0 : await markEtcd(configuration, request.marker);
    if (clusters > 1) return failure('witness-different-clusters', { address: configuration.addresses.join(', ') });
    return success({ warnings: failedMembers.map((problem) => describe(problem).what), hasMarked: clusters === 1 });
  });
}

/** Finds out whether anything listens at a `HOST:PORT`, which needs no credentials. */
export async function testPort(address: string): Promise<Result<void>> {
  const colon = address.lastIndexOf(':');
  const socket = connect(Number(address.slice(colon + 1)), address.slice(0, colon).replace(/^\[|\]$/g, ''));
  const signal = AbortSignal.timeout(timeoutMs);
  try {
    await once(socket, 'connect', { signal });
    return success(undefined);
  } catch (error) {
    if (signal.aborted) return failure('witness-timeout', { address });
    return { ok: false, problem: connectionProblem(error as NodeJS.ErrnoException, address) };
  } finally {
    socket.destroy();
  }
}

export async function forgetPair(access: WitnessAccess, identity: WitnessIdentity): Promise<Result<object>> {
  if (access.witness.kind !== 'etcd') return success({});
  const forgotten = await withConfiguration(access, (configuration) => forgetEtcd(configuration, identity, timeoutMs));
  return forgotten.ok ? success({}) : forgotten;
}

async function withConfiguration<Value>(
  { witness, credentials }: WitnessAccess,
  use: (configuration: WitnessConfiguration) => Promise<Result<Value>>,
): Promise<Result<Value>> {
  const folder = mkdtempSync(join(tmpdir(), 'pairbeat-witness-'));
  try {
    for (const name of credentialNames) {
      const text = credentials[name];
      if (text !== undefined) writeFileSync(join(folder, name), text, { mode: 0o600 });
    }
    const result = await use({ ...witness, credentialsDirectory: folder });
    if (result.ok || result.problem.code !== 'witness-credentials-invalid') return result;
    // The user knows the file by the option that named it, and has never seen the temporary folder.
    const { path, reason = '' } = result.problem.fields;
    return failure('witness-option-file', { file: basename(String(path)), reason });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
