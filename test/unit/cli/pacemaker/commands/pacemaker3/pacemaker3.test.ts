/**
 * `crm_resource`, `crm_attribute` and the small tools have the effect and the exit code that were recorded from
 * Pacemaker 3.0.0 (answers.ts), apart from the differences that are listed here with their reasons.
 */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { agentsOfThisMachine } from '../../../../../../src/bin/installed-agents.ts';
import { runCrmCommand } from '../../../../../../src/cli/common/pacemaker/command.ts';
import { crmCommands } from '../../../../../../src/cli/pacemaker/all-crm-commands.ts';
import { temporaryDirectory } from '../../../../../support/temporary-directory.ts';
import { run } from '../../../run-command.ts';
import { recordedAnswers, resultOf } from './answers.ts';

/** By reason, the commands that differ, each with Pairbeat's exit code. */
const differences: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  'Pairbeat answers as Pacemaker 2.1 does, whose version it reports': {
    'crm_resource -r derived -d fake': 0,
    'crm_resource -r site -m -d is-managed': 0,
    'crm_resource -r web -m -d resource-stickiness': 0,
    'crm_attribute -n cluster-name': 0,
    'crm_attribute -n missing -d none': 0,
  },
  'Pairbeat refuses a mistake, and changes nothing': {
    'crm_resource -r solo -m -p target-role -v sleepy': 64,
    'crm_resource -r solo -M -N beta -u soon': 64,
    'crm_resource -r solo -M -N beta --promoted': 64,
    'crm_resource -r solo -B -N alpha --promoted': 64,
    'crm_resource -r free -D -t group': 64,
    'crm_resource -r free -D -t thing': 64,
    'crm_attribute -n maintenance-mode -v perhaps': 64,
    'crm_attribute -t nonsense -n a -v 1': 64,
    'crm_attribute -N alpha -n site -l sometimes -v x': 64,
  },
  'Pairbeat does what was asked, where Pacemaker fails or does something else': {
    'crm_resource -r pair -W': 0,
    'crm_resource -r solo -B -N beta': 0,
    'crm_resource -r idle -U --promoted': 0,
    'crm_resource -r free -D': 0,
    'crm_attribute -n batch-limit -D': 0,
    'crm_attribute -t rsc_defaults -n migration-threshold -q': 0,
    'crm_attribute -t rsc_defaults -n resource-stickiness -v 100': 0,
    'crm_attribute -t rsc_defaults -n migration-threshold -v 1': 0,
    'crm_attribute -t rsc_defaults -n migration-threshold -D': 0,
    'crm_attribute -t op_defaults -n timeout -v 30s': 0,
    'crm_attribute -N alpha -n rack -v rack++': 0,
    'crm_attribute -N alpha -n rack -v rack+=4': 0,
    'crm_attribute -N beta -n rack -v value++': 0,
  },
  'Pairbeat does not support it': {
    'crm_resource -c': 3,
    'crm_attribute -N alpha -z -n cpu -l reboot -v 1': 64,
  },
};
const ownExitCodes = new Map(Object.values(differences).flatMap((commands) => Object.entries(commands)));

// The CIB has date rules, one of them on the local hour.
beforeAll(() => void vi.useFakeTimers({ toFake: ['Date'], now: new Date(2026, 11, 1, 12) }));
afterAll(() => vi.useRealTimers());

const scratch = temporaryDirectory();
const file = join(scratch, 'cib.xml');

const runOwn = ([name = '', ...argv]: readonly string[]) =>
  run((terminal) => runCrmCommand(name, crmCommands[name]!, argv, terminal), {
    environment: { CIB_file: file, PAIRBEAT_RUN_DIR: '/nonexistent' },
    agents: async () => agentsOfThisMachine(join(import.meta.dirname, '../ocf')),
  });

// These run an agent, and the tests' OCF directory has other agents than Pacemaker's. pcs-calls.test.ts covers them.
const runsAgent = /^crm_resource --(validate|force-check) (-r (derived|db-clone|left)|.*pacemaker --agent Dummy)$/;

it.each(
  recordedAnswers()
    .map(({ line, result }) => [line.slice(2), line, result] as const)
    .filter(([command]) => !runsAgent.test(command)),
)('%s', async (command, line, recorded) => {
  const result = await resultOf(line, file, runOwn);
  const ownExitCode = ownExitCodes.get(command);
  if (ownExitCode === undefined) expect(result).toEqual(recorded);
  else if (ownExitCode !== 0) expect(result).toEqual([`exit ${ownExitCode}`]);
  else {
    expect(result).toContain('exit 0');
    expect(result).not.toEqual(recorded);
  }
});
