/** The output and exit codes of `pairbeat prove`. Its findings are tested in test/unit/prove. */
import { expect, it } from 'vitest';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import type { ProveAnswer, ProveQuestion, ProveReport } from '../../../../src/protocol/prove-report.ts';
import { expectGolden, run, type TestTerminal, transcribe } from '../run-command.ts';

const cut = { kind: 'every-network-cut', title: 'every network between the nodes failed', tried: 44 };
const found: ProveReport = {
  directory: '/etc/ha.d',
  nodes: ['alpha', 'beta'],
  onlyThere: ['deadtime 20'],
  protection: { state: 'UNPROTECTED', reason: 'no fence device', advice: 'a fence device' },
  firstSeed: 1,
  failures: 1000,
  kinds: [{ ...cut, ranTwice: 17, stayedDown: 0, longestOutageSeconds: 0 }],
  ranTwice: [
    {
      ...cut,
      times: 17,
      longestSeconds: 57.7,
      resources: ['192.168.1.100', 'httpd'],
      seed: 829,
      failure: 'nothing got through between the nodes for 83 s (eth0), and both went on running',
      preventedBy: [1],
    },
  ],
  preventions: [
    {
      what: 'a fence device for each node',
      lines: [{ file: 'ha.cf', line: 'stonith_host alpha fence_ipmilan ...' }],
      triedAgain: 17,
      stillTwice: 0,
    },
  ],
  longestOutage: {
    kind: 'both-lost-power',
    title: 'both nodes lost power, and one came back',
    seconds: 124.6,
    group: '192.168.1.100',
    seed: 220,
    failure: 'both nodes lost power; alpha had it back after 30 s, beta 199 s later',
    shorterWith: { file: 'ha.cf', line: 'initdead 60', seconds: 64.6, triedAgain: 43 },
  },
  stayedDown: [
    {
      kind: 'stop-failed',
      title: 'a service could not be stopped',
      tried: 43,
      times: 40,
      group: '192.168.1.100',
      why: 'It could not be stopped.',
      advice: 'Stop it by hand.',
      seed: 20,
    },
  ],
  faults: [],
};
const clean: ProveReport = {
  ...found,
  protection: {
    state: 'CANNOT FAIL OVER',
    reason: 'ha.cf names no device for beta',
    advice: 'a stonith_host line for beta',
  },
  onlyThere: [],
  ranTwice: [],
  preventions: [],
  stayedDown: [],
};

function prove(argv: readonly string[], answer: ProveAnswer, asked: ProveQuestion[] = [], terminal: TestTerminal = {}) {
  const services = {
    version: '0',
    prove: async (_directory: string, question: ProveQuestion) => {
      asked.push(question);
      question.onProgress(1, 2);
      return answer;
    },
  } as unknown as Parameters<typeof runPairbeat>[2];
  return run((screen) => runPairbeat(['prove', ...argv], screen, services), terminal);
}

it('prints the most serious result first, with the lines that prevent it', async () => {
  const story = {
    seed: 829,
    failure: 'x',
    story: ['     0.0 s  FAILURE: x', '    10.0 s  beta: Starting httpd here.'],
    ranTwiceSeconds: 2,
    outageSeconds: 0,
  };
  const refusal = {
    ok: false,
    problem: { code: 'prove-configuration-invalid', fields: { directory: '/etc/ha.d', errors: 1 } },
    findings: ['ha.cf:3:1: error: ...'],
  } as const;
  const runs = [
    transcribe('pairbeat prove', await prove(['/etc/ha.d'], { ok: true, value: found })),
    transcribe('pairbeat prove, nothing found', await prove(['/etc/ha.d'], { ok: true, value: clean })),
    transcribe('pairbeat prove --seed 829', await prove(['/etc/ha.d', '--seed', '829'], { ok: true, value: story })),
    transcribe('pairbeat prove, with errors', await prove(['/etc/ha.d'], refusal)),
  ];
  expectGolden('prove', runs.join(''));
});

it('exits with 0 when nothing ran twice, 1 when something did, and otherwise when it could not run', async () => {
  const codes = [clean, found, { ...clean, faults: [{ seed: 1, text: 'F2' }] }].map((value) =>
    prove(['/x'], { ok: true, value }),
  );
  expect((await Promise.all(codes)).map(({ code }) => code)).toEqual([0, 1, 1]);
  const refused = [
    'prove-no-directory',
    'prove-configuration-invalid',
    'prove-cib-invalid',
    'prove-no-pair',
    'prove-no-groups',
  ].map((code) => prove(['/x'], { ok: false, problem: { code, fields: {} }, findings: [] }));
  expect((await Promise.all(refused)).map(({ code }) => code)).toEqual([66, 6, 6, 6, 6]);
  expect((await prove(['--seeds', '0'], { ok: true, value: clean })).code).toBe(64);
});

it('gives everything as JSON', async () => {
  const { out, code } = await prove(['/x', '--json', '--seeds', '50'], { ok: true, value: found });
  expect(JSON.parse(out)).toMatchObject({ request: 'pairbeat prove', prove: found, status: { code } });
});

it('shows progress only on an interactive terminal', async () => {
  expect((await prove(['/x'], { ok: true, value: clean })).error).toBe('');
  expect((await prove(['/x'], { ok: true, value: clean }, [], { interactive: true })).error).toContain(
    '1 of 2 failures',
  );
});

it('passes on --seeds and --seed', async () => {
  const asked: ProveQuestion[] = [];
  await prove(['/x'], { ok: true, value: clean }, asked);
  await prove(['/x', '--seeds', '50'], { ok: true, value: clean }, asked);
  await prove(['/x', '--seed', '7'], { ok: true, value: clean }, asked);
  expect(asked.map(({ seeds, story }) => [seeds, story])).toEqual([
    [undefined, undefined],
    [50, undefined],
    [undefined, 7],
  ]);
});
