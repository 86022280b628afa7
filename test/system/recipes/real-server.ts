/** A web server behind an LVS director: a network namespace on one of the switches. It answers with its own address. */
import { type ChildProcess, spawn } from 'node:child_process';
import { must } from '../hosts/commands.ts';
import { type Link, switchOf } from '../hosts/network.ts';

const program: string = `const [address, port] = process.argv.slice(1);
require('node:http').createServer((_, answer) => answer.end(address)).listen(port)`;

export class RealServer {
  readonly address: string;
  readonly #port: number;
  #process: ChildProcess | undefined;

  private constructor(address: string, port: number) {
    this.address = address;
    this.#port = port;
  }

  /** `setUp` is a command that runs in the server's network namespace. */
  static async up(link: Link, address: string, port: number, setUp: readonly string[]): Promise<RealServer> {
    const cable = `real${address.split('.').at(-1)}${link}`;
    const outside = [
      `netns add ${address}`,
      `link add ${cable} type veth peer name eth0 netns ${address}`,
      `link set ${cable} master ${switchOf(link)} up`,
    ];
    const inside = ['link set lo up', 'link set eth0 up', `address add ${address}/24 dev eth0`];
    await must(['ip', '-batch', '-'], { input: `${outside.join('\n')}\n` });
    await must(['ip', '-netns', address, '-batch', '-'], { input: `${inside.join('\n')}\n` });
    await must(['ip', 'netns', 'exec', address, ...setUp]);
    const server = new RealServer(address, port);
    server.start();
    return server;
  }

  start(): void {
    const argv = ['netns', 'exec', this.address, process.execPath, '-e', program, this.address, String(this.#port)];
    this.#process = spawn('ip', argv, { stdio: 'ignore' });
  }

  kill(): void {
    this.#process?.kill('SIGKILL');
  }
}
