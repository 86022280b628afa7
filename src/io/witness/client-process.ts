/**
 * The main loop of the witness client, the process in which a back end runs for the daemon (`connection.ts`). It reads
 * requests from standard input and writes the answers to standard output. It exits at the end of its input, that is,
 * when the daemon ends in any way.
 */
import { createInterface } from 'node:readline';
import { failure } from '../../core/base/result.ts';
import type { WitnessAnswer } from '../../core/lease/witness-request.ts';
import type { Witness } from '../../ports/witness.ts';
import { createDurableFiles } from '../files/durable-file.ts';
import { NameCache } from './dial/name-cache.ts';
import { encodeLine, monotonicMs, parseToClient, type WitnessContext } from './messages.ts';
import { openWitness } from './open-witness.ts';
import { watchOpening } from './opening.ts';

export function runWitnessClient(): void {
  let witness: Witness | undefined;
  let withOpening = (answer: WitnessAnswer): WitnessAnswer => answer;
  let address = '';
  let names: NameCache | undefined;
  let context: WitnessContext = { deadtimeMs: 0, serviceAddresses: [] };
  const exit = (): void => {
    // An orderly exit waits for a running lookup, and the open connections would keep qnetd's vote meanwhile.
    if (names?.isLookingUp === true) process.kill(process.pid, 'SIGKILL');
    process.exit(0);
  };
  // A signal to the daemon's process group must not end the client, because the daemon needs its lease while it stops
  // the resources.
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP']) process.on(signal, () => undefined);
  process.stdout.on('error', exit);
  const input = createInterface({ input: process.stdin });
  input.on('close', exit);
  input.on('line', async (line) => {
    const parsed = parseToClient(line);
    if (!parsed.ok) return refuse(parsed.problem.reason);
    const message = parsed.value;
    context = message.context ?? context;
    if (message.type === 'open') {
      witness?.close();
      const { stateDirectory } = message;
      names = new NameCache(stateDirectory === undefined ? undefined : createDurableFiles(stateDirectory));
      const options = {
        joinsTrial: true,
        names,
        deadtimeMs: () => context.deadtimeMs,
        serviceAddresses: () => context.serviceAddresses,
      };
      witness = openWitness(message.configuration, message.identity, options);
      withOpening = watchOpening(message.configuration, options);
      address = message.configuration.addresses.join(', ');
      return;
    }
    if (witness === undefined) return refuse('no witness has been named');
    const leftMs = Math.floor(message.deadlineMs - monotonicMs());
    const answer =
      leftMs > 0
        ? await witness.ask(message.request, leftMs, message.agreedId)
        : failure('witness-timeout', { address });
    process.stdout.write(encodeLine({ id: message.id, answer: withOpening(answer) }));
  });
}

function refuse(reason: string): never {
  process.stderr.write(`witness-client: Invalid request (${reason}). This program is started by heartbeat.\n`);
  process.exit(2);
}
