/** A mock of the hidden page of an ePowerSwitch 8M+, which is all that the stock agent `fence_eps` uses. */
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { devicePassword } from './mocks.ts';

export interface Load {
  powerOn(): Promise<unknown>;
  powerOff(): Promise<unknown>;
}

export interface Outlet {
  isOn: boolean;
  load?: Load | undefined;
  /** The relay does not move, although the strip accepts the request. */
  isStuck?: boolean;
}

/** The outlets of one or more strips. Like a real strip, it knows nothing about the state of their loads. */
export class StripMock {
  /** By the number of the strip and of the outlet, as in `1/01`. */
  readonly outlets = new Map<string, Outlet>();
  /** Such as `1/01 off`. */
  readonly switched: string[] = [];
  /** A silent device leaves every request unanswered. */
  isSilent = false;

  /** Replaces all cords. A load runs while any of its outlets is on. */
  wire(loads: Readonly<Record<string, Load>>): void {
    for (const [name, outlet] of this.outlets) outlet.load = loads[name];
  }

  /** The account is `admin`, with `devicePassword`. */
  async serve(strip: number, address: string, port: number): Promise<Server> {
    const numbers = ['01', '02', '03', '04', '05', '06', '07', '08'];
    for (const number of numbers) this.outlets.set(`${strip}/${number}`, { isOn: true });
    const server = createServer(async ({ url = '', headers }, response) => {
      if (this.isSilent) return;
      const login = Buffer.from(headers.authorization?.replace('Basic ', '') ?? '', 'base64').toString();
      if (login !== `admin:${devicePassword}`) return void response.writeHead(401).end();
      if (!url.startsWith('/hidden.htm')) return void response.writeHead(404).end();
      const [, number, state] = /\?P(\d\d)=([01])$/.exec(url) ?? [];
      await this.#switch(`${strip}/${number}`, state === '1');
      const lines = numbers.map((one) => `P${one}=${Number(this.outlets.get(`${strip}/${one}`)?.isOn)}<br>\n`);
      response.end(`<html>Hidden Page<br>\n${lines.join('')}</html>`);
    });
    await once(server.listen(port, address), 'listening');
    return server;
  }

  async #switch(name: string, isOn: boolean): Promise<void> {
    const outlet = this.outlets.get(name);
    if (outlet === undefined || outlet.isStuck || outlet.isOn === isOn) return;
    const isFedElsewhere = [...this.outlets.values()].some(
      (one) => one !== outlet && one.isOn && one.load === outlet.load,
    );
    outlet.isOn = isOn;
    this.switched.push(`${name} ${isOn ? 'on' : 'off'}`);
    if (isFedElsewhere) return;
    if (isOn) void outlet.load?.powerOn();
    else await outlet.load?.powerOff();
  }
}
