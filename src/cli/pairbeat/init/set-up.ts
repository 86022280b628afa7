/** Connects `pairbeat init` to both hosts, supplies it with the drill and the witness, and prints its result. */

import { openClientView } from '../../../admin/drill/client-view.ts';
import { openDrill } from '../../../admin/drill/open-drill.ts';
import { recordDrill } from '../../../admin/drill/record-drill.ts';
import { type DrillParts, type Move, runDrill } from '../../../admin/drill/run-drill.ts';
import { setHealthFailover } from '../../../admin/health-failover.ts';
import { echoProbe } from '../../../admin/local/echo-probe.ts';
import { awaitService } from '../../../admin/procedures/init/await-service.ts';
import { openHost, type RemoteHost } from '../../../admin/procedures/init/channel.ts';
import { connectHere, connectOverSsh } from '../../../admin/procedures/init/connect.ts';
import { recordAsNew, waitingNotes } from '../../../admin/procedures/init/data-choices.ts';
import { docsNote } from '../../../admin/procedures/init/docs-note.ts';
import { type Both, clusterPort, type Host } from '../../../admin/procedures/init/host.ts';
import { awaitJoin } from '../../../admin/procedures/init/pairing.ts';
import { filesOf } from '../../../admin/procedures/init/plan.ts';
import { type InitOutcome, type InitParts, runInit } from '../../../admin/procedures/init/run-init.ts';
import { unicastLines } from '../../../admin/procedures/init/unicast-lines.ts';
import type { RunProblem, RunResult } from '../../../admin/procedures/runner/run-procedure.ts';
import { type AddOptions, addWitness } from '../../../admin/procedures/witness/add.ts';
import { connectedNode } from '../../../admin/procedures/witness/remote-node.ts';
import { checkServer } from '../../../admin/procedures/witness/secure-server.ts';
import { checkReadiness } from '../../../admin/readiness.ts';
import { chooseRequests, nodeAsker, noRequestText, storeRequests } from '../../../admin/requests.ts';
import { setUnitGuard } from '../../../admin/unit-guard.ts';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { UnitRequest } from '../../../core/network/client-request.ts';
import { describe, describeLine, describeWithAdvice } from '../../../messages/catalogue.ts';
import { defaultDirectories, directoriesFrom } from '../../../protocol/directories.ts';
import { fail, type Invocation, succeed, warn } from '../../common/report.ts';
import { askSecret } from '../../common/secret-prompt.ts';
import { wrap } from '../../common/text.ts';
import { recordOf } from '../drill/drill-text.ts';
import { judgeLinks } from '../link-test/link-test-text.ts';
import { readCredentialOptions } from '../witness/credential-options.ts';
import type { InitFlags } from './flags.ts';
import { joinText, outcomeText, planText, rollbackTexts } from './init-text.ts';
import { type Arguments, type Ask, askLine, readArguments } from './request.ts';

interface Call {
  readonly invocation: Invocation;
  readonly flags: InitFlags;
  readonly request: Arguments;
  readonly given: AddOptions['given'];
  readonly question: Ask | undefined;
  readonly progress: (line: string) => void;
  /** Receives the measurements of the drill. */
  readonly moves: Move[];
  /** Receives the requests that were stored. */
  readonly requests: UnitRequest[];
}

const { runDir } = defaultDirectories;
const drillTimeoutMs = 300_000;

export async function setUp(invocation: Invocation, peer: string | undefined, flags: InitFlags): Promise<number> {
  const { terminal, json } = invocation;
  if (flags.printLinks) {
    const lines = await unicastLines({ ...terminal, host: peer ?? '' }, flags.interface ?? []);
    return lines.ok
      ? succeed(invocation, { lines: lines.value }, () => `${lines.value.join('\n')}\n`)
      : fail(invocation, lines.problem);
  }
  const isRoot = process.getuid?.() === 0;
  const mayAsk = process.stdin.isTTY && isRoot && !json && !flags.yes;
  const question = mayAsk ? (text: string) => askLine(text, terminal.interrupted) : undefined;
  const request = await readArguments(peer, flags, question);
  if (!request.ok) return fail(invocation, request.problem);
  if (!isRoot) return fail(invocation, { code: 'init-needs-root', fields: {} });
  if (JSON.stringify(directoriesFrom({}, terminal.environment)) !== JSON.stringify(defaultDirectories))
    return fail(invocation, { code: 'init-other-directories', fields: {} });
  const given = await readCredentialOptions(flags, terminal);
  if (!given.ok) return fail(invocation, given.problem);
  const progress = (line: string): void => {
    if (!json) terminal.out(wrap(line.trim(), terminal.columns, '      ', line.startsWith(' ') ? '  ' : ''));
  };
  const call: Call = {
    invocation,
    flags,
    request: request.value,
    given: given.value,
    question,
    progress,
    moves: [],
    requests: [],
  };
  const result = await connectAndRun(call);
  return result.ok ? report(call, result.value) : reportFailure(invocation, result.problem);
}

async function connectAndRun(call: Call): Promise<RunResult<InitOutcome>> {
  const here = await connectHere(call.invocation.terminal.environment['PATH']);
  if (!here.ok) return here;
  const opened = [here.value];
  try {
    const there = await connectPeer(call, here.value.steps);
    if (!there.ok) return there;
    opened.push(there.value);
    if (there.value.version !== here.value.version)
      return failure('init-peer-version', { host: call.request.peer, version: `version ${there.value.version}` });
    return await runInit(call.request, partsOf(call, [here.value.steps, there.value.steps]));
  } finally {
    await Promise.all(opened.map((host) => host.close()));
  }
}

async function connectPeer({ invocation, flags, request, progress }: Call, here: Host): Promise<Result<RemoteHost>> {
  const { terminal, json } = invocation;
  if (flags.ssh) {
    progress(`Connecting to ${request.peer} with ssh ...`);
    const askPassword = process.stdin.isTTY ? (text: string) => askSecret(text, terminal) : undefined;
    return connectOverSsh({ ...terminal, host: request.peer, askPassword });
  }
  const networks = await here.networks();
  if (!networks.ok) return networks;
  const socket = await awaitJoin({ port: clusterPort }, terminal.interrupted, (code) =>
    terminal[json ? 'error' : 'out'](joinText(request, networks.value, code)),
  );
  if (!socket.ok) return socket;
  const host = await openHost({ input: socket.value, output: socket.value });
  return host === undefined ? failure('init-connection-lost') : success(host);
}

function partsOf(call: Call, hosts: Both<Host>): InitParts {
  const { invocation, flags, request, given, question, progress } = call;
  const { terminal, json } = invocation;
  const { interrupted } = terminal;
  const { server } = request;
  const peerSteps = connectedNode(request.peer, hosts[1].witness);
  return {
    hosts,
    interrupted,
    progress,
    isDryRun: flags.dryRun === true,
    judge: judgeLinks,
    warn: (problem) => warn(invocation, `the undo on ${problem.node} is incomplete. ${describe(problem).what}`),
    noteKept: (node, folder) => warn(invocation, describeLine({ code: 'init-files-kept', fields: { node, folder } })),
    showPlan: (plan, steps) => (json ? undefined : terminal.out(planText(terminal.columns, plan, steps))),
    confirm: async (text) => flags.yes === true || /^y(es)?$/i.test((await question?.(`${text} [y/N] `)) ?? ''),
    awaitService: () => awaitService(runDir, interrupted),
    guardUnits: async (units) => {
      const recorded = await recordAsNew(runDir, units);
      if (!recorded.ok) return recorded;
      const [guard, health] = await Promise.all([setUnitGuard(runDir, true), setHealthFailover(runDir, true)]);
      // A stored list, even an empty one, tells `pairbeat upgrade` that the requests were chosen.
      await storeRequests(runDir, []);
      return guard.ok ? health : guard;
    },
    addRequests: (planned, nodes, services) => addRequests(call, planned, nodes, services),
    drill: flags.drill ? () => drill(interrupted, call) : undefined,
    checkWitness: server && (() => checkServer(server, { ...server, given })),
    addWitness:
      server &&
      (({ watchdog, securesWitness = false }) =>
        addWitness({
          ...server,
          runDir,
          given,
          watchdog,
          maySecure: async () => securesWitness,
          peerSteps,
          interrupted,
          isLocal: false,
          localCommand: () => '',
          progress: (line) => progress(`  ${line}`),
          warn: (line) => warn(invocation, line),
        })),
  };
}

async function addRequests(
  { invocation, flags: { url }, progress, requests }: Call,
  planned: readonly UnitRequest[],
  nodes: readonly string[],
  services: readonly string[],
): Promise<Result<unknown>> {
  // A unit that has not answered before may have no port at all.
  const wait = planned.length > 0 ? { awaited: planned, waitMs: 30_000 } : { waitMs: 5000 };
  const chosen = await chooseRequests(nodeAsker(runDir), nodes, {
    url,
    ...wait,
    interrupted: invocation.terminal.interrupted,
  });
  if (chosen.ok) requests.push(...chosen.value);
  for (const request of requests) progress(`  ${request.unit} answers ${request.url}`);
  if (requests.length === 0 && url !== undefined)
    return chosen.ok ? failure('request-none-found', { unit: 'any unit' }) : chosen;
  for (const unit of services) if (!requests.some((one) => one.unit === unit)) progress(`  ${noRequestText(unit)}`);
  if (requests.length + services.length === 0) return success(undefined);
  const stored = await storeRequests(runDir, requests, services);
  return requests.length > 0 ? stored : success(undefined);
}

async function drill(interrupted: AbortSignal, { invocation, flags, progress, moves }: Call): Promise<Result<unknown>> {
  const checked = await checkReadiness(runDir);
  if (checked.ok && checked.value.nodes.some(({ findings }) => findings.some(({ folder }) => folder)))
    return success(progress('  The drill is left out, because a unit has data on one host only.'));
  const opened = await openDrill(runDir, undefined, drillTimeoutMs);
  if (!opened.ok) return opened;
  const { plan } = opened.value;
  const onMove = (from: string, to: string): void => progress(`  Moving from ${from} to ${to} ...`);
  const clientsOf: DrillParts['clientsOf'] =
    flags.request === false ? undefined : (round) => openClientView(nodeAsker(runDir), round);
  const parts = { ...opened.value, probe: echoProbe, timeoutMs: drillTimeoutMs, interrupted, onMove };
  const result = await runDrill({ ...parts, clientsOf }, plan.rounds);
  // A request that nobody has asked for must not fail the command, because a firewall may be opened only afterwards.
  const unanswered =
    flags.url === undefined && result.isRestored
      ? result.problems.find(({ code }) => code === 'drill-service-silent')
      : undefined;
  if (unanswered !== undefined)
    warn(
      invocation,
      `${describeWithAdvice(unanswered)} Then run "pairbeat drill". The drill is now repeated without requests.`,
    );
  const measured = unanswered === undefined ? result : await runDrill(parts, plan.rounds);
  const [problem] = measured.problems;
  if (problem !== undefined) return failure('init-drill-failed', { reason: describe(problem).what });
  moves.push(...measured.moves);
  const recorded = await recordDrill(runDir, recordOf(plan, echoProbe, result), echoProbe, result);
  return recorded.ok ? awaitService(runDir, interrupted) : recorded;
}

async function report({ invocation, request, moves, requests }: Call, result: InitOutcome): Promise<number> {
  if (result.outcome === 'already-set-up' && request.url !== undefined)
    warn(invocation, 'the requests of an existing pair stay as they are. "pairbeat request" shows and changes them.');
  // The nodes were last checked before their start at boot was enabled.
  if (result.outcome === 'set-up') await checkReadiness(runDir);
  const answer = result.outcome.endsWith('set-up') ? await ask(runDir, 'status', {}) : undefined;
  const status = answer?.ok ? answer.value : undefined;
  const data = {
    ...result,
    changed: result.outcome === 'set-up',
    ...('plan' in result && { files: filesOf(result.plan) }),
    ...(result.outcome === 'set-up' && { requests }),
    ...(moves.length > 0 && { drill: { moves } }),
    ...(status && { protection: status.protection, verdict: status.cluster?.verdict }),
  };
  const { columns, environment } = invocation.terminal;
  const usesSudo = Number(environment['SUDO_UID']) > 0;
  const notes = waitingNotes(status).map((note) => wrap(note, columns, ''));
  const text = outcomeText(columns, result, moves, usesSudo, status) + notes.join('');
  return succeed(invocation, data, () => text + docsNote(text));
}

function reportFailure(invocation: Invocation, { code, fields, node, rollback }: RunProblem): number {
  const { terminal, json, request } = invocation;
  if (json)
    return fail(invocation, {
      code,
      fields: { ...fields, ...(node && { onNode: node }), rollback: rollback ?? 'none' },
    });
  const exitCode = fail(
    { ...invocation, request: node === undefined ? request : `${request}, on ${node}` },
    { code, fields },
  );
  terminal.error(docsNote(describe({ code, fields }).advice));
  if (rollback !== 'kept') terminal.error(wrap(rollbackTexts[rollback ?? 'none'], terminal.columns, ''));
  return exitCode;
}
