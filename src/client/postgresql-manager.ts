/** Sends a command's request to the instance manager of a PostgreSQL resource on this node. */
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { pairFactsPath, parsePairFacts } from '../core/agent-kit/resident.ts';
import { failure, type Result } from '../core/base/result.ts';
import { type ManagerRequest, type ManagerStatus, managerSocket, parseManagerStatus } from '../protocol/postgresql.ts';

const timeoutMs = 30_000;
const replyMax = 65_536;

export function askManager(runDir: string, resource: string, request: ManagerRequest): Promise<Result<ManagerStatus>> {
  return new Promise((resolve) => {
    let text = '';
    let reason = 'it gave no answer';
    const socket = connect(managerSocket(runDir, runningName(runDir, resource))).setEncoding('utf8');
    socket.setTimeout(timeoutMs, () => socket.destroy());
    socket.on('data', (chunk: string) => {
      text += chunk;
      if (text.length > replyMax) socket.destroy();
    });
    socket.on('error', (error: NodeJS.ErrnoException) => {
      reason = error.code ?? error.message;
    });
    socket.on('close', () => {
      const status = parseManagerStatus(text);
      resolve(status.ok ? status : failure('postgresql-manager-unreachable', { resource, reason }));
    });
    socket.write(`${JSON.stringify(request)}\n`);
  });
}

/** A renamed resource keeps its former name until it stops. */
function runningName(runDir: string, resource: string): string {
  try {
    const facts = parsePairFacts(readFileSync(pairFactsPath(runDir), 'utf8'));
    return (facts.ok && facts.value.instances.find(({ id }) => id === resource)?.name) || resource;
  } catch {
    return resource;
  }
}
