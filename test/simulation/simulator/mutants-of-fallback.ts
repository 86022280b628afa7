/** Mutants for the rules by which a pair falls back from its witness on its devices. `npm test -- mutants fallback:` runs them. */
import type { Mutant } from './mutant-list.ts';

const file = 'src/core/lease/fallback.ts';
const simulated = 'test/simulation/simulator/witness-fallback.test.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'the pair never falls back',
    file,
    find: "countNodesWith(step, 'witnessAway') > 0",
    replace: "countNodesWith(step, 'witnessAway') > 2",
    test: 'test/simulation/simulator/recovery/judge.test.ts',
  },
  {
    name: 'both nodes must have lost the witness',
    file,
    find: "countNodesWith(step, 'witnessAway') > 0",
    replace: "countNodesWith(step, 'witnessAway') > 1",
  },
  {
    name: 'the peer need not agree',
    file,
    find: "countNodesWith(step, 'hasDevice') === 2",
    replace: "countNodesWith(step, 'hasDevice') > 0",
  },
  {
    name: 'a node ignores that its peer was the last survivor',
    file,
    find: "witness.holder === 'peer'",
    replace: 'false',
    test: simulated,
  },
  {
    name: 'the devices are not probed again',
    file: 'src/core/node/host-events.ts',
    find: "if (fallback === 'pending') probeFenceDevices(state);",
    replace: '',
    test: simulated,
  },
  { name: 'no device needs to work', file, find: "'deviceWorks') > 0", replace: "'deviceWorks') >= 0" },
  { name: 'a short outage is enough', file, find: 'awayAfterUs = 5 *', replace: 'awayAfterUs = 0 *' },
  { name: 'a booting host gets no more time', file, find: 'firstAnswerUs = 30 *', replace: 'firstAnswerUs = 5 *' },
  { name: 'an outage during a split counts', file, find: 'outage.sinceUs : nowUs', replace: 'outage.sinceUs : 0' },
  { name: 'one answer ends it', file, find: 'backAfterUs = 10 *', replace: 'backAfterUs = 0 *', test: simulated },
  { name: 'a node binds itself during a split', file, find: '?.atUs === state.nowUs', replace: ' !== undefined' },
  {
    name: "new terms rest on the agent host's former report",
    file,
    find: 'awayWitness === witness && hasHostLeftLease(state)',
    replace: 'awayWitness === witness',
  },
  {
    name: 'a node is free before its peer has stored that',
    file: 'src/core/lease/exchange.ts',
    find: "if (flags.includes('stored') &&",
    replace: "if ((flags.includes('stored') || state.record.awayWitness !== undefined) &&",
  },
  {
    name: 'a node frees itself without its peer',
    file: 'src/core/lease/binding.ts',
    find: 'const isRemoved = commonWitness(step) === undefined;',
    replace: 'const isRemoved = witness === undefined;',
  },
  {
    name: 'the standby recalls its vote from a peer that is still bound',
    file: 'src/core/lease/cession.ts',
    find: "!flags.includes('free');",
    replace: "flags.includes('free');",
  },
  {
    name: 'a bound node fences a free peer without the delay',
    file: 'src/core/node/fencing/workflow.ts',
    find: "state.fallback === 'changing'",
    replace: 'false',
  },
  {
    name: 'the pair relies on a storage device',
    file: 'src/core/node/device-fitness.ts',
    find: 'cutsOnlyStorage(state, name)',
    replace: 'false',
  },
  {
    name: 'the outlets are not checked first',
    file: 'src/core/node/host-events.ts',
    find: "if (fallback === 'pending' || fallback === 'active') askAboutLivePeer(state);",
    replace: '',
    test: 'test/unit/core/node/host-events-rules.test.ts',
  },
  {
    name: 'two_node off stops the survivor',
    file: 'src/core/node/quorum.ts',
    find: '|| reliesOnDevices(state.fallback)',
    replace: '',
  },
  {
    name: 'the survivor leaves the vote to a restored peer',
    file: 'src/core/lease/vote.ts',
    find: "recordsSurvivor(step) ? 'claim' : 'check'",
    replace: "'check'",
    test: simulated,
  },
  {
    name: 'a restarted daemon forgets the outage',
    file: 'src/core/lease/step.ts',
    find: 'isLong: true',
    replace: 'isLong: false',
    test: simulated,
  },
];

export const mutantsOfFallback: readonly Mutant[] = mutants.map((mutant) => ({
  test: 'test/unit/core/lease/fallback.test.ts',
  ...mutant,
  name: `fallback: ${mutant.name}`,
}));
