/**
 * The process of an instance manager: it serves the socket, and ends when its resource is gone. An unexpected error ends
 * it too, and the agent's next monitor starts another. The server is not affected by that.
 */

import { rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import type { AgentResult } from '../../../resource-agents/context.ts';
import { failed, notInstalled, notRunning } from '../../../resource-agents/define-agent.ts';
import { markerNames } from '../../../resource-agents/postgresql/markers.ts';
import { type ActionReply, type ActionRequest, parseActionRequest } from '../../core/agent-kit/resident.ts';
import { withinMs } from '../../io/system/within.ts';
import { defaultDirectories } from '../../protocol/directories.ts';
import { managerSocket, parseManagerRequest } from '../../protocol/postgresql.ts';
import type { ServerProblem } from '../server/types.ts';
import { Actions } from './actions.ts';
import { type ClusterLink, createClusterLink } from './cluster-link.ts';
import { answerCommand } from './commands.ts';
import { Instance } from './instance.ts';
import type { ManagerParts } from './parts.ts';
import { createParts } from './real-parts.ts';

const replyMs = 1000;
const requestMax = 262_144;
const resultsMax = 16;
const logLinesMax = 50;
const logLineMax = 2000;
const unusedMs = 30_000;

export function runManager(resource: string, environment: NodeJS.ProcessEnv): void {
  const runDir = environment['PAIRBEAT_RUN_DIR'] ?? defaultDirectories.runDir;
  const stateDir = environment['PAIRBEAT_STATE_DIR'] ?? defaultDirectories.stateDir;
  const link = createClusterLink({ runDir, stateDir }, resource, () => void opened?.instance.round());
  const results = new Map<number, Promise<AgentResult>>();
  const lines: ActionReply['log'] = [];
  const log: ManagerParts['log'] = (level, text) => {
    if (lines.push({ level, text: text.slice(0, logLineMax) }) > logLinesMax) lines.shift();
  };
  let opened: { readonly instance: Instance; readonly actions: Actions } | undefined;
  let opening: Promise<Actions | ServerProblem> | undefined;

  async function open({ parameters }: ActionRequest): Promise<Actions | ServerProblem> {
    const parts = await createParts(parameters, { stateDir, runDir }, { resource, link, log });
    if (!parts.ok) {
      opening = undefined;
      return parts.problem;
    }
    const instance = await Instance.open(parts.value);
    opened = { instance, actions: new Actions(instance) };
    return opened.actions;
  }

  async function perform(request: ActionRequest): Promise<AgentResult> {
    opening ??= open(request);
    const actions = await opening;
    if (actions instanceof Actions) return actions.run(request);
    return request.type === 'monitor' && link.marker('pgdata') === undefined ? notRunning : resultOf(actions);
  }

  async function answer(line: string): Promise<unknown> {
    const command = parseManagerRequest(line);
    if (command.ok) return opened && answerCommand(opened.instance, command.value);
    const request = parseActionRequest(line);
    if (!request.ok) return undefined;
    const { id } = request.value;
    const pending = results.get(id) ?? perform(request.value);
    results.delete(id);
    results.set(id, pending);
    for (const old of [...results.keys()].slice(0, -resultsMax)) results.delete(old);
    return { ...(await withinMs(replyMs, pending)), log: lines.splice(0) };
  }

  const path = managerSocket(runDir, resource);
  rmSync(path, { force: true });
  const server = createServer((socket) => serve(socket, answer)).listen(path);
  server.maxConnections = 32;
  exitWhenUnused(link, resource);
}

/** An I/O error says nothing about what is installed. */
export const resultOf = ({ code, message }: ServerProblem): AgentResult =>
  code === 'system-error' || code === 'no-space'
    ? failed(`The files of the database cannot be read: ${message} Check their volume and their owner.`)
    : notInstalled(message);

function serve(socket: Socket, answer: (line: string) => Promise<unknown>): void {
  let text = '';
  socket.setEncoding('utf8').setTimeout(unusedMs, () => socket.destroy());
  socket.on('error', () => undefined);
  socket.on('data', (chunk: string) => {
    if (text.endsWith('\n') || text.length > requestMax) return void socket.destroy();
    text += chunk;
    if (text.endsWith('\n')) void answer(text).then((reply) => socket.end(`${JSON.stringify(reply ?? {})}\n`));
  });
}

/** No stop follows a probe that finds nothing, or the deletion of an unmanaged resource. */
function exitWhenUnused(link: ClusterLink, resource: string): void {
  let wasUnused = false;
  setInterval(() => {
    const isDeleted = link.facts()?.instances.every(({ name }) => name !== resource) === true;
    const isUnused = isDeleted || link.marker('pgdata') === undefined;
    if (isUnused && wasUnused) {
      for (const name of markerNames) link.setMarker(name, undefined);
      // The signal also ends a rewind or copy in this process group.
      process.kill(-process.pid, 'SIGKILL');
    }
    wasUnused = isUnused;
  }, unusedMs);
}
