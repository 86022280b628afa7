/** Mutants of the arbiter and its ledger, which seeds with complaints must catch. `npm test -- mutants arbiter:` runs them. */
import type { Mutant } from './mutant-list.ts';

const fileOf = (name: string): string => `src/core/node/recovery/${name}.ts`;
const [arbiter, cases, complaint, ledger, placement] = [
  fileOf('arbiter'),
  fileOf('cases'),
  fileOf('complaint'),
  fileOf('ledger'),
  fileOf('placement'),
];

const tooOften: readonly Mutant[] = [
  { name: 'no move waits', file: arbiter, find: 'nowUs < facts.nextMoveUs', replace: 'false' },
  {
    name: 'no move waits in crm mode',
    file: arbiter,
    find: 'nowUs < facts.nextMoveUs',
    replace: 'false',
    complaints: 'crm',
  },
  { name: 'three moves are free', file: ledger, find: 'freeMoves: number = 2', replace: 'freeMoves: number = 3' },
  { name: 'the pause does not grow', file: ledger, find: 'doublesEvery: 1', replace: 'doublesEvery: 100' },
  {
    name: 'a count expires with its pause',
    file: ledger,
    find: '>= 2 * pauseUsAfter(count)',
    replace: '>= pauseUsAfter(count)',
  },
  { name: "a node ignores its peer's ledger", file: ledger, find: 'merge(read, false);', replace: '' },
  { name: "the peer's times are not converted", file: ledger, find: 'nowUs - parsed.value.nowUs', replace: '-1e9' },
  {
    name: 'a group fails back during the pause',
    file: placement,
    find: 'state.nowUs >= nextFailbackUs(state, ledgerKey)',
    replace: 'true',
  },
  {
    name: 'a group fails back during the pause in crm mode',
    file: placement,
    find: 'state.nowUs >= nextFailbackUs(state, ledgerKey)',
    replace: 'true',
    complaints: 'crm',
  },
  {
    name: 'a group fails back as soon as the pause ends',
    file: ledger,
    find: '3600 * usPerSecond',
    replace: '0',
    test: 'test/unit/core/node/recovery/cases.test.ts',
  },
  { name: 'a fencing does not count', file: cases, find: '!order.mayFence', replace: 'true' },
  {
    name: 'a reset does not count if the sickness ends before it',
    file: cases,
    find: 'state.nowUs < (one.fencingUntilUs ?? 0)',
    replace: 'false',
  },
  {
    name: 'a service that reaches a sick host late leaves it uncounted',
    file: cases,
    find: "else if (source !== 'host') return;",
    replace: 'else return;',
    test: 'test/simulation/simulator/complaint-runs.test.ts',
  },
  {
    name: "an order stands although the peer's count forbids it",
    file: cases,
    find: "source === 'host' || isInTransit(state, one)",
    replace: 'true',
  },
];

const tooLate: readonly Mutant[] = [
  { name: 'only one move is free', file: ledger, find: 'freeMoves: number = 2', replace: 'freeMoves: number = 1' },
  {
    name: 'a count never expires',
    file: ledger,
    find: '>= 2 * pauseUsAfter(count)',
    replace: '>= 2000 * pauseUsAfter(count)',
  },
  {
    name: 'nothing wakes the node after the pause',
    file: cases,
    find: 'else arm(state.timers, timer, nextUs);',
    replace: '',
  },
  {
    name: "a host's hold delays a rescue",
    file: cases,
    find: 'symptomUs + confirmUs',
    replace: 'symptomUs + holdMs * usPerMs',
  },
  {
    name: "a check's hold delays a rescue",
    file: complaint,
    find: '?.wasShared !== true',
    replace: '?.wasShared === false',
  },
  {
    name: 'a hold delays a rescue in crm mode',
    file: placement,
    find: "if (hosts[other]?.kind === 'leave') return undefined;",
    replace: '',
    complaints: 'crm',
  },
  {
    name: "a symptom silences a service's complaint",
    file: cases,
    find: 'one.sinceUs + excuseUs.longest',
    replace: 'never',
  },
  {
    name: 'a restart that has not helped is repeated',
    file: arbiter,
    find: "restart === 'now' && restartedUs === undefined",
    replace: 'true',
  },
  {
    name: 'a host whose stops hang is not fenced',
    file: cases,
    find: 'canFence: canFenceLivePeer(state)',
    replace: 'canFence: false',
  },
  {
    name: 'cleanup keeps the count',
    file: placement,
    find: '{ count: 0, lastUs: state.nowUs }',
    replace: '{ count: entryOf(state, key)?.count ?? 0, lastUs: state.nowUs }',
  },
  {
    name: 'crm resource move keeps the count',
    file: placement,
    find: 'keys.filter(isNew)',
    replace: 'keys.filter(isNew).slice(0, 0)',
    complaints: 'crm',
  },
];

const needlessFencing: Mutant = {
  name: 'a host that has recovered is fenced',
  file: 'src/core/node/fencing/sick-peer.ts',
  find: "if (peer.presence !== 'up' || stageOf(state) !== 'member') return false;",
  replace:
    "if (peer.presence !== 'up') return false; if (attributes.hidden.get(reliefAttribute) === 'keep') return true;",
  by: 'S6',
  exceptions: ['S6: the peer reports itself sick'],
};

export const mutantsOfRecovery: readonly Mutant[] = [
  ...tooOften.map((mutant) => ({ ...mutant, by: 'L9' })),
  ...tooLate.map((mutant) => ({ ...mutant, by: 'L10' })),
  needlessFencing,
].map((mutant): Mutant => ({ complaints: 'haresources', ...mutant, name: `arbiter: ${mutant.name}` }));
