/**
 * Builds the environment of the commands that the web page runs. They always work on the running cluster, print plain
 * text, and keep a separate undo history for each web user.
 */
import { createHash } from 'node:crypto';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { Environment } from './command-runner.ts';

/** These would select a CIB file, change the form of the output, or let a command speak to systemd for the server. */
const withheld = /^(CIB_\w+|COLUMNS|(FORCE_|CLI)COLOR\w*|NOTIFY_SOCKET|PAIRBEAT_WEB_USER)$/;

/** Without a `user`, the environment is for a question, which needs no sign-in. */
export function commandEnvironment(server: Environment, runDir: string, user?: string): Environment {
  // The hash makes any name a safe file name.
  const name = user === undefined ? 'visitors' : createHash('sha256').update(user).digest('hex').slice(0, 32);
  const folder = join(stateFolderOf(server), 'web-users', name);
  return {
    ...Object.fromEntries(Object.entries(server).filter(([variable]) => !withheld.test(variable))),
    PAIRBEAT_RUN_DIR: runDir,
    NO_COLOR: '1',
    XDG_STATE_HOME: folder,
    // The shell preferences of the server's account, such as `wait`, must not apply.
    XDG_CONFIG_HOME: folder,
    ...(user === undefined ? {} : { PAIRBEAT_WEB_USER: user }),
  };
}

/** systemd sets STATE_DIRECTORY for a unit with `StateDirectory=`. */
function stateFolderOf({ STATE_DIRECTORY: ofUnit, XDG_STATE_HOME: state, HOME: home }: Environment): string {
  return ofUnit?.split(':')[0] || join(state || join(home || homeOfAccount(), '.local', 'state'), 'pairbeat');
}

function homeOfAccount(): string {
  try {
    return homedir();
  } catch {
    // The account has no entry in the user database. Commands still work, but record nothing for an undo.
    return '/nonexistent';
  }
}
