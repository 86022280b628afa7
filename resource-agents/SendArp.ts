/**
 * The built-in SendArp agent, which announces an address that another program has added (gratuitous ARP, or a neighbour
 * advertisement for IPv6). It is a fallback for hosts without the stock `SendArp` script. Whether it is started is
 * recorded in `machine.note`, a text that is stored for each resource until the next reboot.
 */

import type { AgentContext, AgentResult } from './context.ts';
import { defineAgent, done, failed, notRunning, type ParameterValues } from './define-agent.ts';
import { bytesOfAddress, textOfAddress } from './ipaddr/address-text.ts';
import { announceOnce } from './ipaddr/announce.ts';

export const SendArp = defineAgent({
  name: 'SendArp',
  summary: 'Announce an address that another program has added',
  description:
    'Announces to the network that this node has an address. IPaddr announces its addresses itself, so this agent is only for addresses that another program adds.',
  parameters: {
    ip: { description: 'The address. It must be configured on this node.', required: true },
    nic: { description: 'The network device, if several devices have the address.' },
    background: {
      description: 'Whether the start waits for the announcements.',
      noEffect: 'the repeated announcements are always sent in the background',
    },
  },
  argumentNames: ['ip', 'nic'],
  // haresources may also write the arguments as SendArp::ADDRESS/DEVICE.
  parseArguments(args) {
    const [ip = '', nic = ''] = args.join('/').split(/\/+/);
    return { ip, nic };
  },
  async start(values, context) {
    const result = await announce(values, context);
    if (result.exitCode !== done.exitCode) return result;
    for (const delayMs of [200, 1000]) context.background(delayMs, async () => void (await announce(values, context)));
    context.machine.note.write('announced');
    return result;
  },
  announce,
  async stop(_values, { machine }) {
    machine.note.erase();
    return done;
  },
  monitor: async (_values, { machine }) => (machine.note.read() === undefined ? notRunning : done),
});

async function announce(
  { ip, nic }: ParameterValues<'ip' | 'nic' | 'background'>,
  context: AgentContext,
): Promise<AgentResult> {
  const { net } = context;
  const [links, addresses] = [await net.links(), await net.addresses()];
  if (!links.ok || !addresses.ok) return failed('The addresses of this node cannot be read.');
  const wanted = bytesOfAddress(ip);
  const here = addresses.value.find(
    ({ address, index }) =>
      wanted !== undefined &&
      textOfAddress(address) === textOfAddress(wanted) &&
      (nic === '' || links.value.some((link) => link.index === index && link.name === nic)),
  );
  const link = links.value.find(({ index }) => index === here?.index);
  if (here === undefined || link === undefined)
    return failed(
      `${ip} is not configured${nic === '' ? '' : ` on ${nic}`}. Put the resource that adds it before SendArp in the group.`,
    );
  const { announceError } = await announceOnce(context, { link, address: here });
  return announceError === undefined ? done : { ...done, announceError };
}
