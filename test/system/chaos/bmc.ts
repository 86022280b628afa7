/**
 * The fence device of the chaos test: a simulated BMC that really cuts a host's power, and can misbehave.
 *
 * Each node has a plugin `external/board`, which talks to this code through a shared directory that stands for a
 * management network. The device can act without answering, or report a failure after it has acted. It never reports a
 * false success, because no cluster can be safe against that.
 */
import { closeSync, mkdirSync, openSync, readSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../../src/demo/lab/host.ts';
import { bootTimeUs } from '../../../src/demo/lab/libc.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { type ChaosNode, nodeNames } from './configuration.ts';
import type { Supervisor } from './supervisor.ts';

export interface BoardMood {
  /** The delay before it acts. */
  readonly delayMs: number;
  readonly acts: boolean;
  /** The reported result. With `nothing`, it hangs until the caller times out. */
  readonly answers: 'success' | 'failure' | 'nothing';
}

export const soundBoard: BoardMood = { delayMs: 0, acts: true, answers: 'success' };

export interface BmcRequest {
  readonly atUs: number;
  readonly target: ChaosNode;
  readonly action: string;
  readonly acted: boolean;
  readonly answered: BoardMood['answers'];
}

const lookEveryMs = 5;

export class Bmc {
  readonly requests: BmcRequest[] = [];
  /** The errors of the lab itself. */
  readonly troubles: string[] = [];
  mood: BoardMood = soundBoard;
  private readonly directory: string;
  private readonly supervisors: ReadonlyMap<ChaosNode, Supervisor>;
  private readonly file: number;
  private going = true;
  private loop: Promise<void>;

  private constructor(directory: string, supervisors: ReadonlyMap<ChaosNode, Supervisor>) {
    this.directory = directory;
    this.supervisors = supervisors;
    writeFileSync(join(directory, 'requests'), '');
    this.file = openSync(join(directory, 'requests'), 'r');
    this.loop = this.serve();
  }

  static open(sharedDirectory: string, supervisors: ReadonlyMap<ChaosNode, Supervisor>): Bmc {
    const directory = join(sharedDirectory, 'board');
    mkdirSync(directory, { recursive: true });
    return new Bmc(directory, supervisors);
  }

  async close(): Promise<void> {
    this.going = false;
    await this.loop;
    closeSync(this.file);
  }

  /** Handles one request at a time, as a real BMC does. */
  private async serve(): Promise<void> {
    const buffer = Buffer.alloc(4096);
    let text = '';
    while (this.going) {
      const size = readSync(this.file, buffer, 0, buffer.length, null);
      text += buffer.toString('latin1', 0, size);
      for (let end = text.indexOf('\n'); end !== -1; end = text.indexOf('\n')) {
        const [id = '', action = '', target = ''] = text.slice(0, end).split(' ');
        text = text.slice(end + 1);
        await this.obey(id, action, target as ChaosNode).catch((error: Error) => this.troubles.push(error.message));
      }
      await sleep(lookEveryMs);
    }
  }

  private async obey(id: string, action: string, target: ChaosNode): Promise<void> {
    const { mood: behaviour } = this;
    const atUs = bootTimeUs();
    const isPower = action === 'reset' || action === 'off';
    await sleep(behaviour.delayMs);
    const acted = isPower && behaviour.acts;
    if (acted) await this.supervisors.get(target)?.cutPower();
    if (isPower) this.requests.push({ atUs, target, action, acted, answered: behaviour.answers });
    if (behaviour.answers !== 'nothing')
      writeFileSync(join(this.directory, `answer-${id}`), behaviour.answers === 'success' ? '0\n' : '1\n');
  }
}

/** The lines of `ha.cf` and `pairbeat.conf` for a pair with this device. */
export const bmcConfiguration = {
  haCf: [`stonith_host * external/board hostlist=${nodeNames.join()}`],
  pairbeat: ['fence_timeout 3', 'fence_delay 1', 'fence_probe_interval 5'],
} as const;

/**
 * The longest time to a confirmed success after a repair: one running request, the core's back-off, and one more
 * request.
 */
export const bmcBoundMs = 3000 + 1000 + 8000 + 3000;

export function installBoard(host: Host, sharedDirectory: string): void {
  host.writeFile('stonith/external/board', boardScript(join(sharedDirectory, 'board')), 0o755);
}

function boardScript(directory: string): string {
  return `#!/bin/bash
case "$1" in
  gethosts) echo "\${hostlist//,/ }"; exit 0 ;;
  getconfignames) echo hostlist; exit 0 ;;
  getinfo-*) echo board; exit 0 ;;
  reset | off | on | status) ;;
  *) exit 1 ;;
esac
[ "$1" = on ] && exit 0
read -r up rest </proc/uptime
id="$HOSTNAME-$$-$up-$RANDOM"
echo "$id $1 \${2:-none}" >>"${directory}/requests" || exit 1
exec 8<> <(:)
until [ -r "${directory}/answer-$id" ]; do read -r -t 0.01 -u 8; done
until read -r code <"${directory}/answer-$id"; do read -r -t 0.01 -u 8; done
exit "$code"
`;
}
