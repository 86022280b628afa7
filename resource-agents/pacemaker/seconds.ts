/** The parameters of `ocf:pacemaker:Dummy` and `Stateful` that make an action slow. They may have a fraction. */
import type { AgentContext } from '../context.ts';

/** Returns the error message if `value` is neither empty nor a number of seconds. */
export const secondsError = (name: string, value: string): string | undefined =>
  /^(\d{1,6}(\.\d+)?s?)?$/.test(value) ? undefined : `${name} must be a number of seconds, not "${value}".`;

export async function sleepSeconds(value: string, { sleep }: AgentContext): Promise<void> {
  const seconds = Number.parseFloat(value);
  if (seconds > 0) await sleep(seconds * 1000);
}
