/**
 * The built-in `ocf:pacemaker:Stateful`, for hosts without Pacemaker's agents. It runs nothing and only keeps its role
 * in a state file. Unlike `../Stateful.ts`, it sets its own promotion score, so a promotable clone of it is promoted
 * without further configuration. The promoted instance has the higher score, and therefore keeps its role.
 */
import { type AgentResult, type MachineTools, ocf } from '../context.ts';
import { defineAgent, done, failed, notRunning } from '../define-agent.ts';
import { secondsError, sleepSeconds } from './seconds.ts';
import { environmentFileParameter, stateFile, stateFileParameter } from './state-file.ts';

const promotionScores = { Unpromoted: '5', Promoted: '10' } as const;
type Role = keyof typeof promotionScores;

export const Stateful = defineAgent({
  name: 'Stateful',
  summary: 'Record a started or promoted state, and do nothing else',
  description:
    'Only records whether it was started and promoted, for trying out promotable clones. Its promotion score is 5, and 10 while it is promoted.',
  parameters: {
    state: stateFileParameter('/var/run/Stateful-RESOURCE_ID.state'),
    envfile: { ...environmentFileParameter, reloadable: true },
    notify_delay: { description: 'Duration of each notification, in seconds.', reloadable: true },
  },
  argumentNames: [],
  stopsWithInvalidParameters: true,
  timeoutSeconds: { promote: 10, demote: 10, notify: 5, 'reload-agent': 10 },
  check: ({ notify_delay }) => secondsError('notify_delay', notify_delay),
  // Starting a promoted instance must not demote it.
  start: ({ state }, { machine }) => takeRole(roleOf(state, machine) ?? 'Unpromoted', state, machine),
  async stop({ state }, { machine }) {
    // This fails if the daemon is gone, and the score is then gone too.
    await promotionScore(machine, '-D');
    stateFile(state, machine).erase();
    return done;
  },
  async monitor({ state }, { machine }) {
    const role = roleOf(state, machine);
    if (role === undefined) return notRunning;
    // An instance that ran on while the cluster was stopped has lost its score. A score that a user has set is kept.
    if (!(await promotionScore(machine, '-G'))) await promotionScore(machine, '-v', promotionScores[role]);
    return role === 'Promoted' ? { exitCode: ocf.promoted } : done;
  },
  extraActions: {
    promote: async ({ state }, { machine }) =>
      roleOf(state, machine) === undefined
        ? failed('The instance is not started, so it cannot be promoted.')
        : takeRole('Promoted', state, machine),
    demote: async ({ state }, { machine }) =>
      roleOf(state, machine) === undefined ? notRunning : takeRole('Unpromoted', state, machine),
    async notify({ notify_delay }, context) {
      await sleepSeconds(notify_delay, context);
      return done;
    },
    'reload-agent': async () => done,
  },
});

function roleOf(state: string, machine: MachineTools): Role | undefined {
  const text = stateFile(state, machine).read();
  if (text === undefined) return undefined;
  return text.trim() === 'Promoted' ? 'Promoted' : 'Unpromoted';
}

/** The action succeeds even if the score cannot be set, because the next monitor sets a missing one. */
async function takeRole(role: Role, state: string, machine: MachineTools): Promise<AgentResult> {
  stateFile(state, machine).write(`${role}\n`);
  await promotionScore(machine, '-v', promotionScores[role]);
  return done;
}

/** Reads (`-G`), sets (`-v`) or deletes (`-D`) the score of this instance, and returns whether that succeeded. */
async function promotionScore(machine: MachineTools, ...action: readonly string[]): Promise<boolean> {
  const ended = await machine.run('crm_master', ['-r', machine.resource, '-l', 'reboot', ...action]);
  return ended.ok && ended.value.exitCode === 0;
}
