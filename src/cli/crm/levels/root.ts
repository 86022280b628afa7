/** The first level: how the cluster is, why, and what if. */

import { previewCluster } from '../../../admin/preview/preview.ts';
import { ask } from '../../../client/connection.ts';
import { validateCib } from '../../../core/cib/validate.ts';
import { describe } from '../../../messages/catalogue.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call, Level } from '../context/command.ts';
import { fitToTerminal } from '../context/output.ts';
import { type Finding, prepareCheck } from '../doctor/checked-configuration.ts';
import { runDoctorRules } from '../doctor/doctor.ts';
import { withClusterFindings } from '../doctor/running-cluster.ts';
import { absentPeer } from '../preview/absent-peer.ts';
import { explainPlacement, explanationText } from '../preview/explanation.ts';
import { confirm, rollBackUnlessConfirmed, undoCommits } from './confirm.ts';
import { move } from './move.ts';
import { status } from './status.ts';
import { supportReport } from './support-report.ts';
import { whatIf } from './what-if.ts';

export const root: Level = {
  name: '',
  summary: 'how the cluster is',
  commands: [
    {
      keyword: 'status',
      aliases: ['st'],
      usage:
        '[full] [bynode] [inactive] [ops] [timing] [failcounts] [verbose] [quiet] [xml] [simple] [noheaders] [detail] [brief]',
      summary: 'nodes, resources, failures: what crm_mon shows',
      examples: ['status', 'status bynode inactive'],
      run: status,
    },
    {
      keyword: 'explain',
      aliases: ['why'],
      usage: 'RESOURCE [--on NODE]',
      summary: 'why a resource is where it is, or does not run, and what to do about it',
      examples: ['explain web', 'explain web --on beta'],
      run: explainResource,
    },
    whatIf,
    {
      keyword: 'move',
      usage: 'RESOURCE [NODE] [--sticky|--for TIME]',
      summary: 'moves a resource once, and leaves nothing behind',
      examples: ['move web', 'move web beta'],
      run: move,
    },
    {
      keyword: 'doctor',
      usage: '',
      summary: 'looks for the mistakes that pairs are lost by; each with its reason and the command that mends it',
      examples: ['doctor'],
      run: doctor,
    },
    {
      keyword: 'verify',
      usage: '',
      summary: 'whether the configuration is valid; nothing is said when it is',
      examples: ['verify'],
      run: verify,
    },
    {
      keyword: 'undo',
      usage: '[COUNT]',
      summary: 'takes the last changes of the configuration back',
      examples: ['undo', 'undo 2'],
      run: (call) => {
        const [first, token = '', afterMs = '0'] = call.words;
        if (first === '--unconfirmed') return rollBackUnlessConfirmed(call, token, Number(afterMs));
        const count = Number(first ?? '1');
        if (!Number.isInteger(count) || count < 1) return call.misuse('It takes a number of changes');
        return undoCommits(call, (_, fromEnd) => fromEnd === count);
      },
    },
    {
      keyword: 'confirm',
      usage: '',
      summary: 'a change that was committed with --confirm is to stay',
      examples: ['confirm'],
      run: confirm,
    },
    supportReport,
  ],
};

async function explainResource(call: Call): Promise<number> {
  const at = call.words.indexOf('--on');
  const node = at < 0 ? undefined : call.words[at + 1];
  const [name] = call.words.filter((_, index) => at < 0 || (index !== at && index !== at + 1));
  if (name === undefined || (at >= 0 && node === undefined))
    return call.misuse('It takes a resource, and a node behind --on');
  const snapshot = await call.context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const preview = previewCluster(snapshot.value.cib);
  if (!preview.ok) return call.refuse(preview.problem);
  const nodes = preview.value.simulation.decision.cluster.nodes.map((each) => each.name);
  if (node !== undefined && !nodes.includes(node))
    return call.refuse({ code: 'crm-no-such-object', fields: { id: node, kind: 'node' } });
  const why = explainPlacement(preview.value, name, node);
  if (why === undefined) return call.refuse({ code: 'crm-no-such-object', fields: { id: name, kind: 'resource' } });
  const absent = await absentPeer(call.context);
  if (absent === undefined) return call.answer({ ...why }, fitToTerminal(call.context, explanationText(why)));
  const text = `${absent.alarm}\nUntil then, these resources do not move. The scheduler's plan for afterwards:\n`;
  return call.answer({ ...why, heldBack: absent.alarm }, fitToTerminal(call.context, text + explanationText(why)));
}

const notRunning: Finding = {
  id: 'not-running',
  severity: 'warning',
  about: 'cluster',
  reason: 'No cluster runs on this node: everything else here is about the configuration that it keeps.',
  fix: 'systemctl start heartbeat',
};

async function doctor(call: Call): Promise<number> {
  const { context } = call;
  const snapshot = await context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  let found = runDoctorRules(prepareCheck(snapshot.value.cib, context.system.askAgent));
  const source = await context.source();
  if (source.ok && source.value.isStored) found = [...found, notRunning];
  if (source.ok && source.value.isLive) {
    const pair = await ask(context.system.directories.runDir, 'status', {});
    if (pair.ok) found = withClusterFindings(found, pair.value);
  }
  const code = found.some(({ severity }) => severity === 'error') ? exitCodes.error : exitCodes.ok;
  const blocks = found.map(
    ({ id, severity, about, reason, fix }) =>
      `${severity}: ${about} [${id}]\n  ${reason}\n${fix === '' ? '' : `  -> ${fix}\n`}`,
  );
  const text = found.length === 0 ? 'Nothing to object to.\n' : fitToTerminal(call.context, blocks.join(''));
  return call.answer({ findings: found }, text, code);
}

async function verify(call: Call): Promise<number> {
  const snapshot = await call.context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const findings = validateCib(snapshot.value.cib);
  const errors = findings.filter(({ severity }) => severity === 'error');
  const code = errors.length === 0 ? exitCodes.ok : exitCodes.configuration;
  const lines = findings.map(
    (finding) => `${finding.severity === 'error' ? 'ERROR' : 'WARNING'}: ${describe(finding).what}\n`,
  );
  return call.answer({ findings }, lines.join(''), code);
}
