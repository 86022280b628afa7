/** The mutants that no trial catches, grouped by the reason. */
import type { Judgement } from '../simulator/mutation/survivors.ts';

export const survivors: readonly (Omit<Judgement, 'mutant'> & { readonly mutants: readonly string[] })[] = [
  {
    judgement: 'equivalent',
    why: 'The remaining condition implies the removed one, or a comparison with undefined is false too.',
    mutants: [
      'eligibility-driver.ts situation: pair === undefined || instance === undefined => instance === undefined',
      'eligibility-driver.ts situation: peer?.grant !== undefined && position !== undefined => peer?.grant !== undefined',
      'eligibility-driver.ts settle: situation === undefined || step === undefined => step === undefined',
      "local-copy.ts matches: !('systemId' in copy) || copy.systemId !== systemId => copy.systemId !== systemId",
    ],
  },
  {
    judgement: 'harmless',
    why: 'A marker or a record is written although it has not changed, or with a newer checkpoint that no rule needs.',
    mutants: [
      'eligibility-driver.ts setSession: isGranted !== this.#session.isGranted => true',
      'eligibility-driver.ts setSession: isPromoted !== this.#session.isPromoted => true',
      'eligibility-driver.ts promote: promoted.ok && record.term !== view.record?.term => promoted.ok',
      "local-copy.ts refresh: stored.standing === 'replica' && stored.period === undefined => false",
      'local-copy.ts dropOutdatedPeriod: period !== undefined => true',
      'local-copy.ts describe: period !== undefined && { period } => { period }',
    ],
  },
  {
    judgement: 'harmless',
    why: 'A limit differs by one step or one millisecond.',
    mutants: [
      'eligibility-driver.ts settle: count < stepsMax => count <= stepsMax',
      'eligibility-driver.ts settle: this.#parts.clock.nowMs() < this.#failed.atMs + retryMs => this.#parts.clock.nowMs() <= this.#failed.atMs + retryMs',
      'eligibility-driver.ts replica: this.#parts.clock.nowMs() - this.#peerStreamedMs >= this.#parts.replicaTimeoutMs => this.#parts.clock.nowMs() - this.#peerStreamedMs > this.#parts.replicaTimeoutMs',
    ],
  },
  {
    judgement: 'harmless',
    why: 'The message has the end of the WAL more often. Only the first record of two standbys depends on it.',
    mutants: [
      "eligibility-driver.ts copy: copy.kind !== 'standby' || record !== undefined => false",
      "eligibility-driver.ts copy: copy.kind !== 'standby' || record !== undefined => copy.kind !== 'standby'",
      "eligibility-driver.ts copy: copy.kind !== 'standby' || record !== undefined => record !== undefined",
    ],
  },
  {
    judgement: 'harmless',
    why: 'Only a line in the log differs, which decisions.test.ts checks.',
    mutants: ['eligibility-driver.ts require: nonce !== undefined => nonce === undefined'],
  },
  {
    judgement: 'harmless',
    why: 'An offer without a nonce is withdrawn by the next step, before it is published.',
    mutants: ['eligibility-driver.ts require: nonce !== undefined => true'],
  },
  {
    judgement: 'harmless',
    why: 'Every promotion sets the state of the commits anew.',
    mutants: ['eligibility-driver.ts setSession: !isPromoted => false'],
  },
  {
    judgement: 'open',
    why: 'The change to synchronous commits is aborted more or less often. It begins again, and a release aborts it too.',
    mutants: [
      'eligibility-driver.ts setSession: !isPromoted || session.challenge !== this.#session.challenge => true',
      'eligibility-driver.ts setSession: !isPromoted || session.challenge !== this.#session.challenge => !isPromoted',
      'eligibility-driver.ts setSession: session.challenge !== this.#session.challenge => session.challenge === this.#session.challenge',
      "eligibility-driver.ts replica: this.#watch.replica === 'late' && this.#requiring !== undefined => this.#requiring !== undefined",
      "eligibility-driver.ts replica: this.#watch.replica === 'late' => this.#watch.replica !== 'late'",
      'eligibility-driver.ts setSession: !isPromoted || session.challenge !== this.#session.challenge => !(!isPromoted || session.challenge !== this.#session.challenge)',
    ],
  },
  {
    judgement: 'open',
    why: 'A replica asks for or accepts a grant while it stops or rejoins. It still needs the position, and a stop or rewind drops the grant.',
    mutants: [
      "eligibility-driver.ts situation: this.#watch.isStreaming && !isChanging && !life.isLeaving && instance.state !== 'stopped' => this.#watch.isStreaming && !isChanging && !life.isLeaving",
      'eligibility-driver.ts situation: this.#watch.isStreaming && !isChanging && !life.isLeaving => this.#watch.isStreaming && !isChanging',
      'eligibility-driver.ts situation: this.#watch.isStreaming && !isChanging => this.#watch.isStreaming',
      "eligibility-driver.ts situation: isStreaming && this.#local.data.kind === 'present' => this.#local.data.kind === 'present'",
    ],
  },
  {
    judgement: 'open',
    why: 'The next observation corrects the state of the commits.',
    mutants: ['eligibility-driver.ts promote: synchronous => !(synchronous)'],
  },
  {
    judgement: 'open',
    why: 'A grant without a recorded period is dropped at another inspection. No trial promotes in between.',
    mutants: [
      'eligibility-driver.ts inspect: hadPeriod => true',
      'eligibility-driver.ts inspect: hadPeriod => !(hadPeriod)',
    ],
  },
  {
    judgement: 'open',
    why: 'No trial changes the clone before the first record. A start and a promotion check it too.',
    mutants: [
      'eligibility-driver.ts firstStep: peer === undefined || !pair.isProtected || !instance.hasOnePrimary => peer === undefined || !pair.isProtected',
    ],
  },
  {
    judgement: 'open',
    why: 'The record of an unusable or foreign copy counts differently, or is corrected later. No trial shows an effect.',
    mutants: [
      "eligibility-driver.ts recordBeside: peer?.isPromoted !== true || !('systemId' in peer.copy) || areDifferentDatabases(copy, peer.copy) => peer?.isPromoted !== true || !('systemId' in peer.copy)",
      "local-copy.ts refresh: isServing && stored.standing !== 'replica' => isServing",
      'local-copy.ts dropOutdatedPeriod: period !== undefined => period === undefined',
    ],
  },
];
