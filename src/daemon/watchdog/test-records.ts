/** Stores the outcome of `pairbeat watchdog-test` on this node, and a test that has begun, across the reset. */
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { Result } from '../../core/base/result.ts';
import { doubtAbout, type WatchdogDoubt, type WatchdogDriver } from '../../core/config/runtime/watchdog-driver.ts';
import type { MachineIdentity } from '../../io/system/watchdog-facts.ts';
import type { Disk } from '../../ports/disk.ts';
import type { WatchdogTestReport } from '../../protocol/supervision-report.ts';

export interface BegunTest {
  /** The time of day, which also identifies the test in the messages to the peer. */
  readonly atMs: number;
  readonly bootId: string;
  readonly machine: string;
  readonly driver: string;
  readonly timeoutSeconds: number;
  /** The time within which the peer counts on the reset. */
  readonly limitMs: number;
}

export type TestOutcome = Pick<WatchdogTestReport, 'outcome' | 'resetAfterMs'>;

interface Content {
  readonly begun?: BegunTest;
  /** The last outcome for each driver and machine, oldest first. */
  readonly results: readonly (BegunTest & TestOutcome)[];
}

const fileName = 'watchdog-tests.json';
const resultsMax = 8;
const text = { type: 'string' } as const;
const number = { type: 'number', minimum: 0, maximum: 1e14 } as const;
const properties = { atMs: number, bootId: text, machine: text, driver: text, timeoutSeconds: number, limitMs: number };
const required = Object.keys(properties);
const parseContent: JsonParser<Content> = jsonParser({
  type: 'object',
  required: ['results'],
  properties: {
    begun: { type: 'object', properties, required },
    results: {
      type: 'array',
      items: {
        type: 'object',
        properties: { ...properties, outcome: { enum: ['passed', 'failed'] }, resetAfterMs: number },
        required: [...required, 'outcome'],
      },
    },
  },
});

export class TestRecords {
  readonly #disk: Pick<Disk, 'read' | 'write'>;
  readonly #machine: MachineIdentity;
  #content: Content = { results: [] };

  constructor(disk: Pick<Disk, 'read' | 'write'>, machine: MachineIdentity) {
    this.#disk = disk;
    this.#machine = machine;
  }

  /** A damaged file counts as none. */
  async open(): Promise<void> {
    const read = await this.#disk.read(fileName);
    const stored = parseContent(read.ok ? new TextDecoder().decode(read.value) : '');
    if (stored.ok) this.#content = stored.value;
  }

  get begun(): BegunTest | undefined {
    return this.#content.begun;
  }

  lastTest({ identity }: WatchdogDriver): WatchdogTestReport | undefined {
    const found = this.#content.results.find(
      ({ driver, machine }) => driver === identity && machine === this.#machine.id,
    );
    if (found === undefined) return undefined;
    const { bootId: _bootId, machine: _machine, driver: _driver, ...report } = found;
    return report;
  }

  doubtAbout(driver: WatchdogDriver): WatchdogDoubt | undefined {
    return doubtAbout(driver, this.#machine.isGuest, this.lastTest(driver)?.outcome);
  }

  begin(test: Omit<BegunTest, 'machine'>): Promise<Result<void>> {
    return this.#store({ ...this.#content, begun: { ...test, machine: this.#machine.id } });
  }

  /** Without an outcome, that of the previous test stays. */
  end(outcome?: TestOutcome): Promise<Result<void>> {
    const { begun, results } = this.#content;
    if (begun === undefined || outcome === undefined) return this.#store({ results });
    const others = results.filter(({ driver, machine }) => driver !== begun.driver || machine !== begun.machine);
    return this.#store({ results: [...others, { ...begun, ...outcome }].slice(-resultsMax) });
  }

  #store(content: Content): Promise<Result<void>> {
    this.#content = content;
    return this.#disk.write(fileName, new TextEncoder().encode(JSON.stringify(content)));
  }
}
