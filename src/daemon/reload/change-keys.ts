/**
 * Reads authkeys again while the daemon runs, for the `reloadKeys` request and as part of a reload. Either the whole
 * file takes effect, or nothing changes and the reason is returned. No packet is lost, because the keys are replaced
 * between two events of the daemon's main loop, and even a retransmission of an earlier message is signed with the new
 * key.
 */

import { failure, type Result, success } from '../../core/base/result.ts';
import type { Finding } from '../../core/config/findings.ts';
import { findingText } from '../../core/config/messages/finding-texts.ts';
import type { Engine, EngineEvent } from '../../core/engine.ts';
import { checkKeyChange, isEqualKey } from '../../core/transport/auth/key-change.ts';
import { testAuthentication } from '../../core/transport/auth/self-test.ts';
import { nodeHashes } from '../../io/system/hashes.ts';
import type { Log } from '../../ports/log.ts';
import type { KeysReport } from '../../protocol/schemas.ts';
import { loadAuthkeys } from '../configuration/load-configuration.ts';

export interface ChangeKeysParts {
  readonly haDir: string;
  readonly engine: Engine;
  readonly feed: (event: EngineEvent) => void;
  readonly log: Log;
}

export interface ChangeKeysOptions {
  /** A description of the caller, for the log. */
  readonly who: string;
  /** Check the keys without changing anything. */
  readonly dryRun?: boolean;
  /** Change the keys even if the peer is not known to accept them. A file with errors is still rejected. */
  readonly force?: boolean;
}

/**
 * Changes the keys, and logs any failure. Problem codes: authkeys-invalid, authentication-self-test-failed, and those
 * of the transport's check of the change.
 */
export async function changeKeys(parts: ChangeKeysParts, options: ChangeKeysOptions): Promise<Result<KeysReport>> {
  const changed = await readAndChange(parts, options);
  if (!changed.ok) parts.log.write('error', changed.problem);
  return changed;
}

async function readAndChange(parts: ChangeKeysParts, options: ChangeKeysOptions): Promise<Result<KeysReport>> {
  const { engine, feed, log } = parts;
  const { authentication, findings } = await loadAuthkeys(parts.haDir);
  if (authentication === undefined) return failure('authkeys-invalid', firstError(findings));
  // The new keys may use another method, so its implementation is checked against known results first.
  const selfTest = testAuthentication(authentication, nodeHashes);
  if (!selfTest.ok) return selfTest;
  // There is no `await` from here on, so the check is still valid when the keys change.
  const { transport } = engine;
  // The transport, the daemon's state machine for packets, refuses keys with which the nodes would lose contact: they
  // drop the key that the peer signs with, or sign with one that it is not known to accept.
  const judged = checkKeyChange(transport, authentication);
  if (!judged.ok && options.force !== true) return judged;
  const before = transport.authentication;
  const isSame =
    before.sendIndex === authentication.sendIndex &&
    before.keys.length === authentication.keys.length &&
    before.keys.every((key, position) => isEqualKey(key, authentication.keys[position]));
  // `sendIndex` is the number on the `auth` line of authkeys: the key that signs outgoing packets.
  const signsWith = authentication.sendIndex;
  const accepts = authentication.keys.map(({ index, method }) => ({ index, method }));
  const report: KeysReport = { changed: !isSame, signsWith, accepts };
  if (isSame || options.dryRun === true) return success(report);
  feed({ to: 'transport', event: { type: 'keysChanged', authentication } });
  const numbers = accepts.map(({ index }) => index).join(' ');
  log.write('notice', { code: 'keys-changed', fields: { who: options.who, index: signsWith, accepts: numbers } });
  return success(report);
}

function firstError(findings: readonly Finding[]): { line: number; reason: string } {
  const error = findings.find(({ severity }) => severity === 'error');
  if (error === undefined) return { line: 0, reason: '' };
  return { line: error.line, reason: findingText(error.code).problem(error.fields) };
}
