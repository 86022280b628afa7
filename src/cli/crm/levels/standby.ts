/**
 * `node standby` and `node online`. Two things can keep a node in standby: the configuration, and an attribute that lasts until the node
 * restarts, which is what hb_standby and `standby NODE reboot` set. Whoever says "online" means both.
 */

import { previewCluster } from '../../../admin/preview/preview.ts';
import { type Result, success } from '../../../core/base/result.ts';
import { setAttribute } from '../../../core/cib/edit.ts';
import type { Cib, NodeDefinition } from '../../../core/cib/model.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../context/command.ts';
import { type CibChange, commitChange } from './commit-change.ts';
import { nodeMeant } from './node-meant.ts';

export async function standby(call: Call): Promise<number> {
  const { context } = call;
  if (!call.words.includes('reboot')) {
    return commitChange(call, (cib) =>
      withNode(call, cib, ({ id, uname }) => ({
        cib: setAttribute(cib, id, 'attributes', 'standby', 'on'),
        message: `${uname} goes to standby: it runs nothing until "crm node online ${uname}".\n${warning(cib, uname)}`,
        data: { node: uname },
      })),
    );
  }
  const source = await context.source();
  if (!source.ok) return call.refuse(source.problem);
  if (!source.value.isLive)
    return call.refuse({ code: 'crm-nothing-runs-here', fields: { source: context.options.file ?? 'This' } });
  const snapshot = await context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const found = nodeMeant(snapshot.value.cib, nameIn(call), context.system.localNode);
  if (!found.ok) return call.refuse(found.problem);
  const { uname } = found.value;
  const code = context.options.dryRun ? exitCodes.ok : await passing(call, uname, ['-v', 'on']);
  if (code !== exitCodes.ok) return code;
  const text = `${uname} goes to standby until it restarts, or until "crm node online ${uname}".\n`;
  return call.answer({ node: uname }, `${text}${warning(snapshot.value.cib, uname)}`);
}

export async function online(call: Call): Promise<number> {
  const { context } = call;
  const [source, snapshot] = [await context.source(), await context.read()];
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  const found = nodeMeant(snapshot.value.cib, nameIn(call), context.system.localNode);
  if (!found.ok) return call.refuse(found.problem);
  const { id, uname } = found.value;
  if (source.ok && source.value.isLive && !context.options.dryRun && isPassing(snapshot.value.cib, id)) {
    const code = await passing(call, uname, ['-D']);
    if (code !== exitCodes.ok) return code;
  }
  return commitChange(call, (cib) =>
    success({
      cib: setAttribute(cib, id, 'attributes', 'standby', undefined),
      message: `${uname} may run resources again.\n`,
      data: { node: uname },
    }),
  );
}

const nameIn = ({ words }: Call): string | undefined => words.find((word) => !/^(reboot|forever)$/.test(word));

function withNode(call: Call, cib: Cib, change: (node: NodeDefinition) => CibChange): Result<CibChange> {
  const found = nodeMeant(cib, nameIn(call), call.context.system.localNode);
  return found.ok ? success(change(found.value)) : found;
}

const passing = async ({ context }: Call, node: string, what: readonly string[]): Promise<number> =>
  (await context.system.programOutput('crm_attribute', ['-N', node, '-l', 'reboot', '-n', 'standby', ...what])).code;

const isPassing = ({ status }: Cib, id: string): boolean =>
  status.nodes
    .filter((state) => state.id === id)
    .flatMap(({ transientAttributes }) => transientAttributes.flatMap(({ pairs }) => pairs))
    .some(({ name, value }) => name === 'standby' && parseBoolean(value) === true);

/** With the last node everything stops. */
function warning(cib: Cib, node: string): string {
  const preview = previewCluster(cib);
  if (!preview.ok || preview.value.assumesNodesUp) return '';
  const others = Object.entries(preview.value.simulation.report.nodesBefore).filter(([name]) => name !== node);
  if (others.some(([, state]) => state === 'online')) return '';
  const list = others.map(([name, state]) => `${name} is ${state.replaceAll('+', ', ')}`).join(', ');
  return `Nothing runs anywhere now: ${list}.\n`;
}
