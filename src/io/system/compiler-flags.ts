/**
 * The V8 flags that turn off the optimizing compilers in the daemon and the agent host. With `--single-threaded` they
 * would compile on the real-time thread, and delay a keepalive or a release (docs/internals/real-time.md).
 */

/**
 * `--no-opt` turns off only TurboFan. Newer versions of Node.js also run Maglev, which has its own flag. Node.js 20
 * does not run Maglev, and is not given the flag, because an unknown flag would prevent the start.
 */
export function noOptimizerFlags(nodeVersion: string = process.versions.node): readonly string[] {
  return Number.parseInt(nodeVersion, 10) > 20 ? ['--no-opt', '--no-maglev'] : ['--no-opt'];
}
