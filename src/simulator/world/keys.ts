/**
 * Simulates the authkeys file of a node: builds key sets, and reloads them in a running daemon. The key rotation fault
 * (`../faults/keys.ts`) uses these steps.
 */
import type { Authentication, AuthenticationKey } from '../../core/config/configuration.ts';
import { checkKeyChange } from '../../core/transport/auth/key-change.ts';
import type { Machine } from './machine.ts';

type Method = AuthenticationKey['method'];

/**
 * Returns the initial file: one key. `sendIndex` is the `auth` line, and `weaknesses` would hold warnings about weak
 * keys.
 */
export function firstKeys(method: Method): Authentication {
  return { sendIndex: 1, keys: [keyOf(1, method)], weaknesses: [] };
}

function keyOf(index: number, method: Method): AuthenticationKey {
  return { index, method, secret: index === 1 ? 'simulated' : `simulated ${index}` };
}

export function withKey(keys: Authentication, index: number): Authentication {
  if (keys.keys.some((key) => key.index === index)) return keys;
  return { ...keys, keys: [...keys.keys, keyOf(index, keys.keys[0]!.method)] };
}

export function signingWith(keys: Authentication, index: number): Authentication {
  return { ...keys, sendIndex: index };
}

export function withOnly(keys: Authentication, index: number): Authentication {
  return { ...keys, sendIndex: index, keys: keys.keys.filter((key) => key.index === index) };
}

/**
 * Writes and reloads authkeys as `src/daemon/reload/change-keys.ts` does, and returns whether the change was applied.
 * It is not applied if the daemon is down, or if the nodes would lose contact.
 */
export function changeKeys(machine: Machine, keys: Authentication): boolean {
  const { daemon, world } = machine;
  if (daemon === undefined || !daemon.runs) return false;
  if (!checkKeyChange(daemon.engine.transport, keys).ok) {
    world.count('key change refused');
    return false;
  }
  writeKeys(machine, keys);
  return true;
}

/** Writes and reloads authkeys without checking the change. */
export function writeKeys(machine: Machine, keys: Authentication): void {
  machine.keys = keys;
  // The reload arrives like a request on the control socket, so a suspended daemon handles it only when it resumes.
  machine.daemon?.deliver('control', () => {
    const { daemon } = machine;
    machine.world.trace(
      machine,
      'command',
      () => `keys: signs with ${keys.sendIndex}, accepts ${keys.keys.map(({ index }) => index).join(' ')}`,
    );
    daemon?.feed({ to: 'transport', event: { type: 'keysChanged', authentication: keys } });
    // Earlier arrivals were verified with the old keys, so the silence checker must not parse them again
    // (`s2-silence.ts`).
    daemon?.arrivals.splice(0);
  });
}
