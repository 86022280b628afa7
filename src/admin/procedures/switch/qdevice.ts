/** Corosync's client of a quorum device, on one node. The switch starts it if the user has set it up, and reports if not. */
import { type Problem, type Result, success } from '../../../core/base/result.ts';
import { allHold, holds, type Machine, runAll } from './machine.ts';

export const qdevice = 'corosync-qdevice';

const hasDevice = ['grep', '-Eq', '^\\s*model:\\s*net', '/etc/corosync/corosync.conf'];

/** Starts the client if corosync.conf has a device, and the node has the program and its certificates. */
export async function startQdevice(machine: Machine, enables: boolean): Promise<Result<void>> {
  const isSetUp = await allHold(
    machine,
    hasDevice,
    ['systemctl', 'cat', qdevice],
    ['test', '-e', '/etc/corosync/qdevice/net/nssdb'],
  );
  if (!isSetUp.ok || !isSetUp.value) return isSetUp.ok ? success(undefined) : isSetUp;
  return runAll(machine, ...(enables ? [['systemctl', 'enable', qdevice]] : []), ['systemctl', 'start', qdevice]);
}

/** Returns a remark for each node that has a quorum device in corosync.conf, but is not known to be connected to it. */
export async function qdeviceRemarks(machines: readonly Machine[]): Promise<Problem[]> {
  const remarks: Problem[] = [];
  for (const machine of machines) {
    const isWanted = await holds(machine, hasDevice);
    if (isWanted.ok && !isWanted.value) continue;
    const status = await machine.run(['/usr/sbin/corosync-qdevice-tool', '-s']);
    if (!status.ok || !/^State:\s+Connected$/m.test(status.value.stdout))
      remarks.push({ code: 'switch-qdevice-missing', fields: { node: machine.name } });
  }
  return remarks;
}
