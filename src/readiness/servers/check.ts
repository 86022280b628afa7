/** Runs the configuration tests of well-known servers, and repeats a costly one only if its result may have changed. */
import { uptime } from 'node:os';
import { dirname, resolve } from 'node:path';
import type { Checked, ReadinessFinding } from '../../protocol/readiness.ts';
import type { Check } from '../check.ts';
import { propertyOf } from '../unit-properties.ts';
import { accessError, root } from '../units/account.ts';
import { findingOf } from '../units/check.ts';
import { environmentOf } from '../units/commands.ts';
import { digestOf } from '../units/loading.ts';
import { isVolatile, pathsIn } from '../units/provided-paths.ts';
import { blocker, isRunning, type Unit, unitOf, warning, withQuote } from '../units/unit.ts';
import { allDirectivesOf, expandWildcards, newBudget, statusOf } from '../units/unit-files.ts';
import { configurationOf } from './configuration.ts';
import { testConfiguration } from './configuration-test.ts';
import { isConfined } from './confinement.ts';
import { type Server, serverOf } from './table.ts';

/** A server resolves such a name at its start, and no file shows when that begins to fail. */
const backendName = /\b(server|\w+_pass) [^;{\n]*?(?<=[ \t]|\/\/)(?!localhost)([\w-]+\.)+[a-z]+(?=[:/;\s])/;
const cheapMs = 400;
/** A change of a file starts the test. This time is for the inputs that no setting names. */
const reuseSeconds = 3600;
const systemFiles = [
  '/etc/passwd',
  '/etc/group',
  '/etc/hosts',
  '/etc/resolv.conf',
  '/etc/ld.so.cache',
  '/etc/ssl/openssl.cnf',
  '/var/lib/dpkg/status',
];

/** Digests the unit's settings, and the metadata of every path that the configuration names. */
function inputsOf(unit: Unit, server: Server): string {
  const { files, text } = configurationOf(unit, server);
  const [program] = server.test;
  const bases = [
    dirname(files[0] ?? '/'),
    '/usr/share/nginx',
    ...(text.match(/(?<=\b(directory|crt-base):? +"?)\/[^\s";]+/g) ?? []),
  ];
  const names = [...text.matchAll(/(?:file|crt|certificate|_key|load_module):?[ \t]+"?([^\s";]+)/gi)];
  const named = names.flatMap(([, name = '']) => bases.slice(0, 5).map((base) => resolve(base, name)));
  const budget = newBudget();
  const inFolders = named
    .filter((path) => statusOf(path)?.isDirectory())
    .flatMap((path) => expandWildcards(`${path}/*`, budget));
  const own = ['/var/log', '/var/lib'].map((parent) => `${parent}/${unit.name.split(/[@.]/)[0]}`);
  const paths = new Set(
    [program, ...systemFiles, ...own, ...files, ...named, ...inFolders, ...pathsIn(text)].slice(0, 4096),
  );
  for (const path of paths) paths.add(dirname(path));
  const { properties } = unit;
  return digestOf([
    server.test,
    environmentOf(properties),
    allDirectivesOf(properties),
    isRunning(properties),
    text,
    [...paths].map(stateOf),
  ]);
}

function stateOf(path: string): unknown {
  const status = statusOf(path);
  const isInput = status?.isFile() && !isVolatile(path) && !/[/._]logs?(\/|$)/.test(path);
  return (
    status && [
      status.mode,
      status.uid,
      status.gid,
      isInput ? [status.ino, status.size, status.ctimeMs] : accessError(root, path, 'write'),
    ]
  );
}

export const serversCheck: Check = {
  name: 'servers',
  async run(context) {
    const checked: Checked[] = [];
    const findings: ReadinessFinding[] = [];
    const earlier = context.isRequested ? [] : (context.memory ?? '').split('\n').map((line) => line.split(' '));
    const memory: string[] = [];
    const watched: string[] = [];
    for (const service of context.services) {
      // `nginx -t` binds the ports for a moment, which would delay a start, and its open logs would delay an unmount.
      if (propertyOf(service.properties, 'ActiveState').endsWith('activating')) continue;
      const unit = await unitOf(service, context);
      const server = serverOf(unit);
      if (server === undefined) continue;
      const inputs = inputsOf(unit, server);
      const { files } = configurationOf(unit, server);
      // A wildcard may include a new file. The folders at the top change for other reasons.
      watched.push(...systemFiles, ...files, ...files.map(dirname).filter((folder) => folder.lastIndexOf('/') > 0));
      let [, expiry, kind] = earlier.find(([digest, end]) => digest === inputs && uptime() < Number(end)) ?? [];
      if (kind === undefined) {
        const began = performance.now();
        const result = await testConfiguration(unit, server, context);
        const isCheap = performance.now() - began < cheapMs && !isConfined(unit);
        // A test that is always this slow stays incomplete, but load must not end a finding.
        const isUnfinished = result.kind === 'timeout' || result.kind === 'postponed';
        if (isUnfinished && context.memory?.includes(`${inputs} 0 failed`))
          throw new Error(`${server.label} takes too long`);
        kind = isUnfinished ? 'inconclusive' : result.kind;
        const isRepeated =
          kind === 'failed' ||
          result.kind === 'postponed' ||
          (isCheap && backendName.test(configurationOf(unit, server).text));
        expiry = String(isRepeated ? 0 : uptime() + reuseSeconds);
        if (result.kind === 'inconclusive' && result.obstacle !== undefined) {
          const summary = `"${server.label}" is not run, because this host cannot build a sandbox`;
          const output = result.obstacle;
          findings.push({ resource: service.id, level: 'note', text: `${summary} (${output})`, output, summary });
          expiry = '0';
        }
        if (result.kind === 'failed') {
          const fault = result.preventsStart ? blocker : warning;
          const [cause, output] = [`"${server.label}" fails`, result.error.replace(/\.$/, '')];
          findings.push(findingOf(service, withQuote(fault(`${cause}: ${output}`, ''), output, cause)));
        }
      }
      memory.push(`${inputs} ${expiry} ${kind}`);
      checked.push({
        resource: service.id,
        what: kind === 'inconclusive' ? `${server.label} (incomplete)` : server.label,
      });
    }
    return { checked, findings, memory: memory.join('\n'), inputs: watched };
  },
};
