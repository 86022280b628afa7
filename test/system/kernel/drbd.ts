/**
 * The DRBD recipe in both modes, with the kernel's DRBD under a writing client. Every case ends by reading back all
 * acknowledged writes. The kernel's own log shows whether a node became primary. DRBD replicates over eth1.
 */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Writer } from './client.ts';
import type { Machine } from './machine.ts';
import { type Pair, type Roles, type Suite, until } from './pair.ts';
import { type Configuration, recipeFile } from './payload.ts';

/** What differs between haresources mode and crm mode. */
interface Mode {
  readonly configuration: () => Configuration;
  /** Loads the configuration into a running pair, if it is not in files. */
  readonly load?: (pair: Pair) => Promise<void>;
  readonly atBoot: (machine: Machine) => Promise<unknown>;
  readonly switchOver: (roles: Roles) => Promise<unknown>;
  /** Waits until the survivor has decided what to do with its stale copy. */
  readonly decided: (survivor: Machine, logSince: () => string) => Promise<unknown>;
  /** Waits until nothing from an earlier failure keeps a node from becoming primary. */
  readonly cleared: (pair: Pair) => Promise<unknown>;
}

const sharedFiles = {
  // An emulated machine can take longer than the default half second to answer DRBD's ping. The default resync is slow.
  '/etc/drbd.d/global_common.conf':
    'global { usage-count no; }\ncommon { net { ping-timeout 80; timeout 90; } disk { c-plan-ahead 0; resync-rate 20M; } }\n',
  '/etc/nginx/nginx.conf': `user root;
pid /run/nginx.pid;
events {}
http {
  access_log off;
  client_body_temp_path /srv/www/incoming;
  server { listen 80; root /srv/www/files; dav_methods PUT; }
}
`,
};

/** With the attributes S and D, nginx answers a PUT only after the file and its name are on the disk. */
const makeFileSystem = `drbdadm new-current-uuid --clear-bitmap r0
drbdadm primary r0
mkfs.ext4 -q -b 1024 -N 16384 -E nodiscard /dev/drbd0
mount /dev/drbd0 /srv/www
mkdir /srv/www/files /srv/www/incoming
chattr +SD /srv/www/files /srv/www/incoming
umount /srv/www
drbdadm secondary r0`;

const loadModule = (machine: Machine): Promise<string> => machine.must('modprobe', 'drbd');
const stateOf = async (machine: Machine): Promise<string> => (await machine.run(['cat', '/proc/drbd'])).stdout;

function bothShow(pair: Pair, what: string, state: RegExp): Promise<void> {
  return until(what, async () => (await pair.both(stateOf)).every((text) => state.test(text)));
}

const synchronized = (pair: Pair): Promise<void> =>
  bothShow(pair, 'both copies are up to date', /cs:Connected .* ds:UpToDate\/UpToDate/);

/** Returns a function that gives what the machine has logged from now on. */
function watchLog(machine: Machine): () => string {
  const start = machine.console.length;
  return () => machine.console.slice(start);
}

const promotion = /role\( Secondary -> Primary \)/;

const haresourcesMode: Mode = {
  configuration: () => ({
    haCf: ['auto_failback off', 'respawn hacluster /usr/lib/heartbeat/dopd'],
    files: {
      ...sharedFiles,
      '/etc/drbd.d/r0.res': recipeFile('drbd/r0-haresources.res'),
      '/etc/ha.d/haresources': recipeFile('drbd/haresources'),
    },
  }),
  atBoot: (machine) => machine.must('sh', '-ec', 'modprobe drbd; drbdadm adjust r0'),
  switchOver: ({ active }) => active.must('hb_standby', '--wait'),
  decided: (_, logSince) => until('the start has ended', () => /could not be started|r0 runs here/.test(logSince())),
  cleared: (pair) => pair.machines[0].run(['pairbeat', 'cleanup']),
};

const crmMode: Mode = {
  configuration: () => ({
    haCf: ['crm respawn'],
    files: {
      ...sharedFiles,
      '/etc/drbd.d/r0.res': recipeFile('drbd/r0-crm.res'),
      // The default timeout of 20 s is too short in emulation.
      '/root/cluster.crm': `${recipeFile('drbd/cluster.crm')
        .replaceAll('timeout="20s"', 'timeout="120s"')
        .replaceAll(/interval="(9|10|20)s"/g, 'interval="1$1s"')}op_defaults timeout="240s"\n`,
    },
  }),
  async load({ machines: [node1] }) {
    const load = ['crm', 'configure', 'load', 'update', '/root/cluster.crm'];
    await until('the nodes have met', () => node1.console.includes('formed a cluster'));
    await until('the configuration is loaded', async () => (await node1.run(load)).code === 0, 10_000);
  },
  atBoot: loadModule,
  async switchOver({ active, standby }) {
    // Without --sticky the command gives up if the commit or the move takes as long as it can in emulation.
    await active.must('crm', 'resource', 'move', '--sticky', 'web', standby.name);
    await until('the peer is primary', async () => (await stateOf(standby)).includes('ro:Primary/'));
    await active.must('crm', 'resource', 'clear', 'web');
  },
  decided: (survivor) => survivor.must('crm_resource', '--wait'),
  cleared: ({ machines: [node1] }) =>
    until(
      'the fence handler has removed its constraint',
      async () =>
        !(await node1.must('cibadmin', '--query', '--scope', 'constraints')).includes('drbd-fence-by-handler'),
      10_000,
    ),
};

function suiteOf(name: string, mode: Mode): Suite {
  let writers = 0;

  /** Makes a case from a fault. It restores the pair first, and the client writes throughout. */
  const underWrites =
    (fault: (pair: Pair, roles: Roles, writer: Writer) => Promise<void>) =>
    async (pair: Pair): Promise<string> => {
      await pair.start(mode.atBoot);
      await synchronized(pair);
      if (writers > 0) await mode.cleared(pair);
      const roles = await pair.settled();
      const writer = new Writer(`case${++writers}`);
      try {
        await writer.progress(`on ${roles.active.name}`);
        await fault(pair, roles, writer);
      } finally {
        await writer.stop();
      }
      const owners = await pair.owners();
      assert.equal(owners.length, 1, 'nodes with the service address');
      const stored = new Set((await owners[0]!.must('grep', '-r', '', '/srv/www/files')).split('\n'));
      const lost = writer.acknowledged.filter((file) => !stored.has(`/srv/www/files/${file}:${file}`));
      assert.deepEqual(lost, [], 'acknowledged writes that are lost');
      const gap = Math.round(writer.longestGapMs / 1000);
      return `${writer.acknowledged.length} acknowledged writes, all on ${owners[0]!.name}; longest gap ${gap} s`;
    };

  return {
    name,
    configuration: mode.configuration,
    async prepare(pair) {
      await pair.both(loadModule);
      await pair.both((machine) =>
        machine.must('sh', '-ec', 'mkdir -p /srv/www; drbdadm create-md --force r0; drbdadm up r0'),
      );
      await bothShow(pair, 'DRBD is connected', /cs:Connected/);
      await pair.machines[0].must('sh', '-ec', makeFileSystem);
      await pair.both((machine) => machine.must('sync'));
      await pair.start();
      await mode.load?.(pair);
    },
    cases: {
      switchover: underWrites(async (pair, roles, writer) => {
        await mode.switchOver(roles);
        await until('the address has moved', async () => (await pair.owners()).includes(roles.standby));
        await writer.progress(`on ${roles.standby.name}`);
      }),

      'link cut, then the primary dies': underWrites(async (pair, { active, standby }, writer) => {
        const logSince = watchLog(standby);
        await pair.cut('eth1');
        await until('the primary has lost its peer', async () => !(await stateOf(active)).includes('cs:Connected'));
        await writer.progress(`on ${active.name} alone`);
        await active.powerOff();
        await until('the survivor has fenced the primary', () => logSince().includes(`that ${active.name} is off`));
        await mode.decided(standby, logSince);
        assert.doesNotMatch(logSince(), promotion, 'the stale copy was promoted');
        assert.deepEqual(await pair.owners(), [], 'a node serves without the current data');
        await pair.start(mode.atBoot);
        await writer.progress('after the return of the current copy');
      }),

      // The peer cannot learn that its copy is stale, so the primary must stop acknowledging writes.
      'all links cut while fencing fails, then the primary dies': underWrites(async (pair, roles, writer) => {
        const logSince = watchLog(roles.active);
        pair.strip.isReachable = false;
        try {
          await pair.cut('eth0', 'eth1');
          await until('the primary has called its fence handler', () => /helper command.* fence-peer/.test(logSince()));
          await until('the primary has failed to fence its peer', () => /power strip does not answer/.test(logSince()));
          // A handler that gives up needs this long to do so in emulation.
          await sleep(45_000);
          await roles.active.powerOff();
        } finally {
          pair.strip.isReachable = true;
        }
        await writer.progress(`on ${roles.standby.name}`);
      }),

      'power cut of the secondary': underWrites(async (_, { active, standby }, writer) => {
        await standby.powerOff();
        await writer.progress(`on ${active.name} alone`);
      }),

      'power cut of the primary': underWrites(async (_, { active, standby }, writer) => {
        await active.powerOff();
        await writer.progress(`on ${standby.name}`);
      }),
    },
  };
}

export const drbdSuites: readonly Suite[] = [
  suiteOf('drbd-haresources', haresourcesMode),
  suiteOf('drbd-crm', crmMode),
];
