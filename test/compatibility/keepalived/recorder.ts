/** The program behind every track script and notify script of a sample. It logs its calls, and fails on demand. */
import { chmodSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Host } from '../../../src/demo/lab/host.ts';
import { scriptPath, statePath } from './sample.ts';

export interface Call {
  /** `UID:GID`. */
  readonly user: string;
  readonly args: readonly string[];
  /** The number of the step that had set the script's result. */
  readonly step: number;
}

/** It starts no process unless it waits, because dozens of copies run every second. */
const recorder = (state: string): string => String.raw`#!/bin/sh
while read -r code step runs <${state}; read -r last count <${state}.count; [ "$last $count" = "$step $runs" ]; do
  sleep 1
done
[ "$last" = "$step" ] || count=0
echo "$step $((count + 1))" >${state}.count
while read -r key id rest; do
  case $key in Uid:) user=$id ;; Gid:) break ;; esac
done </proc/$$/status
printf '%s\037' $$ "$step" "$user:$id" "$@" END-OF-CALL >>${state}.calls
exit "$code"
`;

/** Replaces a file in one step, because a script may be reading it. */
export function writeOn(host: Host, file: string, text: string, mode = 0o644): void {
  const path = host.path(file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.new`, text);
  chmodSync(`${path}.new`, mode);
  renameSync(`${path}.new`, path);
}

export function installRecorder(host: Host, name: string, fails: boolean): void {
  writeOn(host, scriptPath(name), recorder(statePath(name)), 0o755);
  for (const ending of ['calls', 'count']) writeOn(host, `${statePath(name)}.${ending}`, '', 0o666);
  setResult(host, name, fails, 0);
}

/** With `runs`, the script gives that many results, and its next run waits for another call of this function. */
export function setResult(host: Host, name: string, fails: boolean, step: number, runs?: number): void {
  writeOn(host, statePath(name), `${fails ? 1 : 0} ${step} ${runs ?? 'always'}\n`);
}

/** Returns the calls in the order in which they were started, which is that of their process IDs. */
export function callsOf(host: Host, name: string): Call[] {
  return readFileSync(host.path(`${statePath(name)}.calls`), 'utf8')
    .split('\x1fEND-OF-CALL\x1f')
    .slice(0, -1)
    .map((record) => record.split('\x1f'))
    .sort(([one], [other]) => Number(one) - Number(other))
    .map(([, step, user = '', ...args]) => ({ user, args, step: Number(step) }));
}
