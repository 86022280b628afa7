/** Tells the checkers what the settings that a daemon was given say about `stonith-enabled`. */
import type { Daemon } from '../world/daemon.ts';

export const hasFencingDisabled = ({ engine }: Daemon): boolean => engine.node.options.crm?.requiresFencing === false;

/** Returns whether the daemon has devices, but must behave as if it had neither them nor a witness. */
export function ignoresItsDevices(daemon: Daemon): boolean {
  const { fencing, witness } = daemon.engine.node.options;
  return hasFencingDisabled(daemon) && fencing !== undefined && witness === undefined;
}
