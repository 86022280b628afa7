/** Mutants of the intent to fence, and of the wait for devices at the end of a lease. */
import type { Mutant } from './mutant-list.ts';

const folder = 'src/core/node/fencing';
const intentTest = 'test/unit/core/node/fencing/intent.test.ts';
const waitModelTest = 'test/unit/core/node/fencing/device-wait-model.test.ts';
const waitRulesTest = 'test/unit/core/node/fencing/device-wait-rules.test.ts';
const firstDeviceTest = 'test/unit/core/node/fencing/first-device-model.test.ts';
const racesTest = 'test/simulation/simulator/fence-races.test.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'the first device is one that has answered only before the loss',
    file: `${folder}/first-device.ts`,
    find: 'repliedUs >= query.askedUs',
    replace: 'true',
    test: firstDeviceTest,
  },
  {
    name: 'the wait for the first device uses up the lead in a split',
    file: `${folder}/first-device.ts`,
    find: 'fencing.requestedUs + spareUs',
    replace: 'Infinity',
    test: firstDeviceTest,
  },
  {
    name: 'a device that watches an unused outlet goes first',
    file: `${folder}/first-device.ts`,
    find: 'fencing.reportedOn?.has(name) === true',
    replace: 'true',
    test: firstDeviceTest,
  },
  {
    name: 'any device that answers goes first',
    file: `${folder}/first-device.ts`,
    find: 'skipping.includes(name) && ',
    replace: '',
    test: firstDeviceTest,
  },
  {
    name: 'the first device is the only one that is tried',
    file: `${folder}/workflow.ts`,
    find: '(fencing.attempts + (fencing.firstDevice ?? 0))',
    replace: '(fencing.firstDevice ?? 0)',
    test: firstDeviceTest,
  },
  {
    name: "a node fences without the peer's acknowledgement",
    file: `${folder}/intent-state.ts`,
    find: "if (theirs.ack < own.version) return 'unanswered';",
    replace: '',
    by: 'S5',
    situation: 'fencing: both nodes get an order at once',
  },
  {
    name: 'both nodes win a tie',
    file: `${folder}/intent-state.ts`,
    find: "return isFirst ? 'proceed' : 'wait';",
    replace: "return 'proceed';",
    by: 'S5',
    situation: 'fencing: both nodes get an order at once',
  },
  {
    name: "a node ignores the peer's running attempt",
    file: `${folder}/intent-state.ts`,
    find: "if (mayTakeEffect(theirs)) return 'wait';",
    replace: '',
    by: 'S5',
    situation: "fencing: an order arrives during the peer's attempt",
  },
  {
    name: 'a cancelled attempt is taken for harmless',
    file: `${folder}/intent.ts`,
    find: "outcome === 'unknown' ? lateEffectUs : afterResultUs",
    replace: 'afterResultUs',
    test: intentTest,
  },
  {
    name: "the attempt of the peer's previous daemon is forgotten",
    file: `${folder}/intent-report.ts`,
    find: 'nowUs + lateEffectUs',
    replace: 'nowUs',
    test: intentTest,
  },
  {
    name: 'an order waits without a bound for a peer that cannot answer',
    file: `${folder}/intent.ts`,
    find: "log(state, 'fencing-unacknowledged'); return true;",
    replace: 'return false;',
    test: intentTest,
  },
  {
    name: 'two unanswered orders wait equally long',
    file: `${folder}/intent.ts`,
    find: 'isRace ? delayBeforeFirstAttemptMs(state) : 0',
    replace: '0',
    test: intentTest,
  },
  {
    name: 'the intent of a peer behind a one-way link is ignored',
    file: `${folder}/intent.ts`,
    find: 'const waitMs = hasAnnounced(theirs)',
    replace: 'const waitMs = false',
    test: intentTest,
  },
  {
    name: 'the attempt of a peer that has fallen silent is ignored',
    file: `${folder}/intent.ts`,
    find: "if (theirs.intent.kind !== 'acts') return true;",
    replace: 'return true;',
    test: intentTest,
  },
  {
    name: 'neither of two running attempts is cancelled',
    file: `${folder}/workflow.ts`,
    find: '&& mustYield(state)',
    replace: '&& false',
    test: intentTest,
  },
  {
    name: 'both nodes ask for a reset by the watchdog',
    file: `${folder}/workflow.ts`,
    find: "&& beginToAct(state, 'watchdog')",
    replace: '',
    test: 'test/unit/core/node/fencing/self-reset.test.ts',
  },
  {
    name: 'an order waits for the answer of release 1.1.0',
    file: `${folder}/intent-report.ts`,
    find: '.includes(intentCapability) !== true',
    replace: '.length === 0',
    test: racesTest,
  },
  {
    name: 'the end of a lease overtakes a working device',
    file: `${folder}/device-wait-rule.ts`,
    find: 'progress.isAttempting ||',
    replace: '',
    by: 'lease',
    situation: 'witness: a slow device fences a suspended node',
  },
  {
    name: 'a lease that has ended before the vote leaves the devices untried',
    file: `${folder}/device-wait.ts`,
    find: 'return boundMs > 0 && state.groups.length > 0;',
    replace: 'return false;',
    test: 'test/unit/core/node/fencing/workflow-rules.test.ts',
  },
  {
    name: 'a device without power delays the takeover for its whole timeout',
    file: `${folder}/device-wait-rule.ts`,
    find: 'if (progress.waitedMs >= boundMs) return false;',
    replace: '',
    test: racesTest,
  },
  {
    name: 'physical hosts: a guest is taken for one',
    file: `${folder}/device-wait.ts`,
    find: 'isPhysical ? incarnationOf(state) : undefined',
    replace: 'incarnationOf(state)',
    by: 'lease',
    situation: 'witness: a slow device fences a suspended node',
  },
  {
    name: 'physical hosts: the word of an earlier incarnation counts',
    file: `${folder}/device-wait-rule.ts`,
    find: 'peer.physicalIncarnation === peer.incarnation',
    replace: 'peer.physicalIncarnation !== undefined',
    test: waitModelTest,
  },
  {
    name: 'physical hosts: their word counts after any silence',
    file: `${folder}/device-wait-rule.ts`,
    find: '&& peer.unheardMs <= trustMs',
    replace: '',
    test: waitModelTest,
  },
  {
    name: 'physical hosts: their word overrides fence_wait and a hypervisor',
    file: `${folder}/device-wait.ts`,
    find: 'options.fencing?.trustsPhysicalPeer !== true ||',
    replace: '',
    test: waitRulesTest,
  },
  {
    name: 'physical hosts: a dead BMC delays the takeover',
    file: `${folder}/device-wait.ts`,
    find: 'if (skipsDeviceWait(state)) return false;',
    replace: '',
    test: waitRulesTest,
  },
];

export const mutantsOfFenceRaces: readonly Mutant[] = mutants.map((mutant) => ({
  ...mutant,
  name: `fence race: ${mutant.name}`,
}));
