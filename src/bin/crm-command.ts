/** Runs one of the commands of crm mode, from the bundle where the build has made it. */
import { runBundle } from './cached-bundle.ts';

export async function runPacemakerCommand(name: string): Promise<void> {
  process.argv.splice(2, 0, name);
  if (!(await runBundle('crm-command-process'))) await import('./crm-command-process.ts');
}
