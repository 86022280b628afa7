/** The contract of the network watch port. The real adapter runs in a network namespace of this process. */
import { execFileSync } from 'node:child_process';
import { afterEach, describe, expect, it } from 'vitest';
import { cableOf } from '../../../../src/core/network/cable.ts';
import type { NetworkView } from '../../../../src/core/network/view.ts';
import { createNetworkWatch } from '../../../../src/io/netlink/network-watch.ts';
import { libc } from '../../../../src/io/system/libc.ts';
import type { NetworkWatch } from '../../../../src/ports/network-watch.ts';
import { createFakeNetworkWatch } from '../../../support/fakes/fake-network-watch.ts';
import { needs } from '../../../support/needs.ts';
import { ownNetwork } from '../../../support/own-network.ts';
import { soon } from '../../../support/soon.ts';

/** A machine with a device `eth0` that the test can change. */
interface Machine {
  readonly watch: NetworkWatch;
  cable(isIn: boolean): void;
  address(action: 'add' | 'delete', address: string): void;
}

const ip = (...args: string[]): void => void execFileSync('ip', args);

function realMachine(options: Parameters<typeof createNetworkWatch>[0]): Machine {
  ip('link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', 'far0');
  for (const name of ['eth0', 'far0']) ip('link', 'set', name, 'up');
  return {
    watch: createNetworkWatch(options),
    cable: (isIn) => ip('link', 'set', 'far0', isIn ? 'up' : 'down'),
    address: (action, address) => ip('address', action, address, 'dev', 'eth0'),
  };
}

function machineInMemory(): Machine {
  const device = { index: 2, name: 'eth0', kind: '', loopback: false, carrier: true };
  const watch = createFakeNetworkWatch({ devices: [device] });
  return {
    watch,
    cable: (carrier) => watch.become({ devices: [{ ...device, carrier }] }),
    address(action, text) {
      const [address = '', prefix] = text.split('/');
      const others = watch.view.addresses.filter((one) => one.address !== address);
      const added = action === 'add' ? [{ index: 2, address, prefixLength: Number(prefix) }] : [];
      watch.become({ addresses: [...others, ...added] });
    },
  };
}

describe.each([
  { name: 'netlink', isReal: true, make: () => realMachine({}) },
  {
    name: 'netlink without notices',
    isReal: true,
    make: () => realMachine({ native: withoutNotifications(), intervalMs: 20 }),
  },
  { name: 'in-memory twin', isReal: false, make: machineInMemory },
])('network events: $name', ({ isReal, make }) => {
  if (isReal) needs(...ownNetwork);
  let machine: Machine;
  const views: NetworkView[] = [];

  afterEach(() => {
    machine?.watch.close();
    views.length = 0;
    if (isReal) ip('link', 'delete', 'eth0');
  });

  function open(): NetworkView {
    machine = make();
    const view = machine.watch.open((changed) => void views.push(changed));
    expect(view.ok).toBe(true);
    return view.ok ? view.value : { devices: [], addresses: [], routes: [] };
  }

  const cable = (view: NetworkView | undefined) => {
    const device = view?.devices.find(({ name }) => name === 'eth0');
    return view === undefined || device === undefined ? undefined : cableOf(view, device);
  };

  it('reports the loss and the return of the carrier', async () => {
    const first = open();
    if (cable(first) !== 'connected') await soon(() => expect(cable(views.at(-1))).toBe('connected'));
    machine.cable(false);
    await soon(() => expect(cable(views.at(-1))).toBe('lost'));
    machine.cable(true);
    await soon(() => expect(cable(views.at(-1))).toBe('connected'));
  });

  it('reports added and removed addresses of both families', async () => {
    open();
    const known = (): readonly string[] => views.at(-1)?.addresses.map(({ address }) => address) ?? [];
    machine.address('add', '10.1.2.3/24');
    machine.address('add', 'fd00::5/64');
    await soon(() => expect(known()).toEqual(expect.arrayContaining(['10.1.2.3', 'fd00::5'])));
    machine.address('delete', '10.1.2.3/24');
    await soon(() => expect(known()).not.toContain('10.1.2.3'));
    expect(known()).toContain('fd00::5');
  });

  it('reports nothing after it was closed', async () => {
    open();
    machine.watch.close();
    const before = views.length;
    machine.address('add', '10.1.2.4/24');
    await new Promise((resolve) => setTimeout(resolve, 50));
    expect(views).toHaveLength(before);
  });
});

describe('network events over netlink', () => {
  needs(...ownNetwork);
  it('catch up after the notification buffer has overflowed', async () => {
    const machine = realMachine({});
    const views: NetworkView[] = [];
    machine.watch.open((view) => void views.push(view));
    try {
      // One process makes all changes in one batch, so that no notification is read in between.
      const lines = Array.from({ length: 600 }, (_, at) => `address add 10.${1 + (at >> 8)}.${at & 255}.1/32 dev eth0`);
      execFileSync('ip', ['-batch', '-'], { input: lines.join('\n') });
      await soon(() =>
        expect(views.at(-1)?.addresses.filter(({ prefixLength }) => prefixLength === 32)).toHaveLength(600),
      );
      machine.cable(false);
      await soon(() => expect(views.at(-1)?.devices.find(({ name }) => name === 'eth0')?.carrier).toBe(false));
    } finally {
      machine.watch.close();
      ip('link', 'delete', 'eth0');
    }
  });

  it('cause no polling while nothing changes', async () => {
    let questions = 0;
    const native = libc()!;
    const counting = {
      ...native,
      sendto(...args: Parameters<typeof native.sendto>) {
        questions++;
        return native.sendto(...args);
      },
    };
    const machine = realMachine({ native: counting, intervalMs: 10 });
    machine.watch.open(() => {});
    try {
      const isQuiet = async (): Promise<boolean> => {
        const before = questions;
        await new Promise((resolve) => setTimeout(resolve, 100));
        return questions === before;
      };
      await soon(async () => expect(await isQuiet()).toBe(true));
    } finally {
      machine.watch.close();
      ip('link', 'delete', 'eth0');
    }
  });
});

/** A C library whose netlink sockets join no group. */
function withoutNotifications(): ReturnType<typeof libc> {
  const native = libc();
  return native === undefined ? undefined : { ...native, dup3: () => -1 };
}
