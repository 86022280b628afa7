/** Has the agent host run `contact-probe`, so that name lookups and firewall commands cannot delay a keepalive. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Configuration } from '../../core/config/configuration.ts';
import { readPlainFile } from '../../io/files/plain-file.ts';
import { productFile } from '../../io/system/product-files.ts';
import { type AgentHost, contactProbeQueue, type HookCall } from '../../ports/agents.ts';
import type { Directories } from '../../protocol/directories.ts';
import { type ContactEvidence, type ProbeRequest, parseContactEvidence } from './evidence.ts';

interface ProbeParts {
  readonly configuration: Configuration;
  readonly host: Pick<AgentHost, 'runHook'>;
  readonly directories: Pick<Directories, 'runDir'>;
}

const listenMs = { shortest: 2200, longest: 10_000 };
const resultBytesMax = 65_536;

/** Resolves with undefined if there is no network to examine, or if the probe did not finish. */
export async function runContactProbe(parts: ProbeParts, peer: string): Promise<ContactEvidence | undefined> {
  const { links: all, timing, tuning, udpport } = parts.configuration;
  const links = all.filter((link) => link.kind !== 'serial');
  if (links.every(({ device }) => device === 'lo')) return undefined;
  const request: ProbeRequest = {
    peer,
    links,
    ...(tuning.detour ? { detourPort: udpport } : {}),
    listenMs: Math.min(Math.max(Math.ceil(1.5 * timing.keepaliveMs), listenMs.shortest), listenMs.longest),
    resultFile: join(parts.directories.runDir, 'contact-probe.json'),
  };
  const call: HookCall = {
    file: process.execPath,
    args: [productFile('dist/bin/contact-probe.js')],
    environment: { PAIRBEAT_CONTACT_PROBE: JSON.stringify(request) },
    timeoutMs: 60_000,
    queue: contactProbeQueue,
    isQuiet: true,
  };
  await new Promise((resolve) => parts.host.runHook(call, resolve));
  return takeResult(request.resultFile);
}

function takeResult(file: string): ContactEvidence | undefined {
  try {
    const parsed = parseContactEvidence(readPlainFile(file, resultBytesMax)?.toString() ?? '');
    rmSync(file, { force: true });
    return parsed.ok ? parsed.value : undefined;
  } catch {
    return undefined;
  }
}
