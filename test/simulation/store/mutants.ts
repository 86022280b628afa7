/**
 * Mutants of the configuration store: copies of its source with one deliberate fault each.
 *
 * They prove that the checker can fail. Each must be caught within a bounded number of rounds. The text to replace must
 * occur exactly once in its file.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleWorker } from '../simulator/mutation/bundle.ts';
import { changedSource } from '../simulator/mutation/hand-made.ts';
import type { RoundResult } from './round.ts';
import type { everyStep } from './steps.ts';

export interface StoreMutant {
  readonly name: string;
  readonly file: string;
  readonly find: string;
  readonly replace: string;
  /** The rule of the checker that must catch it, where others would only see the consequences. */
  readonly rule?: string;
  /**
   * A round that has caught it before, which is tried first. By default, the commit that is interrupted at each step is
   * tried first.
   */
  readonly round?: number;
}

export const mostRounds = 150;
/** The number of power-failure outcomes that are tried first for each step of a commit. */
const stepSeeds = 4;

export const storeMutants: readonly StoreMutant[] = [
  {
    name: 'the directory is not synced after a file got its name',
    file: 'src/io/files/plain-files.ts',
    find: "    yield { do: 'syncDirectory', path: directory };\n  });\n}\n\nexport function removePlain",
    replace: '  });\n}\n\nexport function removePlain',
    rule: 'S12 durable',
  },
  {
    name: 'a file is overwritten in place',
    file: 'src/io/files/plain-files.ts',
    find: "yield { do: 'rename', from: temporary, to: path };",
    replace: "yield { do: 'writeSynced', path, bytes };",
  },
  {
    name: 'files that a start has read are used before they are synced',
    file: 'src/io/files/plain-files.ts',
    find: "  try {\n    yield { do: 'syncDirectory', path: directory };\n  } catch",
    replace: '  try {\n  } catch',
  },
  {
    name: 'a version goes to cib.xml only',
    file: 'src/core/cib/store/write-job.ts',
    find: '    { name: ring, bytes: next.bytes, entry: next.entry, isRequired: true },\n    { name: currentFile, bytes: next.bytes, entry: undefined, isRequired: false },',
    replace: '    { name: currentFile, bytes: next.bytes, entry: undefined, isRequired: true },',
  },
  {
    name: 'a version is confirmed to the peer when it is offered',
    file: 'src/core/cib/store/store.ts',
    find: 'if (fileOf(state.files, digest, isRingFile) !== undefined)',
    replace: 'if (true)',
    rule: 'S12 durable',
  },
  {
    name: 'a commit is reported on both nodes before the peer has acknowledged it',
    file: 'src/core/cib/store/store.ts',
    find: '    state.unacknowledged = { requester, version, digest, answerByUs: nowUs + acknowledgeTimeUs };',
    replace: "    answer(step, requester, { ok: true, value: { version, digest, where: 'both' } });",
    rule: 'S12 durable',
  },
  {
    name: 'a peer that left counts as having acknowledged',
    file: 'src/core/cib/store/synchronize.ts',
    find: "value: { version, digest, where: 'here', notice: localOnlyNotice('gone', '') }",
    replace: "value: { version, digest, where: 'both' }",
    rule: 'S12 durable',
  },
  {
    name: 'the higher epoch wins when histories have diverged',
    file: 'src/core/cib/store/ancestry.ts',
    find: '  const ownSide = precedenceSince(own, peer);',
    replace:
      "  if (own.current!.version.epoch !== peer.current!.version.epoch)\n    return { winner: own.current!.version.epoch > peer.current!.version.epoch ? 'own' : 'peer', reason: 'leads' };\n  const ownSide = precedenceSince(own, peer);",
    rule: 'S13 right side',
    round: 7,
  },
  {
    name: 'precedence facts from before the last common version count',
    file: 'src/core/cib/store/ancestry.ts',
    find: '.slice(0, common < 0 ? side.chain.length : common)',
    replace: '',
    rule: 'S13 right side',
    round: 40,
  },
  {
    name: 'the precedence facts of a node without its peer are not stored',
    file: 'src/core/cib/store/commit.ts',
    find: '...(peer.isMember ? {} : { alone: mergePrecedence(state.precedenceSinceSync, state.currentPrecedence) }),',
    replace: '',
    rule: 'S13 facts',
    round: 2,
  },
  {
    name: 'a settlement is above the winner only',
    file: 'src/core/cib/store/divergence.ts',
    find: 'nextVersion([won.entry.version, lost.entry.version],',
    replace: 'nextVersion([won.entry.version],',
    round: 6,
  },
  {
    name: 'the losing version is not kept',
    file: 'src/core/cib/store/divergence.ts',
    find: "beginWriteJob(step, { kind: 'settle' }, next, [lost])",
    replace: "beginWriteJob(step, { kind: 'settle' }, next, [])",
    rule: 'S13 archived',
    round: 2,
  },
  {
    name: 'a version of the peer is accepted whatever its base',
    file: 'src/core/cib/store/accept.ts',
    find: 'return base === currentDigest(state) && isAbove(',
    replace: 'return isAbove(',
    round: 40,
  },
  {
    name: 'a commit may be made from any version',
    file: 'src/core/cib/store/commit.ts',
    find: '  if (candidate.parent !== activeDigest(state)) return staleProblem(state, candidate);\n',
    replace: '  if (candidate.parent === undefined) return staleProblem(state, candidate);\n',
    rule: 'based on the current one',
    round: 1,
  },
  {
    name: 'a version that could not be written stays in its file',
    file: 'src/core/cib/store/write-job.ts',
    find: '  job.failed = problem;\n  emit(step, job, { name: write.name, bytes: undefined });\n  return undefined;',
    replace: '  return { ok: false, problem, isUncertain: false };',
    round: 2,
  },
  {
    name: 'both nodes make the same numbers',
    file: 'src/core/cib/store/version.ts',
    find: '(epoch % 2 === parity ? 0 : 1)',
    replace: '(parity < 2 ? 0 : 1)',
    rule: 'S11 one digest',
    round: 2,
  },
  {
    name: 'a file is accepted whatever its digest',
    file: 'src/core/cib/store/version-file.ts',
    find: 'entry === undefined || sha256(document) !== entry.digest',
    replace: 'entry === undefined',
    round: 26,
  },
  {
    name: 'what cannot be offered is not offered again',
    file: 'src/core/cib/store/synchronize.ts',
    find: "  else if (isRetry) {\n    resendOffer(step, 'version');",
    replace: '  else if (isRetry) {',
    rule: 'comes to rest',
    round: 17,
  },
  {
    name: 'a commit that the coordinator cannot write is refused',
    file: 'src/core/cib/store/propose.ts',
    find: 'isDiskProblem(outcome.code) &&',
    replace: 'false &&',
    rule: 'a sick disk blocks nothing',
    round: 6,
  },
  {
    name: 'a node runs only by versions that it has written',
    file: 'src/core/cib/store/state.ts',
    find: 'unwritten?.version ?? current',
    replace: 'current',
    rule: 'a sick disk blocks nothing',
    round: 3,
  },
  {
    name: 'the ring drops the version at which the peer stands',
    file: 'src/core/cib/store/write-job.ts',
    find: ', ...atPeer]',
    replace: ']',
    rule: 'a sick disk blocks nothing',
    round: 90,
  },
];

interface Bundle {
  readonly runRound: (seed: number) => RoundResult;
  readonly everyStep: typeof everyStep;
}

export interface Caught {
  /** The number of rounds needed, or 0 if the interrupted commit caught it. */
  readonly rounds: number;
  readonly rules: readonly string[];
}

/** Returns undefined if no round caught the mutant with the expected rule. */
export async function roundsUntilCaught(mutant: StoreMutant, rounds: number): Promise<Caught | undefined> {
  const scratch = mkdtempSync(join(tmpdir(), 'pairbeat-store-mutant-'));
  try {
    const outfile = join(scratch, 'round.mjs');
    await bundleWorker(outfile, changedBy(mutant), 'test/simulation/store/all.ts');
    const { runRound, everyStep: stepByStep } = (await import(pathToFileURL(outfile).href)) as Bundle;
    const isCaught = (rules: readonly string[]): boolean =>
      mutant.rule === undefined ? rules.length > 0 : rules.includes(mutant.rule);
    const known = mutant.round === undefined ? [] : violationsOf(runRound, mutant.round);
    if (isCaught(known)) return { rounds: 1, rules: known };
    const atSteps = stepViolations(stepByStep, isCaught);
    if (atSteps !== undefined) return { rounds: 0, rules: atSteps };
    for (let seed = 1; seed <= rounds; seed++) {
      const rules = violationsOf(runRound, seed);
      if (isCaught(rules)) return { rounds: seed, rules };
    }
    return undefined;
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

function stepViolations(
  stepByStep: typeof everyStep,
  isCaught: (rules: readonly string[]) => boolean,
): readonly string[] | undefined {
  let found: readonly string[] | undefined;
  try {
    stepByStep(stepSeeds, ({ objections }) => {
      const rules = objections.map(({ rule }) => rule);
      if (isCaught(rules)) found = rules;
      return found !== undefined;
    });
  } catch (error) {
    return [`thrown: ${String(error)}`];
  }
  return found;
}

/** Returns the violations of a round. A failed assertion in the store counts as one. */
function violationsOf(runRound: (seed: number) => RoundResult, seed: number): readonly string[] {
  try {
    return runRound(seed).objections.map(({ rule }) => rule);
  } catch (error) {
    return [`thrown: ${String(error)}`];
  }
}

export function changedBy(mutant: StoreMutant): ReadonlyMap<string, string> {
  return new Map([[mutant.file, changedSource(mutant)]]);
}
