/** Creates the probes of a real host. */
import { readFile } from 'node:fs/promises';
import type { Engine } from '../../core/engine.ts';
import { hasSystemd } from '../../io/agents/unit-drop-in.ts';
import { DiskProbe } from '../../io/health/disk-probe.ts';
import { processProbe } from '../../io/health/process-probe.ts';
import { systemdProbe } from '../../io/health/systemd-probe.ts';
import { dataDirectories, pathsOfUnits } from '../../io/health/volumes.ts';
import type { AgentHost } from '../../ports/agents.ts';
import type { HostProbe, VolumeExchange } from '../../ports/host-probes.ts';
import type { Directories } from '../../protocol/directories.ts';
import { recordDirectory } from '../../protocol/postgresql.ts';

export interface RealProbeParts {
  readonly engine: Pick<Engine, 'node'>;
  readonly host: Pick<AgentHost, 'runHook'>;
  readonly directories: Pick<Directories, 'stateDir' | 'runDir'>;
  readonly crm?: { readonly calls: unknown } | undefined;
}

export function realProbes({ engine, host, directories, crm }: RealProbeParts, volumes: VolumeExchange): HostProbe[] {
  const { stateDir, runDir } = directories;
  const disk = new DiskProbe({
    ...volumes,
    stateDir,
    placement: () => engine.node.groups.map(({ ownership }) => ownership).join(),
    isResource(path) {
      const unit = `${path.slice(1).replaceAll('-', '\\x2d').replaceAll('/', '-')}.mount`;
      return engine.node.groups
        .flatMap(({ configuration }) => configuration.resources)
        .some(({ type, args }) => {
          if ([type, ...args].some((word) => word.endsWith(unit))) return true;
          const words = /(Filesystem|:Volume)$/.test(type) ? JSON.stringify([args, crm?.calls]) : '';
          return words.includes(`${path}"`) || words.includes(`${path}/"`);
        });
    },
    async usedPaths() {
      const paths = await pathsOfUnits(runDir);
      for (const pgdata of dataDirectories(runDir)) {
        const recorded = await readFile(`${recordDirectory(stateDir, pgdata)}/volumes`, 'utf8').catch(() => '');
        paths.push(pgdata, ...recorded.split('\n').filter((line) => line !== ''));
      }
      return paths;
    },
  });
  return [disk, processProbe(host), ...(hasSystemd(runDir) ? [systemdProbe(runDir)] : [])];
}
