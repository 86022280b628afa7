/**
 * `crm node attribute`, `status-attr` and `utilization`, which set, delete or show one attribute of a node. `attribute`
 * and `utilization` are permanent. `status-attr` is transient: it lasts until the node leaves the cluster.
 *
 * A running cluster (`source.isLive`) keeps transient attributes in its daemon, so changing one is a request and not a
 * commit. `source.isStored` means that the daemon is down, and the CIB was read from this node's disk.
 */
import {
  checkAttributeValue,
  readAttribute,
  setTransientAttribute,
  withAttributeChanges,
} from '../../../admin/attributes.ts';
import { requireNode } from '../../../admin/nodes.ts';
import { keptByAttribute } from '../../../admin/temporary-change.ts';
import { escapeLine } from '../../../core/base/control-characters.ts';
import { success } from '../../../core/base/result.ts';
import type { PairLocation } from '../../../core/cib/nvpairs.ts';
import type { Call, Command } from '../context/command.ts';
import { commitChange, requestFromDaemon, withSnapshot } from './commit-change.ts';

interface AttributeKind {
  readonly keyword: string;
  readonly summary: string;
  readonly location: Omit<PairLocation, 'nodeId'>;
  /** Formats the output of `show`, which scripts parse. */
  format(name: string, value: string): string;
}

const kinds: readonly AttributeKind[] = [
  {
    keyword: 'attribute',
    summary: 'set, delete or show a permanent attribute of a node',
    location: { scope: 'nodes' },
    format: (name, value) => `scope=nodes name=${name} value=${value}`,
  },
  {
    keyword: 'status-attr',
    summary: 'set, delete or show a transient attribute, which a node loses when it restarts',
    location: { scope: 'status' },
    format: (name, value) => `scope=status  name=${name} value=${value}`,
  },
  {
    keyword: 'utilization',
    summary: 'set, delete or show the capacity of a node',
    location: { scope: 'nodes', isUtilization: true },
    format: (_name, value) => value,
  },
];

export const nodeAttributeCommands: readonly Command[] = kinds.map((kind) => ({
  keyword: kind.keyword,
  usage: 'NODE set|delete|show NAME [VALUE]',
  syntax: { forms: ['NODE set NAME VALUE', 'NODE delete|show NAME'] },
  summary: kind.summary,
  examples: [`${kind.keyword} alpha show NAME`],
  run: (call) => runAttributeCommand(call, kind),
}));

function runAttributeCommand(call: Call, kind: AttributeKind): Promise<number> {
  const [nodeName = '', verb, name = '', value] = call.words;
  return withSnapshot(call, ({ cib }, source) => {
    const node = requireNode(cib, nodeName);
    if (!node.ok) return call.refuse(node.problem);
    const { id, uname } = node.value;
    const location = { ...kind.location, nodeId: id };
    if (location.scope === 'status' && source.isStored) return refuseWithoutDaemon(call);
    if (verb === 'show') {
      const stored = readAttribute(cib, location, name);
      if (stored === undefined) return call.refuse({ code: 'crm-no-such-value', fields: { owner: nodeName, name } });
      return call.answer({ value: stored }, `${escapeLine(kind.format(name, stored))}\n`);
    }
    const change = { location, name, value };
    // `crm --force` stores a value even if it fails this check.
    const checked = checkAttributeValue(change);
    if (!checked.ok && !call.context.options.force) return call.refuse(checked.problem);
    if (location.scope !== 'status' || !source.isLive)
      return commitChange(call, (current) =>
        success({ cib: withAttributeChanges(current, [change]), message: '', keeps: keptByAttribute(change) }),
      );
    return requestFromDaemon(call, {
      intent: `${verb} the transient attribute ${name} of ${uname}`,
      send: (runDir) => setTransientAttribute(runDir, uname, name, value),
      message: '',
    });
  });
}

/** The configuration that a stopped node has stored contains no transient attributes. */
const refuseWithoutDaemon = (call: Call): number =>
  call.refuse({ code: 'daemon-not-running', fields: { directory: call.context.system.directories.runDir } });
