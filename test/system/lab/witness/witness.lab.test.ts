/**
 * Lab tests of a pair with a real witness and one address, which only the kernel's lifetime of addresses protects. Each
 * test plays LAB_ROUNDS rounds of one failure (failures.ts) on the same pair.
 */
import { eventually, expectEqual } from '../../../../src/demo/lab/expect.ts';
import { sleep } from '../../../../src/demo/lab/machine.ts';
import { seedAddress } from '../../../../src/demo/lab/seed.ts';
import { keepJournals } from '../keep-journals.ts';
import { type LabTest, type LabTestContext, labTest } from '../runner.ts';
import { connectionsTest } from './connections.ts';
import * as failures from './failures.ts';
import { missingServer, planWitnessNetwork, witnessKinds } from './server.ts';
import { Trial, type TrialOptions } from './trial.ts';

const rounds = Number(process.env['LAB_ROUNDS'] ?? 1);
if (!Number.isInteger(rounds) || rounds < 1) throw new Error('LAB_ROUNDS must be a positive whole number');

/** A daemon that has crashed must be running again within the deadtime, also on a busy machine. */
const restartDeadtimeMs = 8000;

const cases = {
  'the active node loses power': failures.activeLosesPower,
  'the standby loses power': failures.standbyLosesPower,
  'a split interrupts nothing': failures.linkFails('both'),
  'one-way loss from the active node': failures.linkFails('out'),
  'one-way loss to the active node': failures.linkFails('in'),
  'the active node loses its peer and the witness': failures.activeIsCutOff,
  'the witness is lost, and then the standby': failures.witnessThenStandbyLost,
  'the witness is lost, and then a device fences the active node': failures.witnessThenActiveLost,
  'the witness restarts during a split': failures.witnessRestartsInSplit,
  'all processes of the active node are killed': failures.processesKilled,
  'all processes of the active node are frozen': failures.processesFrozen,
  'both nodes lose power at once, and one returns': failures.bothLosePower,
  'both nodes lose power in turn, and one returns': failures.bothLosePowerInTurn,
  'heartbeat -R on each node': failures.daemonsRestart,
  'the daemon of each node crashes': failures.daemonsCrash,
  'a clean stop of each node': failures.cleanStops,
  'the active node is frozen in maintenance mode': failures.frozenInMaintenance,
} as const;
type Case = keyof typeof cases;

const maintenance: Case = 'the active node is frozen in maintenance mode';

/** Every case with each back end, in both modes. */
export function witnessTests(deadtimeMs: number): LabTest[] {
  const names = Object.keys(cases) as Case[];
  const inMode = (mode: TrialOptions['mode']): LabTest[] =>
    names
      .filter((name) => mode === 'crm' || name !== maintenance)
      .flatMap((name) => witnessKinds.map((kind) => caseTest(name, { kind, mode, deadtimeMs })));
  return [observerTest(deadtimeMs), connectionsTest, ...inMode('haresources'), ...inMode('crm')];
}

/** With this deadtime, the node that serves has three seconds in which to get the vote. */
const patient = { mode: 'haresources', deadtimeMs: 4000 } as const;

/** The tests that `npm test -- lab` includes. */
export const selectedWitnessTests: readonly LabTest[] = [
  observerTest(patient.deadtimeMs),
  caseTest('all processes of the active node are frozen', { ...patient, kind: 'etcd' }),
  caseTest('a split interrupts nothing', { ...patient, kind: 'qnetd' }),
  caseTest('the active node loses power', { ...patient, kind: 'qnetd', mode: 'crm' }),
  caseTest(maintenance, { ...patient, kind: 'etcd', mode: 'crm' }),
];

function caseTest(name: Case, options: TrialOptions): LabTest {
  const failure = cases[name];
  const deadtimeMs = Math.max(options.deadtimeMs, failure === failures.daemonsCrash ? restartDeadtimeMs : 0);
  const play = async (trial: Trial, { note }: LabTestContext): Promise<void> => {
    const takeoversMs: number[] = [];
    let roles = await trial.whole();
    for (let number = 0; number < rounds; number++) {
      try {
        // The failure must not follow the rhythm of the renewals, which come four times in a deadtime.
        await sleep((Math.random() * deadtimeMs) / 4);
        const tookMs = await failure({ trial, ...roles, number });
        if (typeof tookMs === 'number') takeoversMs.push(Math.round(tookMs));
        roles = await trial.whole();
      } catch (error) {
        console.log(`round ${number + 1} failed: ${titleOf(name, options)}`);
        throw error;
      } finally {
        expectEqual(await trial.observer.doubleOwners(), [], 'the periods with two owners');
      }
      if (rounds > 1) console.error(`round ${number + 1} passed: ${titleOf(name, options)}`);
    }
    note(`${rounds} ${rounds === 1 ? 'round' : 'rounds'}, deadtime ${deadtimeMs} ms`);
    if (takeoversMs.length > 0) note(`moved after ${Math.min(...takeoversMs)} to ${Math.max(...takeoversMs)} ms`);
  };
  return trialTest(name, { ...options, deadtimeMs, hasDevice: failure === failures.witnessThenActiveLost }, play);
}

/** Shows that the other tests can fail: without the lifetime, the same observer sees two owners. */
function observerTest(deadtimeMs: number): LabTest {
  const name = 'the observer sees two owners if the lifetime is taken from a frozen node';
  return trialTest(name, { kind: 'etcd', mode: 'haresources', deadtimeMs }, async (trial) => {
    const { active } = await trial.whole();
    failures.freeze(trial, active);
    await active.exec(['ip', 'address', 'replace', `${seedAddress}/24`, 'dev', 'eth0', 'valid_lft', 'forever']);
    const [first] = await eventually(
      'two owners',
      () => trial.observer.doubleOwners(),
      ({ length }) => length > 0,
    );
    expectEqual(first?.owners, ['node1', 'node2'], 'the owners');
  });
}

function titleOf(name: string, { kind, mode }: TrialOptions): string {
  return `witness ${kind}, ${mode} mode: ${name}`;
}

function trialTest(
  name: string,
  options: TrialOptions,
  play: (trial: Trial, context: LabTestContext) => Promise<void>,
): LabTest {
  const run = async (context: LabTestContext): Promise<void> => {
    const missing = missingServer(options.kind);
    if (missing !== undefined) context.skip(missing);
    const network = planWitnessNetwork();
    const lab = await context.lab(network.labOptions);
    const witness = await network.start(options.kind, lab);
    const { hosts } = lab;
    try {
      const trial = await Trial.open(lab, witness, options);
      await Promise.all(hosts.map((host) => trial.start(host)));
      await play(trial, context);
    } catch (error) {
      keepJournals(...hosts);
      throw error;
    } finally {
      await witness.server.close();
    }
  };
  return labTest(titleOf(name, options), run, 600_000 + rounds * 120_000);
}
