/**
 * Starts a Pacemaker-compatible command for its entry point, such as crm_mon.ts. It uses the precompiled bundle if the
 * build has made one (cached-bundle.ts).
 */
import { runBundle } from './cached-bundle.ts';

export async function runPacemakerCommand(name: string): Promise<void> {
  process.argv.splice(2, 0, name);
  const bundle = name === 'crm_mon' || name === 'cibadmin' ? 'crm-query-process' : 'crm-command-process';
  if (!(await runBundle(bundle))) await import('./crm-command-process.ts');
}
