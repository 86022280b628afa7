/**
 * Sets up pino for `logger.ts`. pino filters by level, adds the component of a child logger,
 * serializes each line as JSON, and hands it to every destination whose level it reaches. A destination gets both that
 * JSON and the parts of the line, so that it can write a text format instead.
 *
 * pino's own file output and worker threads are not used. The destinations queue their lines and never block.
 */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { DestinationStream, Logger as PinoLogger } from 'pino';
import type { LogLevel } from '../../ports/log.ts';
import { productFile } from '../system/product-files.ts';
import type { LineOrigin, LogLine } from './line.ts';

export type LevelLogger = PinoLogger<LogLevel>;

export interface Destination {
  /** The least severe level that this destination takes. */
  readonly level: LogLevel;
  write(line: LogLine, json: string): void;
}

/** The numbers are pino's own, where it has an equivalent level. */
const levels: Readonly<Record<LogLevel, number>> = {
  critical: 60,
  error: 50,
  warning: 40,
  notice: 35,
  info: 30,
  debug: 20,
};

export function createPinoLogger(
  origin: LineOrigin,
  destinations: readonly Destination[],
  now: () => Date,
): LevelLogger {
  const pino = loadPino();
  const streams = destinations.map((destination) => ({
    level: destination.level,
    stream: asPinoStream(destination, pino.symbols.needsMetadataGsym),
  }));
  return pino<LogLevel>(
    {
      base: { host: origin.host, program: origin.identifier, pid: origin.pid },
      customLevels: levels,
      useOnlyCustomLevels: true,
      // This is only the initial level. `logger.ts` lowers it to `debug` while debugging is on.
      level: 'info',
      messageKey: 'text',
      timestamp: () => `,"time":"${now().toISOString()}"`,
      formatters: { level: (label) => ({ level: label }) },
    },
    pino.multistream(streams, { levels }),
  );
}

/** What pino sets on a stream before each write, if the stream asks for metadata. */
interface LineMetadata {
  lastLevel: number;
  lastMsg: string;
  /** The timestamp as a JSON string, with its quotes. */
  lastTime: string;
}

const levelNames = new Map(Object.entries(levels).map(([name, number]) => [number, name as LogLevel]));

function asPinoStream(destination: Destination, needsMetadata: symbol): DestinationStream {
  return {
    [needsMetadata]: true,
    write(this: LineMetadata, json: string) {
      const level = levelNames.get(this.lastLevel)!;
      destination.write({ level, text: this.lastMsg, at: new Date(this.lastTime.slice(1, -1)) }, json);
    },
  };
}

let loadedPino: typeof import('pino') | undefined;

/** Loads pino once, when the first logger is created. An installed Pairbeat has its own copy in `dist/native`. */
function loadPino(): typeof import('pino') {
  // `productFile` resolves the path within Pairbeat's package. Without that copy, pino comes from node_modules.
  const packed = productFile('dist/native/pino.cjs');
  loadedPino ??= createRequire(import.meta.url)(existsSync(packed) ? packed : 'pino') as typeof import('pino');
  return loadedPino;
}
