/**
 * The entries of the directive table (`../directives.ts`) for check commands and notify scripts in pairbeat.conf.
 * `parse/check-line.ts` parses them.
 */
import type { Directive } from '../directives.ts';

const common = {
  file: 'pairbeat.conf',
  chapter: 'pairbeat.conf',
  status: 'active',
  nodeLocal: true,
  shape: { kind: 'line' },
} as const;

export const checkDirectives: readonly Directive[] = [
  {
    ...common,
    name: 'check',
    usage: 'name [option=value ...] program [argument ...]',
    summary:
      'A program that runs regularly on both nodes. Addresses move away from a node on which it fails. The options are `interval`, `timeout`, `rise`, `fall`, `hold`, `weight`, `reverse`, `user`, `for` and `node`; `interface=DEVICE` replaces the program. docs/configure/checks.md.',
  },
  {
    ...common,
    name: 'priority',
    usage: 'group [node=number ...] [preempt=no]',
    summary:
      "The priority of each node for a group, 100 by default. A failing check with a `weight` moves the group if that leaves its node with a lower priority than the peer's.",
  },
  {
    ...common,
    name: 'notify',
    usage: 'states [option=value ...] program [argument ...]',
    summary:
      "A program that runs when a group enters one of the states `master`, `backup`, `fault` and `stop` on this node, with keepalived's arguments. The options are `for`, `name`, `type`, `priority`, `arguments`, `timeout`, `user` and `node`.",
  },
];
