/** Leads a real pair of any release through a story, and hands each request to the recorder or to the test. */

import { eventually } from '../../../../src/demo/lab/expect.ts';
import { type Lab, type LabOptions, seedHosts } from '../../../../src/demo/lab/lab.ts';
import { Pair } from '../../../../src/demo/lab/pair.ts';
import { installPowerSwitch } from '../../../../src/demo/lab/power-switch.ts';
import type { StatusReport } from '../../../../src/protocol/status.ts';
import { type Answer, Caller } from '../caller.ts';
import { commonOptions, withoutPingNodes } from '../scenarios.ts';
import type { Adaptation } from './expectations.ts';
import { replicaAgent, type Stage, type Story, storyConfiguration } from './stories.ts';

/** The machine's own agents must not change the answers. */
export const storyLab: LabOptions = { hosts: seedHosts.map((host) => ({ ...host, ownOcfDirectory: true })) };

export interface Listener {
  /** Gets the exit code of a command. Its output is for people, and is left out. */
  command(key: string, answer: Answer): Promise<void>;
  reached?(): Promise<void>;
  query(key: string, ask: (adaptation: Adaptation) => Promise<Answer>): Promise<void>;
}

export async function playStory({ mode, stages }: Story, lab: Lab, bin: string, listener: Listener): Promise<void> {
  const power = installPowerSwitch(lab);
  const ofMode = mode === 'crm' ? { extra: ['crm respawn'], haresources: '' } : { extra: [power.line('agent')] };
  // No node fails in a story, so the deadtime can be longer than any stall of a busy machine.
  const pair = new Pair(lab, { ...commonOptions, deadtimeMs: 60_000, ...ofMode }, bin);
  const [first, second] = [new Caller(lab.host('node1'), bin), new Caller(lab.host('node2'), bin)];
  for (const host of lab.hosts) host.writeFile('ha.cf', withoutPingNodes(host));
  for (const host of lab.hosts) host.writeOcfAgent('Replica', replicaAgent);
  lab.host('node1').writeFile('first.crm', storyConfiguration);
  await pair.startBoth();
  for (const stage of stages) {
    for (const line of stage.commands)
      await listener.command(`${stage.name}: ${line}`, { ...(await first.answer(line)), body: '' });
    for (const host of lab.hosts)
      await eventually(
        `${host.name} is in the stage ${stage.name}`,
        () => pair.status(host),
        shows(stage),
        undefined,
        200,
      );
    await listener.reached?.();
    for (const query of stage.queries) {
      const request = query.replace(/^node2: /, '');
      const caller = request === query ? first : second;
      await listener.query(`${stage.name}: ${query}`, ({ serveOptions, suffix = '' }) =>
        caller.answer(request + suffix, serveOptions),
      );
    }
  }
}

const shows =
  ({ running }: Stage) =>
  (status: StatusReport | undefined): boolean =>
    Object.entries(running).every(([key, nodes]) => {
      const holdings = status?.groups.find((group) => group.key === key)?.holdings;
      return (
        holdings !== undefined && ['node1', 'node2'].filter((node) => holdings[node] === 'running').join(' ') === nodes
      );
    });
