/**
 * Writes the message of `ha_logger` to the log destinations that ha.cf configures, in the daemon's format. It needs no
 * running daemon.
 */
import { accessSync, constants, openSync } from 'node:fs';
import { dirname } from 'node:path';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { LoggingConfiguration } from '../../core/config/configuration.ts';
import { loadConfiguration } from '../../daemon/configuration/load-configuration.ts';
import { createLogger } from '../../io/log/logger.ts';

export interface ScriptLine {
  readonly tag: string;
  readonly debug: boolean;
  readonly message: string;
}

/** If the configuration does not load, the message goes to syslog, which every machine has. */
const fallbackLogging: LoggingConfiguration = { facility: 'daemon', debug: 0, syslogFormat: true, badPackets: true };

export async function writeScriptLog(haDir: string, { tag, debug, message }: ScriptLine): Promise<Result<void>> {
  // `awaitedDevices: 'any'` keeps a missing network device from failing the load.
  const { configuration } = await loadConfiguration({ haDir }, { awaitedDevices: 'any' });
  const { logfile, debugfile, ...logging } = configuration?.logging ?? fallbackLogging;
  // A debug message goes only to the debug file. If there is none, it goes to the log file, so that it is not lost.
  const debugTarget = debugfile ?? (debug ? logfile : undefined);
  const files = {
    ...(logfile === undefined || debug ? {} : { logfile }),
    ...(debugTarget === undefined ? {} : { debugfile: debugTarget }),
  };
  for (const path of Object.values(files)) {
    const error = whyNotWritable(path);
    if (error !== undefined) return failure('file-not-writable', { path, error });
  }
  const log = createLogger({
    configuration: { ...logging, ...files, debug: debug ? 1 : 0 },
    messageText: (problem) => String(problem.fields['message']),
    identifier: tag.replace(/[^\x21-\x7e]/g, '?').slice(0, 64),
    // The message must not appear on the calling script's terminal.
    standardError: openSync('/dev/null', 'w'),
    environment: {},
  });
  log.write(debug ? 'debug' : 'info', { code: 'script-said', fields: { message } });
  log.flushSync();
  return success(undefined);
}

/** Returns the errno code, or undefined if the file is writable. For a missing file, its directory is tested. */
function whyNotWritable(path: string): string | undefined {
  for (const candidate of [path, dirname(path)]) {
    try {
      accessSync(candidate, constants.W_OK);
      return undefined;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code !== 'ENOENT' || candidate !== path) return code ?? String(error);
    }
  }
  return undefined;
}
