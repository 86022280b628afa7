/** Prints how long the refusal of each oversized input takes, without the start of Node.js. */
import { measureRefusals } from '../support/limits/measure.ts';

const row = (name: string, cpu: string, wall: string): string => name.padEnd(32) + cpu.padStart(8) + wall.padStart(9);

console.log(row('Input', 'CPU ms', 'Wall ms'));
for (const { name, refusal, answer, cpuMs, wallMs } of await measureRefusals()) {
  console.log(row(name, cpuMs.toFixed(0), wallMs.toFixed(0)));
  if (answer.includes(refusal)) continue;
  console.log(`  The expected refusal is missing: ${answer}`);
  process.exitCode = 1;
}
