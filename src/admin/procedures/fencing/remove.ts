/** `pairbeat remove fencing`: removes the devices of `pairbeat add fencing`, and turns fencing off if nothing else protects the pair. */
import { traitsOf } from '../../../core/agent-kit/traits.ts';
import { failure, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { volumesIn } from '../../../core/volume/configured.ts';
import { primitivesWithin } from '../../resources.ts';
import { valueIn } from '../postgresql/configured.ts';
import type { Task } from '../runner/task.ts';
import {
  credentialsIdOf,
  type FencingSetup,
  hasForeignLevels,
  isEnabled,
  ownIdsOf,
  readSetup,
  withSetup,
} from './devices.ts';
import { discardUnused, listOtherDevices } from './host-steps.ts';
import { reportProtection } from './protection.ts';

export interface RemovalRequest {
  /** Only the devices of this fence agent are removed. */
  readonly agent?: string;
}

interface RemovalPlan {
  /** Without this list, all devices of `pairbeat add fencing` are removed. */
  readonly only?: readonly string[] | undefined;
  readonly former: FencingSetup;
  /** What protects the pair afterwards, in words. */
  readonly remaining?: string | undefined;
}

/** Returns a resource whose data two active nodes would damage. */
const resourceWithData = ({ configuration }: Cib): string | undefined =>
  configuration.resources.find(
    (resource) =>
      (resource.kind === 'clone' && (resource.legacyMaster || parseBoolean(valueIn(resource.meta, 'promotable')))) ||
      primitivesWithin(resource).some((primitive) => traitsOf(primitive).needsProtection),
  )?.id;

const namesOf = ({ devices }: FencingSetup): string[] => devices.map(({ id }) => id);

const idsAmong =
  (only: RemovalPlan['only']) =>
  (node: string): string[] =>
    ownIdsOf(node).filter((id) => only?.includes(id) ?? true);

export const removeFencing: Task<RemovalRequest, RemovalPlan> = {
  name: 'remove fencing',
  question: 'Remove the fence devices?',
  async check({ agent }, { pair }) {
    const [cib, status] = await Promise.all([pair.readCib(), pair.status()]);
    if (!cib.ok) return cib;
    if (!status.ok) return status;
    const all = readSetup(cib.value, pair.nodes, ownIdsOf);
    if (!all.ok) return all;
    const { devices } = all.value;
    const only = agent === undefined ? undefined : devices.filter(({ type }) => type === agent).map(({ id }) => id);
    if (only?.length === 0 && devices.length > 0) {
      const used = [...new Set(devices.map(({ type }) => type))].join(' and ');
      const lines = [`No device from "pairbeat add fencing" uses ${agent}. They use ${used}.`];
      return success({ unchanged: { lines, data: { removed: [] } } });
    }
    const read = readSetup(cib.value, pair.nodes, idsAmong(only));
    if (!read.ok) return read;
    const former = read.value;
    const listed = await listOtherDevices(pair, idsAmong(only));
    if (!listed.ok) return listed;
    const others = [...new Set(listed.value.flat())];
    if (former.devices.length === 0) {
      const rest =
        others.length === 0 ? [] : [`Remove ${others.join(', ')} with "crm configure delete", or from ha.cf.`];
      return success({
        unchanged: { lines: ['The pair has no device from "pairbeat add fencing".', ...rest], data: { removed: [] } },
      });
    }
    if (hasForeignLevels(cib.value, pair.nodes)) return failure('fencing-topology-in-use');
    const hasWitness = status.value.witness?.hasWatchdogs === true;
    const remaining = [...others, ...(hasWitness ? ['the witness'] : [])].join(', ') || undefined;
    const staysProtected = hasWitness || listed.value.every(({ length }) => length > 0);
    const resource = !staysProtected && isEnabled(former) ? resourceWithData(cib.value) : undefined;
    const [volume] = volumesIn(cib.value);
    return resource === undefined
      ? success({ plan: { only, former, remaining } })
      : failure('fencing-still-needed', { resource, ...(volume && { volume: volume.id }) });
  },
  describe: ({ former, remaining }) => ({
    lines: [
      remaining === undefined
        ? 'Fencing is turned off. Without another protection, a network failure can then make resources run on both nodes.'
        : `The pair then relies on ${remaining}.`,
      ...(credentialsIdOf(former) === undefined &&
      former.devices.some(({ description }) => !description?.startsWith('Proved'))
        ? ['These devices were configured by hand. Their parameters and constraints are deleted too.']
        : []),
      'The services keep running.',
    ],
    data: { removed: namesOf(former) },
  }),
  steps({ only, former, remaining }, { pair }) {
    // As after `pairbeat init`, the next protection turns fencing on again.
    const off = { enabled: 'false', whenReady: isEnabled(former) ? former.whenReady && 'true' : former.whenReady };
    const setup = { ...former, devices: [], constraints: [], ...(remaining === undefined && off) };
    return [
      {
        title: `Remove ${namesOf(former).join(' and ')}`,
        perform: () => pair.changeCib((cib) => withSetup(cib, pair.nodes, setup, idsAmong(only))),
        undo: () => pair.changeCib((cib) => withSetup(cib, pair.nodes, former, idsAmong(only))),
      },
      {
        title: 'Delete the credentials on both nodes',
        isIrreversible: true,
        perform: () => discardUnused(pair),
      },
    ];
  },
  report: ({ remaining }, context) => reportProtection(context, remaining === undefined ? 'UNPROTECTED' : 'PROTECTED'),
};
