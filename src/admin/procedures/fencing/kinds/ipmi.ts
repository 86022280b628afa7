/** A BMC that speaks IPMI 2.0. */
import { type Result, success } from '../../../../core/base/result.ts';
import type { Kind, Login } from './kind.ts';
import { runClient } from './run.ts';

/** Newer BMCs accept only the first suite, and older ones only the second. */
const ciphers = ['17', '3'] as const;

function ipmitool(login: Login, cipher: string, level: string, ...command: string[]): Promise<Result<string>> {
  const { folder, host, port = 623, user } = login;
  const session = ['-I', 'lanplus', '-H', host, '-p', String(port), '-U', user, '-C', cipher, '-L', level];
  return runClient(login, [`${folder}/ipmitool`, ...session, '-N', '2', '-R', '2', ...command]);
}

export const ipmi: Kind = {
  agent: 'fence_ipmilan',
  // The agent passes a password as an argument, which other users can see. This script names a file instead.
  scripts: { ipmitool: '#!/bin/sh\nexec ipmitool "$@" -f "$(dirname "$0")/password"\n' },
  async list(login) {
    const tryCipher = (cipher: string): Promise<Result<string>> => ipmitool(login, cipher, 'USER', 'power', 'status');
    const cipher = ciphers[(await tryCipher(ciphers[0])).ok ? 0 : 1];
    const session = cipher === ciphers[0] ? success('') : await tryCipher(cipher);
    if (!session.ok) return session;
    // This is Get System GUID, which a BMC need not support.
    const guid = await ipmitool(login, cipher, 'USER', 'raw', '0x06', '0x37');
    return success([{ handle: cipher, uuid: guid.ok ? guid.value : '', macs: [] }]);
  },
  async isReadOnly(login, { handle }) {
    const opens = async (level: string): Promise<boolean> =>
      (await ipmitool(login, handle, level, 'power', 'status')).ok;
    return !(await opens('OPERATOR')) && (await opens('USER'));
  },
  queryNeedsPowerRights: true,
  restart: (login, { handle }) => ipmitool(login, handle, 'OPERATOR', 'power', 'reset'),
  parameters: ({ host, folder }, { handle }, node) => ({
    ip: host,
    ipmitool_path: `${folder}/ipmitool`,
    lanplus: '1',
    cipher: handle,
    // Switching needs this level, so the periodic check fails if the account loses it.
    privlvl: 'operator',
    pcmk_host_list: node,
  }),
};
