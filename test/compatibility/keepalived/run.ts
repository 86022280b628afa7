/**
 * `npm test -- keepalived`: runs generated configurations under keepalived, and their imports under Pairbeat, in two
 * labs with the same steps. A difference that no remark of the import names fails the test. ../README.md has the rules.
 */
import { resolve } from 'node:path';
import { enterLab } from '../../../src/demo/lab/enter.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { parseArguments } from '../../support/arguments.ts';
import { exitCode, report, reportCheck } from '../../support/results.ts';
import { type LabTestContext, labTest, runLabTests } from '../../system/lab/runner.ts';
import { generateSample } from './generate.ts';
import { ImportedPair } from './imported-pair.ts';
import { describeDifference, type Finding, judge, type Round } from './judge.ts';
import { Keepalived } from './keepalived.ts';
import { describeStep, hosts, type Sample } from './sample.ts';
import { Site } from './site.ts';

const { values } = parseArguments({
  options: {
    first: { type: 'string', default: '1' },
    seeds: { type: 'string', default: '100' },
    seed: { type: 'string' },
    jobs: { type: 'string', default: '12' },
    bin: { type: 'string' },
    keepalived: { type: 'string', default: 'keepalived' },
    print: { type: 'boolean' },
  },
});

/** Nothing reports that a notify script has ended, so a silent difference must last for this many readings. */
const silentReadings = 30;
const counts = { equal: 0, remarked: 0, refused: 0, 'silently different': 0 };

interface Verdict {
  readonly kind: keyof typeof counts;
  readonly details: readonly string[];
}

async function compare(sample: Sample, context: LabTestContext): Promise<Verdict> {
  const ourLab = await context.lab({ hosts });
  const pair = new ImportedPair(ourLab, values.bin && resolve(values.bin));
  const ours = new Site(ourLab, sample, pair);
  await ours.install();
  const imported = await pair.import(sample);
  if ('refusal' in imported) return { kind: 'refused', details: [imported.refusal] };
  const theirLab = await context.lab({ hosts });
  const theirs = new Site(theirLab, sample, new Keepalived(theirLab, sample, values.keepalived));
  await theirs.install();

  const rounds: Round[] = [];
  const codes = new Set<string>();
  for (const [at, step] of sample.steps.entries()) {
    await Promise.all([theirs.play(step), ours.play(step)]);
    for (let reading = 1; ; reading++) {
      rounds[at] = { step, keepalived: await theirs.facts(), pairbeat: await ours.facts() };
      const findings: Finding[] = judge(sample, imported.remarks, rounds);
      const silent = findings.filter(({ remark }) => remark === undefined);
      if (silent.length === 0) {
        for (const { remark } of findings) if (remark !== undefined) codes.add(remark.code);
        break;
      }
      if (reading === silentReadings) {
        const remarks = imported.remarks.map(({ code, fields }) => `Remark: ${code} ${JSON.stringify(fields)}`);
        return { kind: 'silently different', details: [...silent.map(describeDifference), ...remarks] };
      }
      await sleep(1000);
    }
  }
  return { kind: codes.size === 0 ? 'equal' : 'remarked', details: [...codes] };
}

async function testSeed(seed: number, context: LabTestContext): Promise<void> {
  const { kind, details } = await compare(generateSample(seed), context);
  counts[kind]++;
  if (kind === 'silently different')
    throw new Error([`The pairs differ silently. "--seed ${seed} --print" shows the files.`, ...details].join('\n'));
  context.note([kind, ...details].join(' '));
}

function print({ files, steps }: Sample): void {
  for (const [path, lines] of files)
    console.log([path, ...lines.map(({ text }, at) => `${String(at + 1).padStart(3)} ${text}`)].join('\n'));
  console.log(steps.map(describeStep).join('\n'));
}

const seeds =
  values.seed === undefined
    ? Array.from({ length: Number(values.seeds) }, (_, at) => Number(values.first) + at)
    : [Number(values.seed)];

if (values.print) for (const seed of seeds) print(generateSample(seed));
else
  await enterLab(import.meta.url, async () => {
    const tests = seeds.map((seed) => labTest(`seed ${seed}`, (context) => testSeed(seed, context), 1_800_000));
    await runLabTests(tests, Number(values.jobs), report);
    const summary = Object.entries(counts)
      .map(([kind, count]) => `${count} ${kind}`)
      .join(', ');
    console.log(`${seeds.length} configurations: ${summary}`);
    // An import that refused everything would never differ.
    if (seeds.length >= 20) reportCheck('most configurations are accepted', counts.refused < seeds.length / 2, summary);
    return exitCode();
  });
