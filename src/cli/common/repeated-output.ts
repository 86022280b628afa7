/**
 * Keeps a command that is run again, because another client's commit came first, from printing its warnings twice.
 */
import type { OutputForm, Terminal } from './terminal.ts';

/** Returns a function that gives the terminal for the next run. It omits the texts that earlier runs have printed. */
export function terminalsForRuns(terminal: Terminal): () => Terminal {
  const printed: string[] = [];
  return () => {
    const earlier = new Set(printed);
    const once = (stream: 'out' | 'error') => (text: string, form?: OutputForm) => {
      if (earlier.has(text)) return;
      // A command that prints without end, such as a monitor, is never repeated.
      if (printed.length < rememberedMax && text.length < rememberedLengthMax) printed.push(text);
      terminal[stream](text, form);
    };
    return Object.create(terminal, {
      ...Object.getOwnPropertyDescriptors(terminal),
      out: { value: once('out'), enumerable: true },
      error: { value: once('error'), enumerable: true },
    }) as Terminal;
  };
}

const rememberedMax = 200;
const rememberedLengthMax = 4096;
