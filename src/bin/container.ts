/** The entry point of the container image. */
import { handleOutputErrors } from './output-errors.ts';

// The kernel drops a signal for which process 1 has no handler, so the handlers are set before the rest is loaded.
const stop = new AbortController();
for (const signal of ['SIGTERM', 'SIGINT', 'SIGQUIT'] as const) process.on(signal, () => stop.abort());
handleOutputErrors('go on');

const { runContainer } = await import('../container/run-container.ts');
process.exit(await runContainer(process.env, stop.signal));
