/** Starts the units of a script inside a sandbox, asks them, and reports what it has observed. */
import { statfsSync } from 'node:fs';
import { basename } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { errorInJournal, errorInLog } from '../../io/agents/journal-error.ts';
import { markerOfUnit, setMarker } from '../../io/agents/start-markers.ts';
import { readStart } from '../../io/files/file-start.ts';
import { readPlainFile } from '../../io/files/plain-file.ts';
import { contentOf } from '../compare/content.ts';
import { runProgram } from '../program.ts';
import { propertyOf, showUnits, type UnitProperties } from '../unit-properties.ts';
import { isRunning } from '../units/unit.ts';
import { statusOf } from '../units/unit-files.ts';
import { comparisonOf, sourceOf } from './compared-files.ts';
import { OpenedFiles } from './opened-files.ts';
import { listening, probePorts, runTest, sendRequests } from './questions.ts';
import type { FileFacts, Observation, Performance, Script, ScriptedUnit } from './script.ts';
import { untilStable } from './stability.ts';

const startTimeoutMs = 100_000;
/** The list must fit into one message to the peer. The passive host's answer also has the control's files. */
const listBytesMax = { control: 40_000, passive: 48_000 };
/** A service may log its error after it has answered. */
const logDelayMs = 1000;
const readBytesMax = 32 << 20;

function observeFiles(): OpenedFiles | undefined {
  try {
    const files = new OpenedFiles();
    setInterval(() => files.update(), 20).unref();
    return files;
  } catch {
    return undefined;
  }
}

export async function perform(script: Script, runDir: string): Promise<Performance> {
  const { units, patienceMs } = script;
  const files = observeFiles();
  const names = units.map(({ unit }) => unit);
  const refusals = new Map<string, string>();
  for (const unit of names) setMarker(runDir, markerOfUnit(unit), true);
  for (const unit of names) {
    const end = await runProgram('systemctl', ['start', '--', unit], { timeout: startTimeoutMs });
    if (end.kind === 'exited') refusals.set(unit, end.errorOutput.split('\n')[0]!);
  }
  const hasStarted = (await showUnits(names)).map(isRunning);
  const awaited = units.flatMap(({ endpoints }, at) => (hasStarted[at] ? endpoints : []));
  await untilStable(async () => awaited.every(await listening()), patienceMs);
  const explain = async (observations: readonly Observation[]): Promise<Observation[]> => {
    if (observations.every(({ isGood }) => isGood)) return [...observations];
    await sleep(logDelayMs);
    files?.update();
    await runProgram('journalctl', ['--sync']);
    const errors = new Map<string | undefined, string | undefined>();
    for (const { resource, unit } of units)
      errors.set(resource, errors.get(resource) || (await errorOf(unit, files)) || refusals.get(unit));
    return observations.map((one) => (one.isGood || one.output ? one : { ...one, output: errors.get(one.resource) }));
  };
  const answers: Observation[] = [];
  // A probe tries several protocols on a port, and the service may log them as errors, which explain no request.
  for (const unit of units) answers.push(...(await explain(await sendRequests(unit))));
  for (const unit of units) answers.push(...(await probePorts(unit)));
  for (const test of script.tests) answers.push(await runTest(test, script));
  // A service may crash at its first request.
  const starts = (await showUnits(names)).map((properties, at) => startOf(units[at]!, properties));
  files?.update();
  const explained = await explain([...starts, ...answers]);
  return {
    observations: explained,
    files: files && factsOf(files, script),
    hasReachedOut: hasReachedOut(),
    lacksMemory: lacksMemory() || explained.some(({ output }) => output?.includes('No space left on device')),
  };
}

function startOf({ resource, unit, hasProcesses }: ScriptedUnit, properties: UnitProperties): Observation {
  const hasRestarted = Number(propertyOf(properties, 'NRestarts')) > 0;
  const isGood =
    isRunning(properties) && !hasRestarted && !(hasProcesses && propertyOf(properties, 'SubState') === 'exited');
  return { resource, kind: 'start', subject: unit, result: isGood ? 'runs' : 'does not start or stay up', isGood };
}

async function errorOf(unit: string, files: OpenedFiles | undefined): Promise<string> {
  const end = await runProgram('journalctl', [`--unit=${unit}`, '--reverse', '--lines=200', '--output=json']);
  return errorInLog(files?.logLinesOf(unit) ?? []) || errorInJournal(end.kind === 'exited' ? end.output : '');
}

function factsOf(
  { opened, uncertain, written }: OpenedFiles,
  { units, expected, words }: Script,
): Record<string, FileFacts> {
  const uses = new Map<string, Omit<FileFacts, 'digests'>>(expected.map((path) => [path, {}]));
  for (const path of uncertain) if (path.startsWith('/etc/')) uses.set(path, { mayBeOpened: true });
  for (const [path, unit] of opened) {
    const { resource } = units.find((one) => one.unit === unit) ?? units[0]!;
    uses.set(sourceOf(path), written.has(path) ? { mayBeOpened: true } : { openedBy: resource });
  }
  const replacements = new Map(words);
  const digestsOf = (path: string): string[] => {
    if (comparisonOf(path) === 'presence') return [];
    const { literal, neutral } = contentOf(path, readPlainFile(path, readBytesMax) ?? Buffer.alloc(0), replacements);
    return [...new Set([literal, neutral])].map((digest) => digest.slice(0, 8));
  };
  const rank = (path: string): number => (path.startsWith('/etc/') ? 0 : comparisonOf(path) === 'content' ? 1 : 2);
  const paths = [...uses.keys()].filter((path) => comparisonOf(path) !== 'none' && statusOf(path)?.isFile());
  const asked = new Set(expected);
  paths.sort((left, right) => Number(asked.has(right)) - Number(asked.has(left)) || rank(left) - rank(right));
  const facts: Record<string, FileFacts> = {};
  let room = asked.size === 0 ? listBytesMax.control : listBytesMax.passive;
  for (const path of paths) {
    room -= basename(path).length + 12;
    if (room < 0) break;
    try {
      facts[path] = { digests: written.has(path) && !asked.has(path) ? [] : digestsOf(path), ...uses.get(path) };
    } catch {
      // The service has replaced the file meanwhile.
    }
  }
  return facts;
}

function hasReachedOut(): boolean {
  const [names = [], values = []] = readStart('/proc/net/snmp', 4096)
    .split('\n', 2)
    .map((line) => line.split(' '));
  return Number(values[names.indexOf('OutNoRoutes')]) > 0;
}

function lacksMemory(): boolean {
  const { bavail, blocks } = statfsSync('/');
  return bavail < blocks / 20 || /^oom_kill [1-9]/m.test(readStart('/sys/fs/cgroup/memory.events', 256));
}
