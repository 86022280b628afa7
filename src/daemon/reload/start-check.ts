/**
 * Finds out, without starting it, why a resource could not start on this machine: an invalid or already configured
 * address, a missing or broken script, or an unknown systemd unit. `obstacles.ts` uses it to refuse a reload that adds
 * such a resource.
 */

import { execFile } from 'node:child_process';
import type { ResourceConfiguration } from '../../core/config/configuration.ts';
import { addressFault, builtInAgentTypes } from '../../core/config/parse/resource.ts';
import { addressTypes } from '../../core/config/resources/address-types.ts';
import { nearestWord } from '../../core/config/syntax/nearest.ts';
import { addressRefusal } from '../../io/agents/address-check.ts';
import { builtInAgentFor } from '../../io/agents/built-in/lookup.ts';
import { explainLookupFailure } from '../../io/agents/lookup-failures.ts';
import { installedFallbackFor } from '../../io/agents/parameter-check.ts';
import { type AgentFile, findAgentFile } from '../../io/agents/script-lookup.ts';
import { explainShebangFault } from '../../io/agents/shebang.ts';
import { loadStateArguments, refusedLoadState } from '../../io/agents/systemctl.ts';
import { assignedAddresses } from '../../io/netlink/assigned-addresses.ts';
import { machineFacts } from '../configuration/machine-facts.ts';
import { missingDependency } from '../configuration/script-dependencies.ts';
import type { StartCheck } from './obstacles.ts';

const systemctlTimeoutMs = 5000;

export function createStartCheck(haDir: string): StartCheck {
  // `isHeldHere` means that the address belongs to a configured group, so its presence on this machine is expected.
  return async (resource, isHeldHere) => {
    if (addressTypes.includes(resource.type)) return whyNoAddress(resource, isHeldHere);
    if (builtInAgentTypes.includes(resource.type)) return undefined;
    const places = { haDir, initDir: '/etc/init.d', ocfRoot: '/usr/lib/ocf' };
    // A built-in agent stands in for a missing script. Then only its objection to the arguments (`refusal`) can prevent
    // the start. The final full stop is removed, because the reason becomes part of a longer sentence.
    if (builtInAgentFor(resource, places) !== undefined)
      return installedFallbackFor(resource)?.refusal?.replace(/\.$/, '');
    const found = findAgentFile(resource, places);
    if (!found.ok) {
      const hint = found.problem.code === 'agent-missing' ? spellingHint(resource, haDir) : '';
      return `${explainLookupFailure(found.problem).replace(/\.$/, '')}${hint}`;
    }
    // The lookup has found either a systemd unit, whose name is then in `file`, or an executable.
    return found.value.convention === 'unit' ? whyNoUnit(found.value) : whyNoScript(found.value);
  };
}

function whyNoAddress({ args }: ResourceConfiguration, isHeldHere: boolean): string | undefined {
  const fault = addressFault(args.join('::') || undefined) ?? addressRefusal(args)?.replace(/\.$/, '');
  if (fault !== undefined || isHeldHere) return fault;
  const bare = args.join('::').split('/')[0] ?? '';
  const own = assignedAddresses().find(({ address }) => address === bare);
  return own === undefined
    ? undefined
    : `${bare} is already an address of this machine (${own.device.name}), and stopping the group would remove it. If it was added manually, remove it first`;
}

function whyNoScript({ file }: AgentFile): string | undefined {
  const first = explainShebangFault(file);
  if (first !== undefined) return first;
  const missing = missingDependency(file);
  return missing === undefined ? undefined : `${file} needs ${missing}, which this machine does not have`;
}

async function whyNoUnit({ file }: AgentFile): Promise<string | undefined> {
  // `execFile` is used because loading the process library execa would block the daemon for about 30 ms, which is
  // longer than a short deadtime.
  const output = await new Promise<string>((resolve) => {
    execFile('systemctl', loadStateArguments(file), { timeout: systemctlTimeoutMs }, (_error, text) => resolve(text));
  });
  // This is the unit's load state if it prevents a start, such as `masked`, and otherwise undefined.
  const state = refusedLoadState(output);
  return state === undefined ? undefined : `systemd reports the load state ${state} for ${file}`;
}

function spellingHint({ kind, type }: ResourceConfiguration, haDir: string): string {
  const nearest = kind === 'script' ? nearestWord(type, machineFacts(haDir).scriptNames?.() ?? []) : undefined;
  return nearest === undefined ? '' : `; did you mean ${nearest}`;
}
