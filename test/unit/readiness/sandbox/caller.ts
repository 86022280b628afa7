/** The command `inside` of `outside.sh`. It runs a script in a sandbox, and prints its output, or why the sandbox has ended. */
import { endSandboxes } from '../../../../src/io/process/sandbox-permit.ts';
import type { ProgramEnd } from '../../../../src/readiness/program.ts';
import { runInSandbox } from '../../../../src/readiness/sandbox/sandbox.ts';

const [script, options = '{}'] = process.argv.slice(2);
const { uid = 0, timeoutMs = 280_000, resources = [], environment = {}, ...more } = JSON.parse(options);
const runDir = '/run/pairbeat';

if (script === '--takeover') endSandboxes(runDir);
else {
  const abort = new AbortController();
  process.on('SIGUSR2', () => abort.abort());
  const isOnClusterMount = (path: string): boolean => path.startsWith('/tmp/work/cluster');
  const end = await runInSandbox<ProgramEnd>(
    { directories: { haDir: runDir, stateDir: runDir, runDir }, isOnClusterMount, resources },
    { hasSystemd: false, network: [{ name: 'eth0', addresses: ['192.0.2.120/24'] }], logs: [], ...more },
    {
      kind: 'program',
      user: { name: 'user', uid, gid: uid, groups: [] },
      command: ['sh', '-c', script],
      environment,
      workingDirectory: '/tmp/work',
      timeoutMs: 900_000,
    },
    { timeoutMs, signal: abort.signal },
  );
  if (end.kind === 'done') console.log(end.value.kind === 'exited' ? end.value.output : JSON.stringify(end.value));
  else console.log(end.kind === 'unavailable' ? `unavailable: ${end.reason}` : end.kind);
}
