/**
 * The lab's power switch, with one outlet per host. Powering an outlet off kills every process of that machine and cuts
 * its cables before the switch answers.
 *
 * Hosts use it through a mailbox in their /etc/ha.d, with a fence agent (`fence_lab`) or a cluster-glue style plugin
 * (`external/lab`). Both follow the real protocols. The file `power/behaviour` sets how it behaves for each requesting
 * host.
 */
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, watch, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from './host.ts';
import type { Lab } from './lab.ts';
import { externalLab, fenceLab } from './lab-fence-scripts.ts';
import { bootTimeUs } from './libc.ts';
import { type Machine, sleep } from './machine.ts';

/**
 * How the switch handles a request to power off:
 *
 * - `works`: it powers off and reports success.
 * - `fails`: it does nothing and reports a failure. Its monitor fails too.
 * - `hangs`: it does nothing and never answers.
 * - `slow MS`: it powers off after the delay, and then answers.
 * - `late MS`: it powers off after the delay, even if the requester has gone.
 * - `lies`: it does nothing, reports success, and its status reports OFF.
 * - `half`: it does nothing, reports success, and its status reports ON.
 * - `does-and-fails`: it powers off and reports a failure.
 */
export type PowerBehaviour =
  'works' | 'fails' | 'hangs' | `slow ${number}` | `late ${number}` | 'lies' | 'half' | 'does-and-fails';

export interface PowerRequest {
  readonly atUs: number;
  /** The requesting machine. */
  readonly from: string;
  readonly action: string;
  readonly target: string;
  /** The time at which the outlet was switched, if it was. */
  readonly doneUs?: number;
}

export interface PowerSwitch {
  /** Returns the ha.cf line with which both nodes use the switch, through its fence agent or its plugin. */
  line(kind: 'agent' | 'external', ...parameters: readonly string[]): string;
  /** Sets the behaviour for the requests of one machine, or of all. */
  behave(behaviour: PowerBehaviour, machine?: Machine): void;
  /** Gives a machine outside the pair, such as a BMC or a relay, its own mailbox. */
  attach(machine: Machine): void;
  /** The on, off and reset requests so far. */
  readonly requests: readonly PowerRequest[];
  /** Called when an outlet is powered on. By default the machine stays off. */
  onPower: (host: Host) => void;
}

/** Installs the switch for the hosts of a lab. They need not be booted. The switch stops when the lab closes. */
export function installPowerSwitch(lab: Lab): PowerSwitch {
  const requests: PowerRequest[] = [];
  const liedAbout = new Set<string>();
  const power: { onPower: (host: Host) => void } = { onPower: () => undefined };

  const outlet = (name: string): Host | undefined => lab.hosts.find((host) => host.name === name);

  const cut = (target: Host): void => {
    liedAbout.delete(target.name);
    if (target.running) target.crash();
  };

  const change = async (from: Machine, action: string, target: Host): Promise<string> => {
    const request: PowerRequest = { atUs: bootTimeUs(), from: from.name, action, target: target.name };
    const index = requests.push(request) - 1;
    const [behaviour = 'works', milliseconds = '0'] = behaviourOf(from).split(' ');
    const done = (): void => {
      cut(target);
      requests[index] = { ...request, doneUs: bootTimeUs() };
      if (action === 'reset') power.onPower(target);
    };
    if (action === 'on') {
      power.onPower(target);
      return '0 Success: Powered ON';
    }
    switch (behaviour) {
      case 'fails':
        return '1 ERROR: the switch refused';
      case 'hangs':
        return new Promise(() => undefined);
      case 'lies':
        liedAbout.add(target.name);
        return '0 Success: Powered OFF';
      case 'half':
        return '0 Success: Powered OFF';
      case 'slow':
      case 'late':
        await sleep(Number(milliseconds));
        if (!lab.closed.aborted) done();
        return '0 Success: Powered OFF';
      case 'does-and-fails':
        done();
        return '1 ERROR: the switch lost its mind';
      default:
        done();
        return '0 Success: Powered OFF';
    }
  };

  const answerTo = async (from: Machine, words: readonly string[]): Promise<string> => {
    const [action = '', name = ''] = words;
    const behaviour = behaviourOf(from);
    if (action === 'list') return `0 ${lab.hosts.map((host) => host.name).join(' ')}`;
    if (action === 'monitor') return behaviour === 'fails' ? '1 ERROR: the switch does not answer' : '0 ready';
    const target = outlet(name);
    if (target === undefined) return `1 ERROR: no outlet is called ${name}`;
    if (action !== 'status') return change(from, action, target);
    return target.running && !liedAbout.has(name) ? '0 Status: ON' : '2 Status: OFF';
  };

  const serve = (machine: Machine): void => {
    const box = mailbox(machine);
    for (const name of readdirSync(box).filter((file) => file.endsWith('.request'))) {
      const file = join(box, name);
      const words = readFileSync(file, 'utf8').trim().split(' ');
      rmSync(file);
      void answerTo(machine, words).then((text) => {
        if (lab.closed.aborted) return;
        const answer = file.replace(/request$/, 'answer');
        writeFileSync(`${answer}.new`, `${text}\n`);
        renameSync(`${answer}.new`, answer);
      });
    }
  };

  const asking: Machine[] = [];
  function attach(machine: Machine): void {
    asking.push(machine);
    mkdirSync(mailbox(machine), { recursive: true, mode: 0o700 });
    watch(mailbox(machine), { signal: lab.closed }, () => serve(machine));
  }
  for (const host of lab.hosts) {
    attach(host);
    host.writeFile('stonith/fence_lab', fenceLab, 0o755);
    host.writeFile('stonith/external/lab', externalLab, 0o755);
  }

  return {
    line: (kind, ...parameters) =>
      ['stonith_host *', kind === 'agent' ? 'fence_lab' : 'external/lab', ...parameters].join(' '),
    behave(behaviour, only) {
      for (const machine of only === undefined ? asking : [only])
        writeFileSync(join(mailbox(machine), 'behaviour'), `${behaviour}\n`);
    },
    attach,
    requests,
    get onPower() {
      return power.onPower;
    },
    set onPower(handle) {
      power.onPower = handle;
    },
  };
}

/** Returns the directory that is `/etc/ha.d/power` on the machine. */
const mailbox = (machine: Machine): string => join(machine.storage, 'ha.d', 'power');

function behaviourOf(machine: Machine): string {
  try {
    return readFileSync(join(mailbox(machine), 'behaviour'), 'utf8').trim();
  } catch {
    return 'works';
  }
}
