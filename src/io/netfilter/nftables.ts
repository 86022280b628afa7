/**
 * Calls libnftables, the library behind the `nft` command, inside this process (for `packet-filter.ts`). A transaction
 * takes less than a millisecond this way. Running the command takes tens of milliseconds, and longer on a busy machine.
 * `nftables()` returns undefined if the library or koffi is missing.
 */
import { loadKoffi } from '../system/koffi.ts';

export interface Nftables {
  /** Runs nft commands. `text` is their output, or the error message if they failed. */
  run(commands: string): { readonly ok: boolean; readonly text: string };
}

let opened: Nftables | undefined;
let tried = false;

export function nftables(): Nftables | undefined {
  if (!tried) {
    tried = true;
    opened = open();
  }
  return opened;
}

function open(): Nftables | undefined {
  try {
    const library = loadKoffi().load('libnftables.so.1');
    const create = library.func('void *nft_ctx_new(uint32_t flags)');
    const bufferOutput = library.func('int nft_ctx_buffer_output(void *context)');
    const bufferErrors = library.func('int nft_ctx_buffer_error(void *context)');
    const run = library.func('int nft_run_cmd_from_buffer(void *context, const char *commands)');
    const output = library.func('const char *nft_ctx_get_output_buffer(void *context)');
    const errors = library.func('const char *nft_ctx_get_error_buffer(void *context)');
    const context = create(0);
    if (context === null || bufferOutput(context) !== 0 || bufferErrors(context) !== 0) return undefined;
    return {
      run(commands) {
        const ok = run(context, commands) === 0;
        return { ok, text: String((ok ? output(context) : errors(context)) ?? '') };
      },
    };
  } catch {
    return undefined;
  }
}
