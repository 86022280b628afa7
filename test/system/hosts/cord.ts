/** The power cord of a host. Without it, no outlet boots the host, and its BMC does not answer. The host emits `cord` for the BMC. */
import type { AnyHost } from './any-host.ts';

export function pullCord(host: AnyHost): Promise<void> {
  host.hasCord = false;
  host.emit('cord');
  return host.powerOff();
}

export function plugCord(host: AnyHost): Promise<void> {
  host.hasCord = true;
  host.emit('cord');
  return host.powerOn();
}
