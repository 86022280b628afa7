/** Chooses this host's watchdog, without opening a device or loading a driver. Only tests pass `root`. */
import { existsSync, readlinkSync, realpathSync } from 'node:fs';
import { basename } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import {
  isTwoStage,
  softdog,
  unlistedDriver,
  type WatchdogDoubt,
  type WatchdogDriver,
} from '../../../core/config/runtime/watchdog-driver.ts';
import { TestRecords } from '../../../daemon/watchdog/test-records.ts';
import { createDurableFiles } from '../../../io/files/durable-file.ts';
import { namesIn, orElse, textAt } from '../../../io/health/kernel-files.ts';
import { listedDriver, machineIdentity, watchdogAttribute } from '../../../io/system/watchdog-facts.ts';
import { defaultDirectories } from '../../../protocol/directories.ts';
import { watchdogLink } from '../../../readiness/host/watchdog-check.ts';
import type { RunProgram } from '../init/systemd.ts';

export interface FoundWatchdog {
  readonly driver: WatchdogDriver;
  readonly doubt?: WatchdogDoubt | undefined;
  /** The kernel modules that provide the device. */
  readonly modules: readonly string[];
  /** The condition of a udev rule that recognizes the device under any number. */
  readonly match: string;
  /** The drivers for this machine's hardware that are not loaded. Some are blacklisted because they crash it. */
  readonly unloaded?: readonly string[];
}

const hardwareModule = /(wdt|_tco|^i6300esb|^ipmi_watchdog)$/;
const software: FoundWatchdog = {
  driver: softdog,
  modules: ['softdog'],
  match: 'DEVPATH=="/devices/virtual/watchdog/*"',
};
const byIdentity = (identity: string): string => `ATTR{identity}=="${identity.replace(/[^\w .-]/g, '?')}"`;
const targetOf = (path: string): string => basename(orElse('', () => realpathSync(path)));

/** `device` is the path in ha.cf. `hostPid` is the agent host, which may hold the device already. */
export async function findWatchdog(
  run: RunProgram,
  device: string,
  hostPid?: number,
  root = '',
): Promise<Result<FoundWatchdog>> {
  const numbered = namesIn(`${root}/dev`).filter((name) => /^watchdog\d+$/.test(name));
  const named = targetOf(root + device);
  // The IPMI driver has only the device without a number.
  const all = numbered.length === 0 && existsSync(`${root}/dev/watchdog`) ? ['watchdog'] : numbered;
  const records = new TestRecords(createDurableFiles(root + defaultDirectories.stateDir), machineIdentity(root));
  await records.open();
  const hasFailed = (one: string): boolean => records.doubtAbout(describe(one, root).driver) === 'test-failed';
  const isChosen = device === watchdogLink && (named === '' || hasFailed(named));
  const name = isChosen ? bestOf(all, records, root) : named || undefined;
  const isFirst = all.length === 0 && /^\/dev\/watchdog0?$/.test(device);
  if (name === undefined && device !== watchdogLink && !isFirst) return failure('witness-watchdog-missing', { device });
  let isOpen = false;
  for (const { pid, held, program } of holders(root)) {
    // If systemd released a device that cannot be disarmed, the host would be reset.
    const isLocked = pid === 1 && watchdogAttribute(`/dev/${held}`, 'nowayout', root) === '1';
    if (isLocked) return failure('witness-watchdog-locked', { device: `/dev/${held}` });
    const isSame = [held, name].map((one) => (one === 'watchdog' ? 'watchdog0' : one));
    if (isSame[0] === isSame[1] && pid !== 1 && pid !== hostPid)
      return failure('witness-watchdog-held', { device: `/dev/${held}`, program, pid });
    isOpen ||= isSame[0] === isSame[1] && pid === hostPid;
  }
  // An undo would close the device, and so reset both hosts.
  if (name !== undefined && !isOpen && watchdogAttribute(`/dev/${name}`, 'nowayout', root) === '1')
    return failure('witness-watchdog-nowayout', { device: `/dev/${name}` });
  const described = name === undefined ? software : describe(name, root);
  const found = { ...described, doubt: records.doubtAbout(described.driver) };
  if (!found.modules.includes('softdog')) return success(found);
  const loadable = await run(['modprobe', '--show-depends', 'softdog']);
  if (!loadable.ok || /^install /m.test(loadable.value)) return failure('witness-no-softdog');
  const others = all.some((one) => one !== name && listedDriver(`/dev/${one}`, root));
  return success({
    ...found,
    ...(others && { match: byIdentity(softdog.identity) }),
    unloaded: await unloaded(run, root),
  });
}

function describe(name: string, root: string): FoundWatchdog {
  const folder = `${root}/sys/class/watchdog/${name === 'watchdog' ? 'watchdog0' : name}`;
  const [bound, module] = [targetOf(`${folder}/device/driver`), targetOf(`${folder}/device/driver/module`)];
  const loaded: string[] = textAt(`${root}/proc/modules`).match(/^\w+/gm) ?? [];
  const listed = listedDriver(`/dev/${name}`, root);
  // Some kernels do not list the identity, and the drivers of some chips have no parent device.
  const isSoftware = listed
    ? listed.identity === softdog.identity
    : !bound && existsSync(folder) && loaded.includes('softdog');
  const found = isSoftware
    ? software
    : {
        driver: listed ?? unlistedDriver,
        modules: bound ? [module].filter(Boolean) : loaded.filter((one) => hardwareModule.test(one)),
        match: bound ? `DRIVERS=="${bound}"` : `KERNEL=="${name}"`,
      };
  return listed ? { ...found, match: byIdentity(listed.identity) } : found;
}

/** Prefers hardware, and then the earlier reset. The peer must be able to rely on it, and a stop to disarm it. */
function bestOf(names: readonly string[], records: TestRecords, root: string): string | undefined {
  const usable = names.flatMap((name) => {
    const { driver } = describe(name, root);
    if (driver === softdog) return { name, rank: 2 };
    const isUnfit = records.doubtAbout(driver) || watchdogAttribute(`/dev/${name}`, 'nowayout', root) === '1';
    return isUnfit ? [] : { name, rank: isTwoStage(driver) ? 1 : 0 };
  });
  return usable.sort((left, right) => left.rank - right.rank)[0]?.name;
}

const holders = (root: string): { pid: number; held: string; program: string }[] =>
  namesIn(`${root}/proc`)
    .filter(Number)
    .flatMap((pid) =>
      namesIn(`${root}/proc/${pid}/fd`)
        .flatMap(
          (fd) =>
            /^\/dev\/(watchdog\d*)$/.exec(orElse('', () => readlinkSync(`${root}/proc/${pid}/fd/${fd}`)))?.[1] ?? [],
        )
        .map((held) => ({ pid: Number(pid), held, program: textAt(`${root}/proc/${pid}/comm`).trim() })),
    );

async function unloaded(run: RunProgram, root: string): Promise<string[]> {
  const modules = new Set<string>();
  for (const bus of [`${root}/sys/bus/pci/devices`, `${root}/sys/bus/platform/devices`])
    for (const name of namesIn(bus).filter((one) => !existsSync(`${bus}/${one}/driver`))) {
      // Only these classes of PCI devices are watchdogs, and a server has hundreds of others.
      const alias = /^(platform:.*|pci:.*bc08sc80.*)/.exec(textAt(`${bus}/${name}/modalias`))?.[0];
      const resolved = alias ? await run(['modprobe', '--resolve-alias', alias]) : undefined;
      if (resolved?.ok) for (const module of resolved.value.split('\n')) modules.add(module);
    }
  return [...modules].filter((module) => hardwareModule.test(module) && !existsSync(`${root}/sys/module/${module}`));
}
