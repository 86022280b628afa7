/**
 * The main program of `crm`. It connects the shell in src/cli/crm to this machine: the terminal, signals, files,
 * resource agents and other programs. The build makes one bundle of this file, which crm.ts starts.
 */

import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { hostname } from 'node:os';
import { execa } from 'execa';
import { openCib } from '../admin/open-cib.ts';
import { replaceFile } from '../admin/replace-file.ts';
import { processTerminal } from '../cli/common/terminal.ts';
import type { SystemAccess } from '../cli/crm/context/system-access.ts';
import { runCrm } from '../cli/crm/crm.ts';
import { ShellSignals } from '../cli/crm/shell-signals.ts';
// `spawnDetached` starts a process that must outlive this one, so it does not use execa.
import { inputBytesMax, tooLarge } from '../client/bounded-input.ts';
import { productVersion } from '../daemon/version.ts';
import { agentMetadata, installedAgents } from '../io/agents/agent-catalogue.ts';
import { installedAgent } from '../io/agents/agent-metadata.ts';
import { directoriesFrom } from '../protocol/directories.ts';
import { handleOutputErrors } from './output-errors.ts';
import { ownPrograms } from './own-programs.ts';

const directories = directoriesFrom({}, process.env);
// These commands print advice. The others may print the configuration, which must stay as it is.
const givesAdvice = ['status', 'doctor', 'explain', 'what-if'].includes(process.argv[2] ?? '');
const terminal = processTerminal(givesAdvice && !process.argv.includes('--json') ? 'prose' : 'data');
const signals = new ShellSignals();

/**
 * Returns the command line for a program. Pairbeat's own programs are taken from this installation, whatever PATH
 * contains.
 */
function commandFor(program: string, argv: readonly string[]): [string, string[]] {
  const own = ownPrograms.get(program);
  return own === undefined ? [program, [...argv]] : [process.execPath, [own, ...argv]];
}

/**
 * Stops the prompt from reading keys, so that an editor or ssh gets all of them. It returns a function that undoes
 * this.
 */
function releaseTerminal(): () => void {
  const { stdin } = process;
  // Standard input is being read only if there is a prompt.
  if (!stdin.isTTY || stdin.readableFlowing !== true) return () => undefined;
  const wasRaw = stdin.isRaw;
  stdin.setRawMode(false);
  stdin.pause();
  return () => {
    stdin.setRawMode(wasRaw);
    stdin.resume();
  };
}

async function run(program: string, argv: readonly string[], output: 'inherit' | 'pipe', input?: string | Uint8Array) {
  const restoreTerminal = releaseTerminal();
  try {
    const result = await signals.whileChildRuns(
      execa(...commandFor(program, argv), {
        ...(input === undefined ? { stdin: 'inherit' } : { input }),
        stdout: output,
        stderr: 'inherit',
        stripFinalNewline: false,
        maxBuffer: inputBytesMax.configuration,
        // With `cleanup`, execa would install a SIGINT handler of its own.
        cleanup: false,
        reject: false,
      }),
    );
    if (result.isMaxBuffer) {
      terminal.error(
        `ERROR: The output of ${program} was discarded: ${tooLarge(inputBytesMax.configuration).message}\n`,
      );
      return { code: 1, output: '' };
    }
    const hasRun = result.exitCode !== undefined || result.signal !== undefined;
    if (hasRun) return { code: result.exitCode ?? 1, output: result.stdout ?? '' };
    terminal.error(`ERROR: ${program} cannot be started: ${result.code ?? result.originalMessage}\n`);
    return { code: 127, output: '' };
  } finally {
    restoreTerminal();
  }
}

/** Each agent's metadata is fetched only once, because that runs a program. */
const agentCache = new Map<string, ReturnType<typeof installedAgent>>();

const environment: SystemAccess = {
  terminal: {
    ...terminal,
    get interrupted() {
      return signals.interrupted;
    },
  },
  input: process.stdin,
  output: process.stdout,
  version: productVersion,
  interrupt: () => signals.interrupt(),
  resume: () => signals.resume(),
  directories,
  localNode: hostname(),
  hasSystemd: existsSync('/run/systemd/system'),
  // The default devices for the heartbeat links when crm sets up a new cluster.
  async interfaces() {
    const { assignedAddresses } = await import('../io/netlink/assigned-addresses.ts');
    // Only devices with an IPv4 address count, and not those of containers, bridges for guests, or tunnels. A direct
    // cable has no carrier while the peer is off, and still counts.
    const names = assignedAddresses()
      .filter(
        ({ address, device }) =>
          !address.includes(':') && !device.loopback && (device.carrier || device.kind !== 'bridge'),
      )
      .map(({ device }) => device.name);
    return [...new Set(names)].filter((name) => !/^(docker|veth|virbr|br-|tun|tap|wg)/.test(name));
  },
  // Without a file, this opens `$CIB_file`, or else the running cluster, or else the CIB stored on this node.
  // The shell selects a shadow itself, because `cib use` can leave that of `$CIB_shadow`.
  openCib: (file) => openCib({ environment: { ...process.env, CIB_shadow: undefined }, file }),
  // Returns the parameters and actions that an installed agent declares, for validation and completion.
  askAgent: (standard, provider, type) => {
    const agent = [standard, provider, type].join(':');
    if (!agentCache.has(agent)) agentCache.set(agent, installedAgent(standard, provider, type, directories.haDir));
    return agentCache.get(agent);
  },
  agents: { list: installedAgents, metadata: agentMetadata },
  // The file may contain passwords.
  replaceFile: (path, text) => replaceFile(path, text, 0o600),
  runProgram: async (program, argv, input) => (await run(program, argv, 'inherit', input)).code,
  programOutput: (program, argv, input) => run(program, argv, 'pipe', input),
  spawnDetached: (argv) => spawn(...commandFor('crm', argv), { detached: true, stdio: 'ignore' }).unref(),
};

// Exit if the output cannot be written, as after a closed pipe.
handleOutputErrors('end');
/** Resolves when the shell has ended. cached-bundle.ts, which runs the bundle with V8's code cache, awaits it. */
export const finished = runCrm(process.argv.slice(2), environment).then((code) => {
  process.exitCode = code;
});
