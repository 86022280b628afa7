/** Stops the containers of the units that the cluster does not run on this host, and keeps the engines from starting them. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { setByteDurably } from '../../durable/files.ts';
import { hasMarker } from '../../io/agents/start-markers.ts';
import { containerUnits, engineStarters } from '../../io/agents/unit-drop-in.ts';
import { propertyOf, showUnits } from '../unit-properties.ts';
import { commandsOf } from '../units/commands.ts';
import { expandWildcards, textOf } from '../units/unit-files.ts';
import { type Claim, candidatesOf, claimsOf, ownedBy } from './claims.ts';
import { hostEngine } from './compose-file.ts';
import { ask, type Container, type Engine, storedContainer } from './engine.ts';

/** Only tests pass other functions than those of `engineHost`. */
export interface EngineHost {
  readonly runDir: string;
  readonly show: typeof showUnits;
  engine(program: string): Engine;
  /** The start markers of each unit with containers of this engine. */
  units(program: string): ReadonlyMap<string, readonly string[]>;
}

export const engineHost = (runDir: string): EngineHost => ({
  runDir,
  show: showUnits,
  engine: (program) => hostEngine(program, 20_000),
  units: (program) => containerUnits(runDir, program),
});

const parseSettings: JsonParser<{ 'data-root'?: string }> = jsonParser({ type: 'object' });
const idsOf = (containers: readonly Container[]): string[] => containers.map(({ id }) => id);

/** A marker exists while the cluster runs the unit here, and while the unit is unmanaged. */
async function claimsNow(
  host: EngineHost,
  program: string,
  only?: string,
): Promise<Record<'refused' | 'allowed', Claim[]>> {
  const units = new Map([...host.units(program), ...(only ? [[only, []] as const] : [])]);
  const shown = await host.show([...units.keys()]);
  const claims = { refused: [] as Claim[], allowed: [] as Claim[] };
  for (const [at, [unit, markers]] of [...units].entries()) {
    const isStopped = /^(inactive|failed)$/.test(propertyOf(shown[at]!, 'ActiveState'));
    const isAllowed = !isStopped || markers.some((marker) => hasMarker(host.runDir, marker));
    if (isAllowed || unit === (only ?? unit))
      claims[isAllowed ? 'allowed' : 'refused'].push(...claimsOf(shown[at]!).filter((one) => one.program === program));
  }
  return claims;
}

interface StopOptions {
  readonly engines?: readonly string[];
  /** A stopped unit, which need not be managed. */
  readonly only?: string;
  readonly stopArgs?: readonly string[];
}

/** Returns the names of the containers that it has stopped, or throws. */
export async function stopStrays(
  host: EngineHost,
  { engines, only, stopArgs = [] }: StopOptions = {},
): Promise<string[]> {
  const names: string[] = [];
  for (const program of engines ?? engineStarters.keys()) {
    const { refused, allowed } = await claimsNow(host, program, only);
    if (refused.length === 0) continue;
    // A question would start a stopped Docker through its socket.
    const state = program === 'docker' ? propertyOf((await host.show(['docker.service']))[0]!, 'ActiveState') : '';
    if (/^(de)?activating$/.test(state)) throw new Error(`docker.service is ${state}`);
    if (/^(inactive|failed)$/.test(state)) continue;
    const engine = host.engine(program);
    const all = await candidatesOf(engine, refused);
    const strays = all.filter((one) => ownedBy(refused, all)(one) && !ownedBy(allowed, all)(one));
    // With these policies, a stopped container does not start at a boot, and a running one still restarts after a crash.
    const policy = program === 'docker' ? 'unless-stopped' : 'on-failure';
    const armed = strays.filter((one) => /^(always|unless)/.test(one.policy) && one.policy !== policy);
    for (const { id } of armed) await engine(['update', `--restart=${policy}`, id]);
    const running = strays.filter(({ isRunning }) => isRunning);
    if (running.length === 0) continue;
    await ask(engine, ['stop', ...stopArgs, ...idsOf(running)], 600_000);
    // The cluster may have started the unit meanwhile, which has found them running.
    const needed = running.filter(ownedBy((await claimsNow(host, program, only)).allowed, all));
    if (needed.length > 0) await ask(engine, ['start', ...idsOf(needed)], 60_000);
    names.push(...running.filter((one) => !needed.includes(one)).map(({ name }) => name));
  }
  return names;
}

/**
 * Runs before Docker starts, when only its files can be changed. Whatever its restart policy is, Docker starts no container
 * that it takes for new. The next start of the container sets the flag again.
 */
export async function holdDockerStrays(host: EngineHost): Promise<void> {
  const { refused, allowed } = await claimsNow(host, 'docker');
  const args = commandsOf((await host.show(['docker.service']))[0]!, 'ExecStart').flatMap((one) => one.args);
  const option = (name: string): string | undefined => new RegExp(`--${name}[= ](\\S+)`).exec(args.join(' '))?.[1];
  const settings = parseSettings(textOf(option('config-file') ?? '/etc/docker/daemon.json'));
  const root = option('data-root') || (settings.ok && settings.value['data-root']) || '/var/lib/docker';
  // With userns-remap, the containers are in a folder such as `100000.100000`.
  const files = ['', '[0-9]*.[0-9]*'].flatMap((top) => expandWildcards(join(root, top, 'containers/*/config.v2.json')));
  const all = files.flatMap((file) => {
    const stored = storedContainer(textOf(file), textOf(join(dirname(file), 'hostconfig.json')));
    return stored === undefined ? [] : { ...stored, file };
  });
  for (const one of all.filter(ownedBy(refused, all)).filter(({ policy }) => policy !== 'no')) {
    const at = readFileSync(one.file).indexOf('"HasBeenStartedBefore":true');
    // Docker ignores a key that it does not know, and this change also works on a full disk.
    if (at >= 0 && !ownedBy(allowed, all)(one)) setByteDurably(one.file, at + 1, '_'.charCodeAt(0));
  }
}
