/** Starts and ends the real manager, and passes actions to it as resource-agents/PostgreSQL.ts does. */
import { type AgentResult, ocf } from '../../../resource-agents/context.ts';
import { done, failed, notRunning } from '../../../resource-agents/define-agent.ts';
import type { ActionRequest } from '../../../src/core/agent-kit/resident.ts';
import { Actions } from '../../../src/postgresql/manager/actions.ts';
import { answerCommand } from '../../../src/postgresql/manager/commands.ts';
import { Instance } from '../../../src/postgresql/manager/instance.ts';
import type { ManagerRequest, ManagerStatus } from '../../../src/protocol/postgresql.ts';
import { Adapters } from './adapters.ts';
import type { SimulatedNode } from './node.ts';
import { Lifetime } from './time.ts';

export type Action = ActionRequest['type'];

const timeoutMs = 30_000;

export class SimulatedAgent {
  readonly #node: SimulatedNode;
  #manager: { readonly process: Lifetime; readonly actions: Promise<Actions> } | undefined;
  #instance: Instance | undefined;
  #onExit: (() => void) | undefined;

  constructor(node: SimulatedNode) {
    this.#node = node;
  }

  /** A file that the manager watches has changed. */
  notify(): void {
    this.#manager?.process.after(1, () => void this.#instance?.round());
  }

  killManager(): void {
    this.#manager?.process.end();
    this.#manager = this.#instance = undefined;
    this.#onExit?.();
  }

  async command(request: ManagerRequest): Promise<ManagerStatus | undefined> {
    return this.#instance && answerCommand(this.#instance, request);
  }

  async perform(type: Action): Promise<AgentResult> {
    const { markers, server } = this.#node;
    if (type === 'stop' || type === 'demote') return this.#shutDown(type);
    if (type === 'start' && !markers.has('pgdata')) this.killManager();
    if (type === 'monitor' && !markers.has('pgdata') && server.state === 'stopped') return notRunning;
    for (let launches = 0; launches < 4; launches += 1) {
      const result = await this.ask(type);
      if (result !== undefined) return result;
    }
    return failed('The manager keeps exiting.');
  }

  async #shutDown(type: 'stop' | 'demote'): Promise<AgentResult> {
    const { markers, server, daemon, facts } = this.#node;
    const result = this.#manager && (await this.ask(type));
    if (type === 'demote' && result?.exitCode === ocf.success) return done;
    this.killManager();
    markers.delete('promoted');
    markers.delete('grant');
    server.kill();
    daemon.setAttribute(`master-${facts.name}`, '-INFINITY');
    if (type === 'stop') markers.delete('pgdata');
    return done;
  }

  /** Returns undefined if the manager exits. */
  async ask(type: Action): Promise<AgentResult | undefined> {
    const { boot, parameters } = this.#node;
    const result = await new Promise<AgentResult | undefined>((resolve) => {
      this.#onExit = () => resolve(undefined);
      boot.after(timeoutMs, () => resolve(failed('The action has timed out.')));
      const request = { type, id: 0, timeoutMs, parameters, peerAddresses: ['peer'] };
      void (this.#manager?.actions ?? this.#launch()).then((actions) => actions.run(request)).then(resolve);
    });
    await boot.sleep(1);
    return result;
  }

  #launch(): Promise<Actions> {
    const process = new Lifetime(this.#node.world.time);
    const actions = process.sleep(100).then(async () => {
      this.#node.trace('manager starts');
      const instance = await Instance.open(new Adapters(this.#node, process).parts());
      this.#instance = instance;
      return new Actions(instance);
    });
    this.#manager = { process, actions };
    return actions;
  }
}
