/** Recognizes the container image, and rewrites remedies that name systemd's commands for it. */

type Environment = Readonly<Record<string, string | undefined>>;

/** The web page uses the messages too, and a browser has no `process`. */
const ownEnvironment = (): Environment => (globalThis as { process?: { env: Environment } }).process?.env ?? {};

/** The image sets the variable. Its value is the container's name. */
export const isInContainer = (environment: Environment = ownEnvironment()): boolean =>
  environment['PAIRBEAT_CONTAINER'] !== undefined;

export function withLocalCommands(text: string, environment: Environment = ownEnvironment()): string {
  if (!text.includes('ctl ') || !isInContainer(environment)) return text;
  const engine = environment['container'] === 'podman' ? 'podman' : 'docker';
  return text.replace(
    /(?:systemctl (start|stop|restart)|journalctl -u) heartbeat\b/g,
    (_whole, verb = 'logs') => `${engine} ${verb} ${environment['PAIRBEAT_CONTAINER'] || 'pairbeat'}`,
  );
}

/** The last line of each file that the container writes. It tells them from mounted files. */
export const generatedMark: string = '# The container rewrites this file at each start, unless you remove this line.';
