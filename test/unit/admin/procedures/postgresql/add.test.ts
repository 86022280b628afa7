import { describe, expect, it } from 'vitest';
import { type AddParts, addPostgresql } from '../../../../../src/admin/procedures/postgresql/add.ts';
import { databasesIn } from '../../../../../src/admin/procedures/postgresql/configured.ts';
import { interruptedRun, undoAlone } from '../../../../../src/admin/procedures/postgresql/interrupted.ts';
import type { Cluster, Survey } from '../../../../../src/admin/procedures/postgresql/node/steps.ts';
import type { AskNode, Pair } from '../../../../../src/admin/procedures/postgresql/pair.ts';
import type { AddRequest } from '../../../../../src/admin/procedures/postgresql/plan.ts';
import { hasBan } from '../../../../../src/admin/procedures/postgresql/resources.ts';
import { isServiceHeld, resumeTask, type TaskParts } from '../../../../../src/admin/procedures/runner/run-task.ts';
import type { TaskRecord, TaskRecords } from '../../../../../src/admin/procedures/runner/task-record.ts';
import { tasks } from '../../../../../src/admin/procedures/tasks.ts';
import { planText } from '../../../../../src/cli/pairbeat/postgresql/add-text.ts';
import { failure, success } from '../../../../../src/core/base/result.ts';
import type { Cib } from '../../../../../src/core/cib/model.ts';
import { parseCib, printCib } from '../../../../../src/core/cib/xml.ts';
import { setupSteps } from '../../../../../src/protocol/postgresql-setup.ts';
import type { StatusReport } from '../../../../../src/protocol/status.ts';

const ip = '192.0.2.100';
const unused: Cluster = {
  version: 17,
  debianCluster: 'main',
  pgdata: '/data/main',
  config: '/settings/main/postgresql.conf',
  bindir: '/bin',
  systemUser: 'postgres',
  port: 5432,
  isRunning: true,
  isStandby: false,
  isStreaming: false,
  data: { systemId: '2', timeline: 1 },
};
const used: Cluster = { ...unused, userData: 'the database shop', data: { systemId: '1', timeline: 1 } };
const other: Cluster = {
  ...used,
  debianCluster: 'other',
  pgdata: '/data/other',
  config: '/settings/other/postgresql.conf',
  port: 5433,
};

function cibWith(resources: string, constraints = ''): Cib {
  const parsed = parseCib(
    `<cib><configuration><crm_config/><nodes/><resources>${resources}</resources><constraints>${constraints}</constraints></configuration><status/></cib>`,
  );
  if (!parsed.ok) throw new Error(parsed.problem.code);
  return parsed.value.cib;
}

/** A pair that obeys its CIB at once, and lists the changing steps that it is asked for. */
class FakePair {
  cib: Cib = cibWith('');
  here: Partial<Survey> = { clusters: [used] };
  there: Partial<Survey> = { clusters: [unused] };
  status: object = {};
  description: object = {};
  peerState: object = {};
  request: Partial<AddRequest> = {};
  options: Partial<AddParts> = {};
  promotes = true;
  isPeerDead = false;
  replication = 'synchronous';
  failing = '';
  onChange: (change: string) => void = () => {};
  record: TaskRecord | undefined;
  isWatched = false;
  readonly records: TaskRecords = {
    read: () => success(this.record),
    write: (record) => Object.assign(this, { record }),
    remove: () => Object.assign(this, { record: undefined }),
    watch: async () => Object.assign(this, { isWatched: true }),
  };
  readonly changes: string[] = [];
  readonly interruption = new AbortController();

  constructor(differences: Partial<FakePair> = {}) {
    Object.assign(this, differences);
  }

  #pair(): Pair {
    const changeCib = async (edit: (cib: Cib) => Cib) => {
      const before = this.cib;
      this.cib = edit(before);
      return this.cib === before ? success(undefined) : this.#change('commit');
    };
    return {
      nodes: [this.#node(1), this.#node(2)],
      status: async () => success(this.#status()),
      readCib: async () => success(this.cib),
      changeCib,
      deleteTransientAttribute: async () => {},
      clearFailures: async () => {},
      pause: async () => {},
    };
  }

  /** Ends the command without any cleanup at the last change of that name. */
  async killAt(change: string, count = 1): Promise<void> {
    this.onChange = () => {
      if (this.changes.filter((one) => one === change).length === count) throw new Error('killed');
    };
    await expect(this.add()).rejects.toThrow('killed');
    this.onChange = () => {};
    this.changes.length = 0;
  }

  #taskParts(): TaskParts {
    return { ...this.#parts(), pair: { ...this.#pair(), nodes: ['node1', 'node2'] } } as unknown as TaskParts;
  }

  undoAlone(): Promise<unknown> {
    return undoAlone(this.#taskParts(), this.#pair());
  }

  async resume(): Promise<{ isHeld: unknown; result: unknown }> {
    const parts = this.#taskParts();
    const task = interruptedRun(() => this.#pair());
    return { isHeld: await isServiceHeld(task, this.record!, parts), result: await resumeTask(task, false, parts) };
  }

  add(): ReturnType<typeof addPostgresql> {
    return addPostgresql({ address: { ip }, allow: [], isStrict: false, ...this.request }, this.#parts());
  }

  #parts(): AddParts {
    return {
      pair: this.#pair(),
      records: this.records,
      interrupted: this.interruption.signal,
      isDryRun: false,
      progress: () => {},
      warn: () => {},
      showPlan: () => {},
      confirm: async () => true,
      ...this.options,
    };
  }

  #change(change: string) {
    this.changes.push(change);
    this.onChange(change);
    if (change !== this.failing) return success(undefined);
    this.failing = '';
    return failure('postgresql-step-failed');
  }

  #node(number: 1 | 2): AskNode {
    const networks = {
      name: `node${number}`,
      addresses: [{ device: 'eth0', ip: `192.0.2.${number}`, prefix: 24, isUsable: true }],
      routes: [{ device: 'eth0', ip: '192.0.2.0', prefix: 24, viaGateway: false }],
    };
    const answers = (): Record<string, object> => ({
      survey: { networks, versions: [17], unusable: [], clusters: [], ...(number === 1 ? this.here : this.there) },
      describe: { needs: { bytes: 1 }, listenAddresses: 'localhost', admitsRemoteClients: false, ...this.description },
      testPort: { reached: [true] },
    });
    return (async (step) =>
      number === 2 && this.isPeerDead
        ? failure('postgresql-node-unavailable')
        : setupSteps.indexOf(step) < setupSteps.indexOf('begin')
          ? success(answers()[step])
          : this.#change(`${step} ${number}`)) as (step: (typeof setupSteps)[number]) => unknown as AskNode;
  }

  #status(): StatusReport {
    const servingOn = this.promotes && !hasBan(this.cib) ? ['node1'] : [];
    const resources = databasesIn(this.cib).flatMap(({ agent, primitive: { id } }) => [
      {
        id,
        key: id,
        servingOn,
        shouldRun: true,
        on: { node1: {}, node2: {} },
        replication: { state: this.replication },
      },
      ...(agent === 'PostgreSQL' ? [{ id: `${id}-address`, address: ip, servingOn }] : []),
    ]);
    const nodes = [
      { name: 'node1', online: true },
      { name: 'node2', online: !this.isPeerDead, ...this.peerState },
    ];
    const groups = resources.map(({ id }) => ({
      key: id,
      holdings: { node1: hasBan(this.cib) ? 'stopped' : 'running' },
    }));
    return {
      resourceManager: 'crm',
      nodes: [],
      groups,
      fencing: { devices: [{}] },
      cluster: { nodes, resources, verdict: { reasons: [] } },
      ...this.status,
    } as unknown as StatusReport;
  }
}

const witnessWith = (facts: object): object => ({
  fencing: { devices: [] },
  witness: { nodes: [{ enforcement: 'lifetime' }, { enforcement: 'lifetime' }], ...facts },
});

it.each<[string, Partial<FakePair>, string]>([
  ['haresources mode', { status: { resourceManager: 'haresources' } }, 'needs-crm'],
  ['no fence device', { status: { fencing: undefined } }, 'needs-fencing'],
  ['a device for one node', { status: { fencing: { devices: [{}], peer: { state: 'none' } } } }, 'needs-fencing'],
  ['a witness without a watchdog', { status: witnessWith({}) }, 'needs-fencing'],
  ['a dead peer', { peerState: { online: false } }, 'node-unavailable'],
  ['a peer in maintenance', { peerState: { maintenance: true } }, 'node-unavailable'],
  ['a command on the peer', { there: { isCommandRunning: true } }, 'busy'],
  ['another major version', { there: { versions: [15] } }, 'not-installed'],
  ['data on both nodes', { there: { clusters: [used] } }, 'peer-has-data'],
  ['data behind the same port', { there: { clusters: [{ ...other, port: 5432 }] } }, 'peer-has-data'],
  ['data only on the peer', { here: { clusters: [unused] }, there: { clusters: [other] } }, 'data-on-peer'],
  ['no cluster here, and data on the peer', { here: {}, there: { clusters: [used] } }, 'data-on-peer'],
  ['several clusters', { here: { clusters: [used, other] } }, 'several-clusters'],
  ['an unknown cluster', { request: { cluster: 'mian' } }, 'no-such-cluster'],
  ['a standby', { here: { clusters: [{ ...used, isStandby: true }] } }, 'is-standby'],
  [
    'a unit that is a resource',
    { cib: cibWith('<primitive id="db" class="systemd" type="postgresql"/>') },
    'already-managed',
  ],
  ['a used ID', { cib: cibWith('<primitive id="postgresql-address" class="lsb" type="x"/>') }, 'id-taken'],
  ['rows in an unlogged table', { description: { unloggedTable: 'cache' } }, 'unlogged-tables'],
  ['to open a trust rule to a network', { description: { openRules: [{ isForNetwork: true }] } }, 'open-rule'],
  ['no confirmation', { options: { confirm: async () => false } }, 'not-confirmed'],
])('refuses %s before any change', async (_, differences, code) => {
  const pair = new FakePair(differences);
  expect(await pair.add()).toMatchObject({ problem: { code: `postgresql-${code}` } });
  expect(pair.changes).toEqual([]);
});

it('prepares the peer before it stops the database, and changes nothing when it is repeated', async () => {
  const pair = new FakePair({ status: witnessWith({ hasWatchdogs: true }), there: { clusters: [unused, other] } });
  const result = await pair.add();
  expect(result).toMatchObject({
    value: {
      service: { primary: 'node1', replica: 'node2' },
      plan: { setAside: [unused], access: { clientNetworks: ['192.0.2.0/24'] } },
    },
  });
  expect(pair.changes.slice(2, -2)).toEqual([
    'createRole 1',
    'setAside 2',
    'writeSettings 2',
    'takeOver 2',
    'takeOver 1',
    'commit',
  ]);
  expect(printCib(pair.cib)).toMatch(/[\da-f]{48}/);
  expect(JSON.stringify(result)).not.toMatch(/[\da-f]{48}/);
  pair.changes.length = 0;
  pair.there = { unfinished: 'postgresql' };
  expect(await pair.add()).toMatchObject({ value: { outcome: 'already-set-up' } });
  expect(pair.changes).toEqual(['finish 1', 'finish 2']);
});

it.each<Partial<FakePair>>([
  ...['createRole 1', 'setAside 2', 'writeSettings 2', 'takeOver 1', 'commit'].map((failing) => ({ failing })),
  { promotes: false },
])('removes the resources and then restores both nodes after %o', async (differences) => {
  const pair = new FakePair(differences);
  expect(await pair.add()).toMatchObject({ problem: { rollback: 'complete' } });
  expect(pair.changes.slice(-2)).toEqual(['undo 1', 'undo 2']);
  expect(printCib(pair.cib)).toBe(printCib(cibWith('')));
});

it.each([
  ['takeOver 1', 'complete'],
  ['commit', 'kept'],
])('ends after Ctrl-C in %s with the rollback %s', async (step, rollback) => {
  const pair: FakePair = new FakePair({ onChange: (change) => change === step && pair.interruption.abort() });
  expect(await pair.add()).toMatchObject({ problem: { code: 'postgresql-interrupted', rollback } });
  expect(pair.changes.includes('undo 1')).toBe(rollback === 'complete');
});

it('keeps a serving database whose replica does not come', async () => {
  const pair = new FakePair({ replication: 'disconnected' });
  expect(await pair.add()).toMatchObject({ problem: { code: 'postgresql-not-ready', rollback: 'kept' } });
  expect(pair.changes).not.toContain('undo 2');
});

it.each([undefined, 'postgresql'])('changes nothing in a dry run, with the unfinished run %s', async (unfinished) => {
  const pair = new FakePair({ options: { isDryRun: true }, there: { unfinished } });
  expect(await pair.add()).toMatchObject({ value: { outcome: unfinished ? 'unfinished' : 'dry-run' } });
  expect(pair.changes).toEqual([]);
});

it.each<[Partial<FakePair>, boolean]>([
  [{}, false],
  [{ failing: 'takeOver 1' }, false],
  [{ replication: 'disconnected' }, false],
  [{ promotes: false, failing: 'undo 1' }, true],
])('keeps its task record after %o only for an incomplete undo', async (differences, isKept) => {
  const pair = new FakePair(differences);
  await pair.add();
  expect([pair.isWatched, pair.record !== undefined]).toEqual([true, isKept]);
});

it.each([
  ['is stopped', false, unused, ['undo 1', 'undo 2']],
  ['runs', true, unused, []],
  ['has a copy on the peer', false, used, []],
])(
  'gives a server back to systemd after a kill only if it is the stopped, only copy: it %s',
  async (_, isRunning, copy, changes) => {
    const pair = new FakePair();
    await pair.killAt('takeOver 1');
    pair.here = { named: { ...used, isRunning }, unfinished: 'postgresql' };
    pair.there = { clusters: [copy], unfinished: 'postgresql' };
    expect([await pair.resume(), pair.changes]).toMatchObject([{ isHeld: changes.length > 0 }, changes]);
  },
);

describe('a stock resource with its usual extras', () => {
  const resource = `<master id="pair"><primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
    <meta_attributes id="m"><nvpair id="t" name="migration-threshold" value="1"/></meta_attributes></primitive></master>`;
  const copies = { here: { named: used }, there: { named: used } };

  it('keeps its threshold, and gets a failure timeout', async () => {
    const pair = new FakePair({ ...copies, cib: cibWith(resource) });
    await pair.add();
    expect(databasesIn(pair.cib)[0]?.primitive.meta.flatMap(({ pairs }) => pairs)).toMatchObject([
      { value: '1' },
      { name: 'failure-timeout' },
    ]);
  });

  it('is refused with a rule on an attribute of the stock agent', async () => {
    const rule = `<rsc_location id="only-current" rsc="pair"><rule id="r" score="-INFINITY">
      <expression id="e" attribute="db-status" operation="not_defined"/></rule></rsc_location>`;
    const pair = new FakePair({ ...copies, cib: cibWith(resource, rule) });
    expect([await pair.add(), pair.changes]).toMatchObject([
      { problem: { fields: { constraints: 'only-current' } } },
      [],
    ]);
  });
});

describe.each(['pgsql', 'pgsqlms'])('a conversion from %s', (type) => {
  const cib = cibWith(
    `<master id="pair"><primitive id="db" class="ocf" provider="heartbeat" type="${type}"/></master>`,
  );
  const pairWith = (replica: Cluster): FakePair =>
    new FakePair({ cib, here: { named: used }, there: { named: replica } });

  it.each([true, false])('keeps the IDs, and the replica only if it streams: %s', async (isStreaming) => {
    const pair = pairWith({ ...used, isStreaming });
    await pair.add();
    expect(databasesIn(pair.cib)).toMatchObject([
      { agent: 'PostgreSQL', clone: { id: 'pair' }, primitive: { id: 'db' } },
    ]);
    expect(pair.changes.includes('setAside 2')).toBe(!isStreaming);
  });

  it('leaves both copies alone if the peer has been promoted since the plan', async () => {
    const pair = pairWith(used);
    pair.onChange = () => {
      pair.there = { named: { ...used, data: { systemId: '1', timeline: 2 } } };
    };
    expect(await pair.add()).toMatchObject({ problem: { code: 'postgresql-not-on-primary' } });
    expect(pair.changes.join()).not.toMatch(/setAside|takeOver/);
    expect(printCib(pair.cib)).toBe(printCib(cib));
  });

  const killedAt = async (change: string, count = 1, differences: Partial<FakePair> = {}): Promise<FakePair> => {
    const pair = Object.assign(pairWith(used), differences);
    await pair.killAt(change, count);
    pair.here = pair.there = { named: { ...used, isRunning: false }, unfinished: 'db' };
    return pair;
  };

  it.each(['commit', 'takeOver 2', 'setAside 2'])(
    'restores both nodes and then lifts its ban after a kill in %s',
    async (change) => {
      const pair = await killedAt(change);
      expect([hasBan(pair.cib), pair.isWatched, pair.record!.task in tasks]).toEqual([true, true, true]);
      expect(await pair.resume()).toMatchObject({ isHeld: true, result: { value: { outcome: 'undone' } } });
      expect([pair.changes, printCib(pair.cib), pair.record]).toEqual([
        ['undo 1', 'undo 2', 'commit'],
        printCib(cib),
        undefined,
      ]);
    },
  );

  it('only lifts the ban of a killed rollback that has left the new agent', async () => {
    const pair = await killedAt('commit', 3, { promotes: false });
    expect(await pair.resume()).toMatchObject({ isHeld: true });
    expect([pair.changes, hasBan(pair.cib)]).toEqual([['commit'], false]);
  });

  it.each<[string, Partial<FakePair>]>([
    ['this node cannot be restored', { failing: 'undo 1' }],
    ['the ban may belong to a command on the peer', { there: { isCommandRunning: true } }],
  ])('keeps the ban and the record if %s', async (_, differences) => {
    const pair = Object.assign(await killedAt('takeOver 2'), differences);
    expect(await pair.resume()).toMatchObject({ result: { problem: { rollback: 'incomplete' } } });
    expect([hasBan(pair.cib), pair.record?.task]).toEqual([true, 'add postgresql']);
  });

  const bansOf = ({ cib }: FakePair): string[] =>
    cib.configuration.constraints.flatMap(({ id }) => /-stop-(.*)/.exec(id)?.[1] ?? []);

  it('lets the current copy start while the peer is dead, and restores the peer when it returns', async () => {
    const pair = Object.assign(await killedAt('takeOver 2'), { isPeerDead: true });
    expect(await pair.resume()).toMatchObject({ isHeld: true, result: { ok: false } });
    expect([pair.changes, bansOf(pair)]).toEqual([['undo 1', 'commit'], ['node2']]);
    Object.assign(pair, { isPeerDead: false, here: { named: used } });
    expect(await pair.resume()).toMatchObject({ isHeld: true, result: { ok: true } });
    expect([pair.changes.includes('undo 2'), printCib(pair.cib), pair.record]).toEqual([
      true,
      printCib(cib),
      undefined,
    ]);
  });

  it.each([
    ['before the copies were compared', 1],
    ['after the new agent has run', 3],
  ])('keeps both bans while the peer is dead after a kill %s', async (_, commit) => {
    const pair = Object.assign(await killedAt('commit', commit, { promotes: commit === 1 }), { isPeerDead: true });
    expect(await pair.resume()).toMatchObject({ isHeld: true, result: { ok: false } });
    expect([pair.changes, bansOf(pair)]).toEqual([[], ['node1', 'node2']]);
  });

  it.each([
    ['restores this node', 1, ['undo 1', 'commit']],
    ['keeps the settings of the new agent', 3, ['commit']],
  ])('%s, and lifts only its ban, once the peer is declared lost', async (_, commit, changes) => {
    const pair = Object.assign(await killedAt('commit', commit, { promotes: commit === 1 }), { isPeerDead: true });
    expect(await pair.undoAlone()).toMatchObject({ value: { outcome: 'done' } });
    expect([pair.changes, bansOf(pair), pair.record]).toEqual([changes, ['node2'], undefined]);
  });

  it.each<[string, Partial<FakePair>]>([
    ['the peer is online', { isPeerDead: false }],
    ['the answer is no', { options: { confirm: async () => false } }],
    ['it is a dry run', { options: { isDryRun: true } }],
    ['nothing was interrupted', { cib, here: {} }],
  ])('does not continue without the peer if %s', async (_, differences) => {
    const pair = Object.assign(await killedAt('commit'), { isPeerDead: true }, differences);
    await pair.undoAlone();
    expect([pair.changes, pair.record?.task]).toEqual([[], 'add postgresql']);
  });

  it('changes nothing unattended once the ban is gone', async () => {
    const pair = Object.assign(await killedAt('takeOver 2'), { cib });
    expect([await pair.resume(), pair.changes]).toMatchObject([{ isHeld: false }, []]);
  });

  it('removes the record when the repeated command has undone the run', async () => {
    const pair = await killedAt('takeOver 2');
    pair.here = pair.there = { named: { ...used, isRunning: false } };
    expect(await pair.add()).toMatchObject({ problem: { code: 'postgresql-not-on-primary' } });
    expect([hasBan(pair.cib), pair.record]).toEqual([false, undefined]);
  });

  it('returns to the former agent if the new one does not promote', async () => {
    const pair = Object.assign(pairWith(used), { promotes: false });
    expect(await pair.add()).toMatchObject({ problem: { rollback: 'complete' } });
    expect(printCib(pair.cib)).toBe(printCib(cib));
  });
});

it.each([
  ['localhost', false],
  ['localhost, 192.0.2.1', true],
])(
  'names rules without a password and local slots in the plan of a server on %s',
  async (listenAddresses, isForNetwork) => {
    const description = { listenAddresses, openRules: [{ text: 'host trust', isForNetwork }], localSlots: ['barman'] };
    let text = '';
    const showPlan: AddParts['showPlan'] = (plan, steps) => {
      text = planText(500, plan, steps);
    };
    await new FakePair({ description, options: { showPlan } }).add();
    expect(text).toMatch(/"host trust" admits other hosts without a password.*do not survive.*barman/s);
  },
);
