/** The systemd unit that resumes a task after a boot, or after its command has died. It exists only while the task has a record. */
import { existsSync, readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { execa } from 'execa';
import { makeDirectoryDurably, removeDurably, replaceDurably, syncParent } from '../../../durable/files.ts';
import { productFile } from '../../../io/system/product-files.ts';
import { defaultDirectories } from '../../../protocol/directories.ts';
import { launcher } from '../../local/unit-file.ts';
import { type TaskRecords, taskRecordsIn } from './task-record.ts';

const unitPath = '/etc/systemd/system/pairbeat-resume.service';
const linkPath = '/etc/systemd/system/multi-user.target.wants/pairbeat-resume.service';

const quoted = (path: string): string => JSON.stringify(path).replaceAll('%', '%%');

export const unitText = (): string => `[Unit]
Description=Resume an interrupted Pairbeat command
After=heartbeat.service

[Service]
SyslogIdentifier=pairbeat
ExecStart=${launcher} ${quoted(realpathSync(process.execPath))} ${quoted(productFile('dist/bin/pairbeat.js'))} resume --at-boot
`;

function install(): void {
  const isEnabled = existsSync(linkPath);
  if (!isEnabled || readFileSync(linkPath, 'utf8') !== unitText()) replaceDurably(unitPath, unitText(), 0o644);
  if (isEnabled) return;
  makeDirectoryDurably(dirname(linkPath), 0o755);
  removeDurably(linkPath);
  symlinkSync(unitPath, linkPath);
  syncParent(linkPath);
}

/** A node with other directories is not the one that systemd starts. */
export function resumedRecords(stateDir: string): TaskRecords {
  const records = taskRecordsIn(stateDir);
  if (stateDir !== defaultDirectories.stateDir || !existsSync('/run/systemd/system')) return records;
  return {
    read: records.read,
    write(record) {
      install();
      records.write(record);
    },
    watch: () => execa('systemctl', ['--no-block', 'start', basename(unitPath)], { reject: false, timeout: 30_000 }),
    remove() {
      records.remove();
      for (const path of [linkPath, unitPath]) removeDurably(path);
    },
  };
}
