/**
 * Resolves Pairbeat's four directories: configuration (`haDir`), persistent state, sockets (`runDir`) and logs. The
 * daemon and all commands use this function so that they agree. A command-line option overrides the environment, which
 * overrides Heartbeat's default paths.
 */
export interface Directories {
  readonly haDir: string;
  readonly stateDir: string;
  readonly runDir: string;
  readonly logDir: string;
}

export const defaultDirectories: Directories = {
  haDir: '/etc/ha.d',
  stateDir: '/var/lib/heartbeat',
  runDir: '/run/heartbeat',
  logDir: '/var/log',
};

/**
 * Returns the directories for the given options and environment (normally `process.env`). An empty value counts as
 * unset.
 */
export function directoriesFrom(
  options: { readonly [Name in keyof Directories]?: string | undefined },
  environment: Readonly<Record<string, string | undefined>>,
): Directories {
  return {
    haDir: options.haDir || environment['PAIRBEAT_HA_DIR'] || defaultDirectories.haDir,
    stateDir: options.stateDir || environment['PAIRBEAT_STATE_DIR'] || defaultDirectories.stateDir,
    runDir: options.runDir || environment['PAIRBEAT_RUN_DIR'] || defaultDirectories.runDir,
    logDir: options.logDir || environment['PAIRBEAT_LOG_DIR'] || defaultDirectories.logDir,
  };
}
