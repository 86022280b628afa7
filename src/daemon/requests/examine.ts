/** Examines a unit at once, for a command that cannot wait for the unit's monitor. */
import type { AddressedRequest } from '../../core/network/client-request.ts';
import { judgeRequest } from '../../io/requests/send.ts';
import type { ServiceHealth } from '../../protocol/requests.ts';
import type { ServicePrograms } from './programs.ts';

interface Subject extends Pick<ServiceHealth, 'key' | 'unit'> {
  /** The type of the resource. */
  readonly type: string;
  readonly request: AddressedRequest | undefined;
}

/** Together, they stay below the time for which the peer waits. */
const timeouts = { connectMs: 2000, answerMs: 20_000 } as const;

/** Returns nothing for a script that has started no unit of its name. */
export async function examine(
  programs: Pick<ServicePrograms, 'property'>,
  { key, unit, type, request }: Subject,
): Promise<ServiceHealth[]> {
  const faults = request && (await judgeRequest(request, timeouts));
  const state = await programs.property(unit, 'ActiveState');
  if (request === undefined && !/^systemd(:|$)/.test(type) && (state ?? 'inactive') === 'inactive') return [];
  const activeSince = await programs.property(unit, 'ActiveEnterTimestampMonotonic');
  return [{ key, unit, ...(state && { state }), ...(activeSince && { activeSince }), ...faults }];
}
