/**
 * `pairbeat import pacemaker`: converts corosync.conf, the CIB and the settings of sbd, and with `--switch` takes the
 * running resources over from Pacemaker. pacemaker-move.ts has the part that the export shares.
 */
import { join } from 'node:path';
import { fail } from '../../common/report.ts';
import { directoriesOf, invocationOf } from '../session.ts';
import type { ImportSource } from './import-source.ts';
import { type MoveOptions, moveOptions } from './pacemaker-move-options.ts';

interface PacemakerOptions extends MoveOptions {
  readonly sbd?: string;
  readonly devices?: string;
}

export const pacemakerSource: ImportSource = {
  name: 'pacemaker',
  help: {
    operands: '[corosync.conf] [cib]',
    summary: 'convert a Pacemaker cluster, and with --switch take its running resources over',
    example: '--dry-run',
  },
  maxPaths: 2,
  options: [
    ...moveOptions,
    ['--sbd <file>', 'pacemaker: the settings of sbd (default: /etc/default/sbd)'],
    ['--devices <list>', "pacemaker: each ring's network device, as in eth0,eth1 (default: detected)"],
  ],
  async run(session, [corosync, cibPath], options: PacemakerOptions) {
    const invocation = invocationOf(session, 'import pacemaker', options);
    const misuse = (reason: string): number => fail(invocation, { code: 'usage', fields: { reason } });
    const devices = options.devices?.split(',').map((device) => device.trim());
    if (devices?.some((device) => !/^\w[\w.-]{0,14}$/.test(device)))
      return misuse('--devices takes a list such as eth0,eth1.');
    if (cibPath !== undefined && options.cib !== undefined) return misuse('The CIB is named twice.');
    if (options.peer !== undefined && !options.switch && !options.back)
      return misuse('--peer needs --switch or --back.');
    const { runMove } = await import('./pacemaker-move.ts');
    const { cibForPairbeat, convertFromPacemaker } = await import('../../../admin/procedures/switch/read-pacemaker.ts');
    const input = { corosync, cib: cibPath ?? options.cib, sbd: options.sbd, devices };
    return runMove({
      invocation,
      options,
      target: 'Pairbeat',
      defaultFolder: join(directoriesOf(session, options).haDir, 'from-pacemaker'),
      namesInput: (corosync ?? input.cib) !== undefined,
      convert: () => convertFromPacemaker(input),
      cibConverter: cibForPairbeat,
    });
  },
};
