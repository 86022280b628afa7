/** The parts of PostgreSQL and of the volumes in `pairbeat restore`: the commands that add their resources again. */
import { primitiveWithId } from '../../../core/cib/lookup.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { volumesIn } from '../../../core/volume/configured.ts';
import { parametersOf, settingsOf } from '../../../core/volume/settings.ts';
import { outermostParentOf } from '../../resources.ts';
import { addressPrimitive } from '../../setup-files.ts';
import { operations as volumeOperations } from '../add-volume/resources.ts';
import type { RestorePart } from '../features.ts';
import { followsPrimary, hintsOf, ownDatabasesIn, valueIn } from '../postgresql/configured.ts';
import { operations } from '../postgresql/resources.ts';

export const lostDatabases: RestorePart = (cib, addresses) =>
  ownDatabasesIn(cib).map((database) => {
    const { id, params } = database.primitive;
    const own = `${id}-address`;
    const address = addresses.includes(own) ? own : addresses.find((one) => followsPrimary(cib, one, database));
    const value = (name: string): string | undefined =>
      valueIn(primitiveWithId(cib, address ?? '')?.params ?? [], name);
    const ip = [value('ip') ?? value('ipv6addr') ?? 'ADDRESS', value('cidr_netmask')?.match(/^\d+$/)].filter(Boolean);
    const { pgdata } = hintsOf(database);
    const strict = parseBoolean(valueIn(params, 'strict')) ? ' --strict' : '';
    const added = [
      { id, params: ['pgdata', 'config', 'bindir', 'hosts', 'replication_password'], operations },
      { id: own, params: ['ip', 'cidr_netmask'], operations: addressPrimitive(own, { ip: '' }).operations },
    ];
    return {
      added: added.slice(0, address === own ? 2 : 1),
      clone: database.clone.id,
      advice: () => [
        `Restore the database in ${pgdata} and its settings on one host, start it, and run there:`,
        `  pairbeat add postgresql --address ${ip.join('/')} --cluster ${pgdata} --name ${id}${strict}`,
      ],
    };
  });

export const lostVolumes: RestorePart = (cib, addresses) =>
  volumesIn(cib).map(({ id, clone, directory, disks, encrypted }) => {
    const follower = cib.configuration.resources.find(
      (one) => one.kind !== 'clone' && followsPrimary(cib, one.id, { clone: { id: clone } }),
    )?.id;
    // The command works on the host on which the user's address runs.
    const anchor = addresses.find((one) => (outermostParentOf(cib, one)?.id ?? one) === follower);
    return {
      added: [
        { id, params: Object.keys(parametersOf(settingsOf({ encrypted: 'yes' }))), operations: volumeOperations },
      ],
      clone,
      advice({ hostOf, megabytes }) {
        const [node, peer] = hostOf(anchor);
        const group = /^\/dev\/([^/]+)\/pairbeat-/.exec(disks[node] ?? '')?.[1];
        const disk = group
          ? `--size ${megabytes[id] ? `${megabytes[id]}M` : 'SIZE'}`
          : `--device ${disks[node]} --peer-device ${disks[peer]}`;
        return [
          `Restore the files of ${directory} into that folder on ${node}, provide blank disks, and run there:`,
          `  pairbeat add volume ${directory} ${disk}${follower ? ` --with ${follower}` : ''} --name ${id}${parseBoolean(encrypted) === undefined ? '' : parseBoolean(encrypted) ? ' --encrypt' : ' --no-encrypt'}`,
        ];
      },
    };
  });
