/** Makes the qnetd server of Corosync's quorum device the witness of the pair, once Pairbeat runs on both nodes. */
import type { Result } from '../../../core/base/result.ts';
import type { QnetdWitness } from '../../../core/migration/pacemaker/import-pacemaker.ts';
import { holds, inOrder, type Machine, outputOf, runAll } from './machine.ts';

const settings = '/etc/ha.d/pairbeat.conf';

const hasWitness = (machine: Machine): Promise<Result<boolean>> =>
  holds(machine, ['grep', '-q', '^witness ', settings]);

export function addWitness(
  machines: readonly [Machine, Machine],
  { address, watchdog }: QnetdWitness,
  peerHost: string,
): Promise<Result<void>> {
  const options = ['--yes', '--peer', peerHost, ...(watchdog === undefined ? [] : ['--watchdog', watchdog])];
  return inOrder(
    async () => {
      const isAdded = await hasWitness(machines[0]);
      if (!isAdded.ok || isAdded.value) return isAdded;
      return outputOf(machines[0], ['pairbeat', 'witness', 'add', 'qnetd', address, ...options]);
    },
    ...machines.map((machine) => () => removeInterimLines(machine)),
  );
}

/** The import has written `two_node off` for the time without a witness. Beside one, that line only causes a warning. */
async function removeInterimLines(machine: Machine): Promise<Result<unknown>> {
  const isAdded = await hasWitness(machine);
  if (!isAdded.ok || !isAdded.value) return isAdded;
  return runAll(
    machine,
    ['sed', '-i', '-e', '/^# The witness needs a certificate/d', '-e', '/^two_node off$/d', settings],
    ['pairbeat', 'reload'],
  );
}
