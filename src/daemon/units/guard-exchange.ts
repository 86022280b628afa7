/**
 * Keeps the setting of the unit guard equal on both nodes, and answers `pairbeat guard-units`. Each node repeats its
 * setting and adopts a newer one, so a peer that was offline, upgraded later or replaced needs no command.
 */
import { failure, type Result, success } from '../../core/base/result.ts';
import { type UnitGuardAnswer, unitGuardWaitMs } from '../../protocol/unit-guard.ts';
import { rankOf } from './guard-request.ts';
import type { GuardUpdates } from './guard-updates.ts';

export interface GuardExchangeParts {
  readonly updates: GuardUpdates;
  readonly self: string;
  readonly peerName: string;
  /** Returns undefined while the peer is not online. */
  readonly peer: () => { readonly generation: number; readonly hasGuard: boolean } | undefined;
  readonly send: (text: string) => void;
}

const pollMs = 50;

export class GuardExchange {
  readonly #parts: GuardExchangeParts;
  #sent = '';
  #received = { rank: 0, progress: 'pending' };

  constructor(parts: GuardExchangeParts) {
    this.#parts = parts;
  }

  /** Sends this node's setting if the peer does not have it yet. A pair that never used the guard sends nothing. */
  announce(): void {
    const { updates, send } = this.#parts;
    const peer = this.#parts.peer();
    if (peer?.hasGuard !== true || rankOf(updates.setting) === 0) return;
    const text = `${updates.setting.serial} ${updates.setting.isOn ? 'on' : 'off'} ${updates.progress.kind}`;
    if (this.#sent === `${peer.generation} ${text}`) return;
    this.#sent = `${peer.generation} ${text}`;
    send(text);
  }

  repeat(): void {
    this.#sent = '';
    this.announce();
  }

  receive(text: string): void {
    const [, serial, word, progress] = /^(\d{1,12}) (on|off) (\w+)/.exec(text) ?? [];
    if (progress === undefined) return;
    const setting = { serial: Number(serial), isOn: word === 'on' };
    this.#received = { rank: rankOf(setting), progress };
    this.#parts.updates.adopt(setting);
  }

  /** Resolves when the setting is on the disk and in force on each node that is online. */
  async change(isOn: boolean): Promise<Result<UnitGuardAnswer>> {
    const { updates, self, peerName } = this.#parts;
    let polls = unitGuardWaitMs / pollMs;
    const until = async (condition: () => boolean): Promise<void> => {
      for (; polls > 0 && !condition(); polls -= 1) await new Promise((resolve) => setTimeout(resolve, pollMs));
    };
    const isFinished = (): boolean => updates.progress.kind !== 'pending';
    // The first run reads the stored setting.
    await until(isFinished);
    const changed = updates.setting.isOn !== isOn;
    updates.adopt({ serial: updates.setting.serial + 1, isOn });
    this.announce();
    await until(() => isFinished() && this.#peerState() !== 'pending');
    const { progress, applied } = updates;
    if (progress.kind === 'failed') return { ok: false, problem: progress.problem };
    if (!isFinished() || applied?.setting.isOn !== isOn) return failure('unit-guard-unconfirmed', { node: self });
    const state = this.#peerState();
    if (state === 'pending' || state === 'failed') return failure('unit-guard-unconfirmed', { node: peerName });
    return success({ isOn, changed, units: applied.units.map(({ unit }) => unit), peer: { name: peerName, state } });
  }

  #peerState(): UnitGuardAnswer['peer']['state'] | 'pending' | 'failed' {
    const peer = this.#parts.peer();
    if (peer === undefined) return 'offline';
    if (!peer.hasGuard) return 'outdated';
    const { rank, progress } = this.#received;
    const isFinal = progress === 'applied' || progress === 'failed';
    return isFinal && rank === rankOf(this.#parts.updates.setting) ? progress : 'pending';
  }
}
