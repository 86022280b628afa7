/** The work on one host's end of a volume's replication link. */
import { connect } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { failure, success } from '../../../core/base/result.ts';
import { linkOf, type VolumeSettings } from '../../../core/volume/settings.ts';
import { hostFiles } from '../../../io/agent-host/host-files.ts';
import { recordedHost } from '../../../io/agent-host/host-launch.ts';
import { installedBuild } from '../../../io/files/installed-build.ts';
import { runCommand } from '../../../io/netlink/command-tools.ts';
import { encryptLink, hasReceived, releaseLink } from '../../../io/volume/esp.ts';
import { deviceIn, whyShared } from '../../../io/volume/shared-link.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';

type Ends = Pick<VolumeSettings, 'hosts' | 'port' | 'secret'>;

/** A test encrypts the discard port, so that it leaves the replication alone. */
export const testPort: number = 9;

const ip = (...args: string[]): Promise<string | undefined> =>
  runCommand('ip', args).then((ran) => (ran.ok ? ran.value : undefined));

export const linkSteps: StepTable<{
  readonly whyShared: NodeStep<Pick<Ends, 'hosts'> & { readonly serviceAddresses: readonly string[] }, string>;
  readonly device: NodeStep<Pick<Ends, 'hosts'>, string>;
  readonly encrypt: NodeStep<Ends, unknown>;
  readonly receives: NodeStep<Ends>;
  readonly release: NodeStep<Ends>;
}> = {
  name: 'volumeLink',
  on: ({ node, ...directories }) => ({
    async whyShared({ hosts, serviceAddresses }) {
      return success((await whyShared(linkOf({ hosts, port: 0, secret: '' }, node), serviceAddresses, ip)) ?? '');
    },
    device: async ({ hosts }) => success(deviceIn(await ip('-o', 'address', 'show', 'to', hosts[node]!)) ?? ''),
    async encrypt(ends) {
      // An agent of an earlier release would ignore the parameter.
      const { build = installedBuild() } = recordedHost(hostFiles(directories.runDir)) ?? {};
      if (build !== installedBuild()) return failure('volume-agent-host-too-old', { node });
      const set = await encryptLink(linkOf(ends, node), directories);
      return set.ok
        ? set
        : failure('volume-cannot-encrypt', { node, reason: String(set.problem.fields['reason']).split('\n')[0]! });
    },
    async receives(ends) {
      const link = linkOf(ends, node);
      const socket = connect({ host: link.peer, port: testPort, localAddress: link.own }).on('error', () => {});
      await delay(200).then(() => socket.destroy());
      return (await hasReceived(link)) ? success(undefined) : failure('volume-esp-blocked', { node, peer: link.peer });
    },
    release: async ({ port }) => success(await releaseLink(port, directories.runDir, port === testPort)),
  }),
};
