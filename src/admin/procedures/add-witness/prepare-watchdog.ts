/** Makes the watchdog available to Pairbeat, now and after each boot. `readiness/host/watchdog-check.ts` checks the result. */
import { existsSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { makeDirectoryDurably, removeDurably, replaceDurably } from '../../../durable/files.ts';
import { preparedWatchdog, watchdogFiles, watchdogLink } from '../../../readiness/host/watchdog-check.ts';
import { quoteLog, type RunProgram, runEach } from '../init/systemd.ts';
import { findWatchdog } from './find-watchdog.ts';

const unit = basename(watchdogFiles.unit);
const renewLink = ['udevadm', 'trigger', '--settle', '--sysname-match=watchdog*'] as const;
const reloadRules = ['udevadm', 'control', '--reload'] as const;
/** A plain reload does not make every release of systemd close the device. */
const reexec = ['systemctl', 'daemon-reexec'] as const;

/** Unlike modules-load.d, modprobe loads a blacklisted module. */
const unitText = (commands: readonly string[]): string => `[Unit]
Description=Provide the watchdog of Pairbeat
Before=heartbeat.service

[Service]
Type=oneshot
RemainAfterExit=yes
TimeoutStartSec=60
${commands.map((command) => `ExecStart=${command}\n`).join('')}
[Install]
WantedBy=heartbeat.service
`;

function write(path: string, text: string): void {
  makeDirectoryDurably(dirname(path), 0o755);
  replaceDurably(path, text, 0o644);
}

export async function prepareWatchdog(run: RunProgram, device: string, hostPid?: number): Promise<Result<object>> {
  const found = await findWatchdog(run, device, hostPid);
  if (!found.ok) return found;
  const { modules, match } = found.value;
  const isLink = device === watchdogLink;
  const loads = modules.map((name) => `modprobe ${name}${name === 'softdog' ? ' nowayout=0 soft_noboot=0' : ''}`);
  write(watchdogFiles.record, `${device}\n`);
  write(watchdogFiles.dropIn, '[Manager]\nRuntimeWatchdogSec=0\nRebootWatchdogSec=0\n');
  write(watchdogFiles.unit, unitText([...loads, isLink ? renewLink.join(' ') : 'true']));
  if (isLink) write(watchdogFiles.rule, `KERNEL=="watchdog*", ${match}, SYMLINK+="${basename(device)}"\n`);
  const enabled = await runEach(run, [reexec, ['systemctl', 'enable', unit], ...(isLink ? [reloadRules] : [])]);
  if (!enabled.ok) return enabled;
  if (!(await run(['systemctl', 'restart', unit])).ok || !existsSync(device))
    return failure('witness-watchdog-missing', { device, reason: `${unit} has logged ${await quoteLog(run, unit)}` });
  const shown = await run(['systemctl', 'show', '--property=RuntimeWatchdogUSec,RebootWatchdogUSec']);
  const setting = shown.ok ? /^\w+=(?!0$).*/m.exec(shown.value)?.[0].replace('USec', 'Sec') : undefined;
  if (setting !== undefined) return failure('witness-watchdog-overridden', { setting });
  return shown.ok ? success({}) : shown;
}

/** The driver stays loaded until the next boot. */
export async function removePreparation(run: RunProgram): Promise<Result<object>> {
  if (preparedWatchdog() === undefined) return success({});
  const { record, ...files } = watchdogFiles;
  for (const path of Object.values(files)) removeDurably(path);
  // The host may lack udev, and the unit may never have been loaded.
  if (existsSync(watchdogLink)) await runEach(run, [reloadRules, renewLink]);
  for (const verb of ['stop', 'reset-failed']) await run(['systemctl', verb, unit]);
  const reloaded = await run(reexec);
  if (reloaded.ok) removeDurably(record);
  return reloaded.ok ? success({}) : reloaded;
}
