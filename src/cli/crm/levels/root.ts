/**
 * The top level of the crm shell: the commands that are typed directly after `crm`, such as `status`, `doctor` and
 * `undo`. This file has their table, and implements `explain`, `doctor` and `verify`.
 *
 * The shell checks a command's arguments against its `syntax`, or else its `usage`, before it calls `run`.
 * `call.answer` prints a result (its data with `--json`, otherwise its text), and `call.refuse` prints a failure. Both
 * return the exit code. A command with `hasNoDryRun` cannot preview its effect, so the shell does not run it under
 * `--dry-run`.
 */

import { requireNode } from '../../../admin/nodes.ts';
import { previewCluster } from '../../../admin/preview/preview.ts';
import { ask } from '../../../client/connection.ts';
import { checkLimits, fileLimits } from '../../../core/cib/limits/limits.ts';
import { validateCib } from '../../../core/cib/validate.ts';
import { describe } from '../../../messages/catalogue.ts';
import { withLocalCommands } from '../../../messages/in-container.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call, Level } from '../context/command.ts';
import { fitToTerminal } from '../context/output.ts';
import { type Finding, prepareCheck } from '../doctor/checked-configuration.ts';
import { runDoctorRules } from '../doctor/doctor.ts';
import { clusterFindings, statusUnknown, withClusterFindings } from '../doctor/running-cluster.ts';
import { haresourcesStatus } from '../haresources-mode.ts';
import { absentPeer } from '../preview/absent-peer.ts';
import { explainPlacement, explanationText } from '../preview/explanation.ts';
import { liveResources, replicationSentences } from '../preview/replication.ts';
import { confirm, rollBackUnlessConfirmed, undoCommits } from './confirm.ts';
import { moveCommand } from './move.ts';
import { status, statusSyntax } from './status.ts';
import { supportReport } from './support-report.ts';
import { whatIf } from './what-if.ts';

export const root: Level = {
  name: '',
  summary: 'show and check the state of the cluster',
  commands: [
    {
      keyword: 'status',
      aliases: ['st'],
      usage:
        '[full] [bynode] [inactive] [ops] [timing] [failcounts] [verbose] [quiet] [xml] [simple] [noheaders] [detail] [brief]',
      syntax: statusSyntax,
      summary: 'show nodes, resources and failures, as crm_mon does',
      examples: ['status', 'status bynode inactive'],
      run: status,
    },
    {
      keyword: 'explain',
      aliases: ['why'],
      usage: 'RESOURCE [--on NODE]',
      syntax: { forms: ['RESOURCE'], options: [{ names: ['--on'], takesValue: true }] },
      summary: 'explain why a resource runs where it does or is stopped, and what to do about it',
      examples: ['explain web', 'explain web --on beta'],
      run: explainResource,
    },
    whatIf,
    moveCommand,
    {
      keyword: 'doctor',
      usage: '',
      summary: 'check the configuration for common causes of outages, and suggest a fix for each',
      examples: ['doctor'],
      run: doctor,
    },
    {
      keyword: 'verify',
      usage: '',
      summary: 'validate the configuration; print nothing if it is valid',
      examples: ['verify'],
      run: verify,
    },
    {
      keyword: 'undo',
      usage: '[COUNT]',
      // The second form is for the process that `commit --confirm` leaves behind. It waits, and then undoes the commit
      // that TOKEN identifies unless it has been confirmed. Its COUNT is the delay in milliseconds.
      syntax: { forms: ['[COUNT]', '--unconfirmed TOKEN COUNT'] },
      summary: 'undo your last configuration changes',
      examples: ['undo', 'undo 2'],
      run: (call) => {
        const [first, token = '', afterMs = '0'] = call.words;
        if (first === '--unconfirmed') return rollBackUnlessConfirmed(call, token, Number(afterMs));
        const count = Number(first ?? '1');
        return undoCommits(call, (entries) => (count >= 1 && count <= entries.length ? entries.slice(-count) : []));
      },
    },
    {
      keyword: 'confirm',
      usage: '',
      hasNoDryRun: true,
      summary: 'keep a change that was committed with --confirm',
      examples: ['confirm'],
      run: confirm,
    },
    supportReport,
  ],
};

async function explainResource(call: Call): Promise<number> {
  const [name = ''] = call.words;
  const [nodeName] = call.options.get('--on') ?? [];
  const snapshot = await call.context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  // This runs the scheduler without changing anything.
  const preview = previewCluster(snapshot.value.cib);
  if (!preview.ok) return call.refuse(preview.problem);
  const node = nodeName === undefined ? undefined : requireNode(snapshot.value.cib, nodeName);
  if (node?.ok === false) return call.refuse(node.problem);
  const placement = explainPlacement(preview.value, name, node?.value.uname);
  if (placement === undefined)
    return call.refuse({ code: 'crm-no-such-object', fields: { id: name, kind: 'resource' } });
  const sentence = [placement.sentence, ...replicationSentences(await liveResources(call), name)].join(' ');
  const explanation = { ...placement, sentence };
  // The daemon does not start resources that may still run on an absent peer, whatever the scheduler plans.
  // `absentPeer` returns the daemon's alarm about that, if there is one. Its text names the resources and says what to
  // do.
  const absent = await absentPeer(call.context);
  if (absent === undefined)
    return call.answer({ ...explanation }, fitToTerminal(call.context, explanationText(explanation)));
  const text = `${absent.alarm}\nUntil then, these resources do not move. The scheduler's plan for afterwards:\n`;
  return call.answer(
    { ...explanation, heldBack: absent.alarm },
    fitToTerminal(call.context, text + explanationText(explanation)),
  );
}

/** A finding of `doctor` names its subject (`about`), what is wrong (`reason`) and what to do (`fix`). */
const notRunning: Finding = {
  id: 'not-running',
  severity: 'warning',
  about: 'cluster',
  reason: 'The cluster is not running on this node. The other findings are about its stored configuration.',
  fix: withLocalCommands('systemctl start heartbeat'),
};

/** Checks the CIB for risky settings. On a running cluster, it adds findings from the daemon's status. */
async function doctor(call: Call): Promise<number> {
  const { context } = call;
  // This loads the daemon's parsers, which the other commands do not need.
  const programs = async (): Promise<Finding[]> =>
    (await import('../doctor/programs.ts')).localProgramFindings(context.system.directories);
  // Haresources mode has no CIB to judge.
  const withoutCib = await haresourcesStatus(context);
  if (withoutCib !== undefined) return printFindings(call, [...clusterFindings(withoutCib), ...(await programs())]);
  const snapshot = await context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  // `prepareCheck` collects what the rules examine. `askAgent` reads the meta-data of an installed agent.
  let findings = runDoctorRules(prepareCheck(snapshot.value.cib, context.system.askAgent));
  const source = await context.source();
  // `isStored`: the daemon is down, and this is the CIB on its disk. `isLive`: the running cluster serves it.
  if (source.ok && source.value.isStored) findings = [...findings, notRunning];
  if (source.ok && source.value.isLive) {
    const pair = await ask(context.system.directories.runDir, 'status', {});
    findings = pair.ok ? withClusterFindings(findings, pair.value) : [...findings, statusUnknown(pair.problem)];
    findings = [...findings, ...(await programs())];
  }
  return printFindings(call, findings);
}

function printFindings(call: Call, findings: readonly Finding[]): number {
  const code = findings.some(({ severity }) => severity === 'error') ? exitCodes.error : exitCodes.ok;
  const blocks = findings.map(
    ({ id, severity, about, reason, fix }) =>
      `${severity}: ${about} [${id}]\n  ${reason}\n${fix === '' ? '' : `  -> ${fix}\n`}`,
  );
  const text = findings.length === 0 ? 'No problems found.\n' : fitToTerminal(call.context, blocks.join(''));
  return call.answer({ findings }, text, code);
}

async function verify(call: Call): Promise<number> {
  const snapshot = await call.context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const limited = checkLimits(snapshot.value.root, fileLimits);
  if (!limited.ok) return call.refuse(limited.problem);
  const findings = validateCib(snapshot.value.cib);
  const errors = findings.filter(({ severity }) => severity === 'error');
  const code = errors.length === 0 ? exitCodes.ok : exitCodes.configuration;
  const lines = findings.map(
    (finding) => `${finding.severity === 'error' ? 'ERROR' : 'WARNING'}: ${describe(finding).what}\n`,
  );
  return call.answer({ findings }, lines.join(''), code);
}
