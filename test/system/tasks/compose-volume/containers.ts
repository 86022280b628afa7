/** Follows the hosts' journals, in which systemd reports every container, however short its life and early in a boot. */
import type { KernelHost } from '../../hosts/kernels/host.ts';

const started: RegExp = /Started docker-([\da-f]{64})\.scope/;
const ended: RegExp = /docker-([\da-f]{64})\.scope: (Deactivated successfully|Failed with result)/;

export class Containers {
  /** The host of each start so far. */
  readonly starts: KernelHost[] = [];
  haveRunTwice: boolean = false;
  readonly #running = new Map<string, KernelHost>();

  constructor(hosts: readonly KernelHost[]) {
    for (const host of hosts) {
      host.on('down', () => {
        for (const [id, where] of this.#running) if (where === host) this.#running.delete(id);
      });
      host.on('line', (line: string) => {
        this.#running.delete(ended.exec(line)?.[1] ?? '');
        const id = started.exec(line)?.[1];
        if (id === undefined) return;
        this.#running.set(id, host);
        this.starts.push(host);
        this.haveRunTwice ||= new Set(this.#running.values()).size > 1;
      });
    }
  }

  countOn(host: KernelHost): number {
    return [...this.#running.values()].filter((where) => where === host).length;
  }
}
