/** Runs many walks, and compares each step with `crm_simulate`. */
import { nowS } from '../../../unit/planner/cluster.ts';
import { askOracle, oracleTime } from '../oracle.ts';
import { judgeStep, type Scheduler } from './judge.ts';
import { walk } from './walk.ts';

const stepsOfWalk = 25;

const pacemaker: Scheduler = async (xml) => {
  const answer = await askOracle(xml, oracleTime(nowS));
  return answer.kind === 'answer' ? answer.answer : undefined;
};

/** How many steps agree; with `list` each of the others is printed as it is found. */
export async function reportWalks(first: number, count: number, list: boolean): Promise<string> {
  let [steps, agree, refused] = [0, 0, 0];
  for (let seed = first; seed < first + count; seed++)
    for (const step of walk(seed, stepsOfWalk)) {
      const verdict = await judgeStep(step, pacemaker);
      steps++;
      if (!verdict.isKnown) refused++;
      else if (verdict.agrees) agree++;
      else if (list) console.log([`seed ${seed}: ${step.title}`, ...verdict.lines].join('\n    '));
    }
  const share = ((100 * agree) / Math.max(1, steps - refused)).toFixed(1);
  return `${steps} steps of running pairs, ${refused} refused; of the others agree ${agree} (${share} %)`;
}
