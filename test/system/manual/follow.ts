/** Types one command of the manual on a host, and compares its output with the page. */
import { firstMissingLine, type Instruction } from '../../compatibility/peers/guide.ts';
import { type Outcome, within } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';

const timeoutMs = 120_000;
/** The pages tell the reader to repeat these until they show the expected output. All other commands run once. */
const query = /^(curl |crm status|crm resource locate |pairbeat (status|timeline|fence-status))/;
const endsTheBoot = /^systemctl (reboot|poweroff)/;

export async function follow(host: Host, { command, prints }: Instruction): Promise<void> {
  // A page that goes on with a node without power has told the reader to power it on.
  if (!host.isUp) await host.powerOn();
  const type = (): Promise<Outcome> => host.run(['bash', '-lc', `cd && { ${command}\n} 2>&1`], { timeoutMs });
  if (endsTheBoot.test(command)) return endTheBoot(host, type, command.includes('reboot'));

  let outcome: Outcome = { code: 0, stdout: '', stderr: '' };
  const succeeds = async (): Promise<boolean> => {
    outcome = await type();
    return outcome.code === 0 && firstMissingLine(prints, outcome.stdout) === undefined;
  };
  const isRight = query.test(command) ? await within(timeoutMs, succeeds, 1000) : await succeeds();
  if (process.env['MANUAL_TRANSCRIPT'] === '1' || !isRight) process.stdout.write(outcome.stdout + outcome.stderr);
  if (isRight) return;
  const missing = firstMissingLine(prints, outcome.stdout);
  throw new Error(`The command exited with ${outcome.code}${missing === undefined ? '' : `, without "${missing}"`}.`);
}

/** The command may be killed with its host, so its exit code means nothing. */
async function endTheBoot(host: Host, type: () => Promise<Outcome>, comesBack: boolean): Promise<void> {
  let wentDown = false;
  host.once('down', () => {
    wentDown = true;
  });
  const { stdout } = await type();
  if (!(await within(timeoutMs, () => wentDown && (host.isUp || !comesBack))))
    throw new Error(`${host.name} did not ${comesBack ? 'reboot' : 'go down'}. ${stdout}`);
}
