/**
 * The built-in portblock agent, which drops packets for a TCP or UDP port with an nftables rule. A group uses it twice:
 * `block` as its first resource and `unblock` as its last, so that clients wait instead of being refused while the
 * service starts or stops. It is a fallback for hosts without the stock agent.
 *
 * Whether it is started is recorded in `machine.note`, a text that is stored for each resource until the next reboot.
 */
import type { PacketFilter } from './context.ts';
import { defineAgent, done, failed, notRunning, type ParameterValues } from './define-agent.ts';

type Name =
  'protocol' | 'portno' | 'action' | 'ip' | 'direction' | 'tickle_dir' | 'sync_script' | 'reset_local_on_unblock_stop';

const noTickleAcks = 'the agent sends no tickle ACKs and resets no connections, so clients detect the move themselves';

export const portblock = defineAgent<Name>({
  name: 'portblock',
  summary: 'Block ports temporarily',
  description:
    'Drops packets for a port. "block" at the beginning of a group and "unblock" at its end keep clients out while the group starts and stops.',
  parameters: {
    protocol: { description: 'tcp or udp.', required: true, oneOf: ['tcp', 'udp'] },
    portno: {
      description: 'The port. Separate several ports with commas, and write a range as 1024:2048.',
      required: true,
    },
    action: {
      description:
        'block: the start closes the port and the stop opens it. unblock: the start opens the port and the stop closes it.',
      required: true,
      oneOf: ['block', 'unblock'],
    },
    ip: { description: 'Limits the rule to this local address or network.', defaultValue: '0.0.0.0/0' },
    direction: {
      description: 'in: drop packets to the port. out: drop packets from the port. both: drop both.',
      defaultValue: 'in',
      oneOf: ['in', 'out', 'both'],
    },
    tickle_dir: { description: 'The directory in which the stock agent stores connections.', noEffect: noTickleAcks },
    sync_script: {
      description: 'The script with which the stock agent copies that directory.',
      noEffect: noTickleAcks,
    },
    reset_local_on_unblock_stop: {
      description: 'Whether the stock agent resets local connections on stop.',
      noEffect: noTickleAcks,
    },
  },
  argumentNames: ['protocol', 'portno', 'action', 'ip'],
  check({ portno, ip }) {
    if (!/^\d{1,5}([-:]\d{1,5})?(,\d{1,5}([-:]\d{1,5})?)*$/.test(portno))
      return `portno must be a port (80), a list (80,443) or a range (1024:2048), not "${portno}".`;
    return /^[0-9a-f.:]+(\/\d{1,3})?$/i.test(ip) ? undefined : `ip must be an address or a network, not "${ip}".`;
  },
  async start(values, { machine, filter }) {
    const changed = await setBlocked(filter, values, values.action === 'block');
    if (!changed.ok) return failed(`The packet filter refused the rule: ${changed.problem.fields['reason']}.`);
    machine.note.write('started');
    return done;
  },
  async stop(values, { machine, filter }) {
    // An "unblock" resource that was never started must not close the port.
    if (values.action === 'unblock' && machine.note.read() === undefined) return done;
    const changed = await setBlocked(filter, values, values.action === 'unblock');
    if (!changed.ok) return failed(`The packet filter refused the rule: ${changed.problem.fields['reason']}.`);
    machine.note.erase();
    return done;
  },
  async monitor(values, { machine, filter }) {
    if (machine.note.read() === undefined) return notRunning;
    // The "unblock" at the end of the group has removed the rule of "block", so only the note can show its state.
    if (values.action === 'block') return done;
    const shown = await filter.show([tableOf(values)]);
    if (!shown.ok) return failed(`The packet filter rules cannot be read: ${shown.problem.fields['reason']}.`);
    return /\bdrop\b/.test(shown.value) ? notRunning : done;
  },
});

/**
 * Returns the name of the nftables table. A "block" and its "unblock" get the same name, so that they share one rule.
 */
const tableOf = ({ protocol, portno, ip, direction }: ParameterValues<Name>): string => {
  const parts = [protocol, portno, ip, ...(direction === 'in' ? [] : [direction])];
  return `inet pairbeat_port_${parts.join('_').replace(/[^A-Za-z0-9]+/g, '_')}`;
};

function setBlocked(filter: PacketFilter, values: ParameterValues<Name>, isBlocked: boolean) {
  const { protocol, portno, ip, direction } = values;
  const table = tableOf(values);
  // Declare the table first, so that deleting it succeeds even if it did not exist.
  const none = `table ${table} {}\ndelete table ${table}\n`;
  if (!isBlocked) return filter.load(none);
  const isEverywhere = ip === '0.0.0.0/0';
  const chain = (hook: 'input' | 'output', side: 'd' | 's'): string => {
    const host = isEverywhere ? '' : `${ip.includes(':') ? 'ip6' : 'ip'} ${side}addr ${ip} `;
    const rule = `${host}${protocol} ${side}port { ${portno.replaceAll(',', ', ').replaceAll(':', '-')} } drop`;
    return `  chain ${hook} {\n    type filter hook ${hook} priority -10;\n    ${rule}\n  }\n`;
  };
  const chains = [
    ...(direction === 'out' ? [] : [chain('input', 'd')]),
    ...(direction === 'in' ? [] : [chain('output', 's')]),
  ];
  return filter.load(`${none}table ${table} {\n${chains.join('')}}\n`);
}
