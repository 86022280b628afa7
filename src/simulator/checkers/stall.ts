/**
 * A simulator check for stalls. A daemon that was not scheduled for longer than its deadtime must release its managed
 * addresses as soon as it resumes, because the peer may have taken over. `world.truth` is what really runs, and `F2` is
 * only the label of this check's violations.
 */
import type { Daemon } from '../world/daemon.ts';
import type { Instance } from '../world/truth.ts';
import type { World } from '../world/world.ts';
import { outlivesDaemon } from './definitions.ts';
import { isExcused } from './exceptions.ts';

/** Call this when a daemon resumes, and call the returned function after the daemon has processed its backlog. */
export function expectRelease(world: World, daemon: Daemon): () => void {
  const { transport } = daemon.engine;
  const { machine } = daemon;
  const gapUs = machine.clock() - transport.lastKeepaliveUs;
  // The gap is measured from the last keepalive that this daemon sent. `paused` means that the daemon had already
  // noticed an earlier stall, and has not rejoined yet.
  const hasStalled = transport.started && !transport.paused && gapUs > transport.ownDeadtime.deadtimeMs * 1000;
  if (!hasStalled) return () => {};
  world.count('stall detected');
  // S21 (unmanaged means untouched): an unmanaged address stays.
  const held: readonly Instance[] = [...world.truth.all(machine.index)].filter(
    ({ isAddress, group }) => isAddress && !isExcused('F2: the address is unmanaged', outlivesDaemon(daemon, group)),
  );
  return () => {
    // A daemon that exited or was killed meanwhile cannot release anything.
    if (daemon.ended) return;
    for (const { group, index, written } of held) {
      // The address is gone, or the process that runs the agents is working on it. `written` is its ID.
      if (
        world.truth.find(machine.index, written) === undefined ||
        isExcused('F2: an agent is working on the address', machine.host?.isBusyWith(written) === true)
      )
        continue;
      const known = daemon.engine.node.groups.find((candidate) => candidate.configuration.key === group);
      // An address is excused if the daemon has failed to stop its group, or has the group as stopped and so does not
      // know of the address.
      const state = known?.snapshot.value;
      if (isExcused('F2: the stop has failed', state === 'stopFailed' && machine.history.hasFailedStop)) continue;
      if (isExcused('F2: the daemon does not know of the address', state === 'stopped')) continue;
      world.violate('F2', `${machine.name}: stalled for ${gapUs} us and still has ${group}#${index}`);
    }
  };
}
