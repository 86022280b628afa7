import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { authkeysText } from '../../../../src/admin/keygen.ts';
import { readHaresourcesCluster } from '../../../../src/admin/local/haresources-source.ts';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../src/cli/pairbeat/session.ts';
import { failure, success } from '../../../../src/core/base/result.ts';
import { exportJournal } from '../../../../src/io/journal/export.ts';
import { readHistory } from '../../../../src/io/journal/history-files.ts';
import { openJournal } from '../../../../src/io/journal/read.ts';
import { nodeHashes } from '../../../../src/io/system/hashes.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { type FakeDaemon, startFakeDaemon } from '../fake-daemon.ts';
import { healthy, noAgents, shared, timeline, troubled, watched } from '../fixtures.ts';
import { expectGolden, type Run, run, type TestTerminal, transcribe } from '../run-command.ts';

const daemons: FakeDaemon[] = [];
afterEach(async () => {
  for (const daemon of daemons.splice(0)) await daemon.end();
});

const daemonWith = async (...answers: Parameters<typeof startFakeDaemon>): Promise<FakeDaemon> => {
  const daemon = await startFakeDaemon(...answers);
  daemons.push(daemon);
  return daemon;
};

const services: PairbeatServices = {
  version: '0.1.0',
  hashes: nodeHashes,
  check: (options, write) => {
    write(`${JSON.stringify(options)}\n`);
    return Promise.resolve(6);
  },
  agents: noAgents,
  readHaresources: async (haDir) => readHaresourcesCluster(haDir),
  loadLinks: () => Promise.resolve(failure('observe-configuration-invalid', { directory: '/etc/ha.d', errors: 2 })),
  probeFenceDevices: () => Promise.resolve(failure('fencing-not-configured')),
  whyCannotStart: () => Promise.resolve(undefined),
  testLinksAlone: (_haDir, { port }) => Promise.resolve(failure('link-test-nobody', { peer: 'node2', port })),
  openJournal,
  readHistory,
  exportJournal,
  serve: () => Promise.resolve(failure('serve-address-unusable')),
  collectReport: () => Promise.resolve(failure('report-failed')),
  unitFile: (name) => Promise.resolve(`unit ${name}\n`),
  demo: () => Promise.resolve(failure('demo-not-running', { node: 'node1' })),
  sendToGanglia: async () => ({ ok: true, value: 0 }),
  prove: async () => ({ ok: false, problem: { code: 'unused', fields: {} }, findings: [] }),
  capture: () => Promise.resolve(failure('capture-unavailable', { reason: 'EPERM' })),
};

const nowhere = { runDir: '/nonexistent/heartbeat' };

function pairbeat(
  line: string,
  daemon: { readonly runDir: string } = nowhere,
  terminal: TestTerminal = {},
): Promise<Run> {
  const argv = line.split(' ').filter((word) => word !== '');
  return run((screen) => runPairbeat(argv, screen, services), {
    ...terminal,
    environment: { PAIRBEAT_RUN_DIR: daemon.runDir },
  });
}

async function golden(
  name: string,
  lines: readonly string[],
  daemon: { readonly runDir: string } = nowhere,
  terminal: TestTerminal = {},
) {
  let text = '';
  for (const line of lines) {
    text += transcribe(`pairbeat ${line}`.trim(), await pairbeat(line, daemon, terminal), {
      [daemon.runDir]: '/run/heartbeat',
    });
  }
  expectGolden(name, text);
}

describe('pairbeat status', () => {
  it('shows a healthy pair', async () =>
    golden('status-healthy', ['status'], await daemonWith({ status: success(healthy) })));

  it('shows every kind of problem at once, and the age of outdated reports', async () =>
    golden('status-troubled', ['status'], await daemonWith({ status: success(troubled) })));

  it.each([
    ['omits the last failover if all its starts have failed', 'PROTECTED', false],
    ['shows the last failover on the node that has only handed over', '', true],
  ] as const)('%s', async (_, protection, isShown) => {
    const lastFailover = { ...troubled.lastFailover!, kind: 'standby', groups: [], protection } as const;
    const { out } = await pairbeat('status', await daemonWith({ status: success({ ...healthy, lastFailover }) }));
    expect(out).toContain('node1');
    expect(out.includes('Last failover')).toBe(isShown);
  });

  it('shows the promoted instance of a clone in the same line', async () => {
    const common = { owner: 'node1', resources: ['db'] };
    const holdings = { node1: 'running', node2: 'running' };
    const instance = { ...common, key: 'db', shared: true, holdings } as const;
    const role = { ...common, key: 'db#promoted', roleOf: 'db', holdings: { node1: 'running', node2: 'stopped' } };
    const status = { ...healthy, resourceManager: 'crm', groups: [instance, role] } as const;
    const { out } = await pairbeat('status', await daemonWith({ status: success(status) }));
    expect(out).toMatch(/db +promoted +unpromoted/);
    expect(out).not.toContain('#promoted');
  });

  it('shows the resources of crm mode without a preferred node, and why one is stopped', async () => {
    const [first, ...others] = healthy.groups;
    const idle = { ...first!, key: 'web', holdings: { node1: 'stopped', node2: 'stopped' }, idle: 'It is not to run.' };
    const status = { ...healthy, resourceManager: 'crm', groups: [idle, ...others] } as const;
    const { out } = await pairbeat('status', await daemonWith({ status: success(status) }));
    expect(out).toMatch(/^Resource +node1 +node2$/m);
    expect(out).toMatch(/^web +stopped +stopped$/m);
    expect(out).toContain('web: It is not to run.');
    const empty = { ...status, groups: [] };
    expect((await pairbeat('status', await daemonWith({ status: success(empty) }))).out).toContain('crm configure');
  });

  it('fits the terminal it is shown on', async () => {
    const daemon = await daemonWith({ status: success(troubled) });
    const { out } = await pairbeat('status', daemon);
    expect(out.split('\n').filter((line) => line.length > 80)).toEqual([]);
  });

  it('uses colour only on an interactive terminal', async () => {
    const daemon = await daemonWith({ status: success(troubled) });
    expect((await pairbeat('status', daemon)).out).not.toContain('\u001b');
    expect((await pairbeat('status', daemon, { interactive: true })).out).toContain('\u001b[31mCANNOT FAIL OVER');
  });

  it('gives JSON with the envelope, also on error', async () =>
    golden('status-json', ['status --json'], await daemonWith({ status: success(healthy) })));

  it('does not let a peer write to the terminal', async () => {
    const evil = { ...troubled, alarms: [{ code: 'x', text: 'ran \u001b]0;owned\u0007 away', ageMs: 1 }] };
    const { out } = await pairbeat('status', await daemonWith({ status: success(evil) }));
    expect(out).not.toMatch(/[\u0000-\u0009\u000b-\u001f]/);
  });

  it('--watch draws every change once and ends with the stream', async () => {
    async function* changes() {
      yield success(healthy);
      yield success(healthy);
      yield success(troubled);
    }
    const watched = await pairbeat('status --watch --json', await daemonWith({ watch: () => changes() }));
    expect(watched.code).toBe(0);
    expect(
      watched.out
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line).node),
    ).toEqual(['node1', 'node2']);
  });

  it('--watch ends at Ctrl-C', async () => {
    const interruption = new AbortController();
    async function* endless() {
      yield success(healthy);
      interruption.abort();
      await new Promise(() => {});
    }
    const watched = await pairbeat('status --watch', await daemonWith({ watch: () => endless() }), {
      interrupted: interruption.signal,
    });
    expect(watched).toMatchObject({ code: 0, error: '' });
  });
});

describe('every subcommand', () => {
  it('reports that no daemon is running, as text and as JSON', async () =>
    golden('pairbeat-stopped', [
      'status',
      'status --json',
      'timeline',
      'cleanup',
      'acknowledge-split',
      'acknowledge-split --json',
    ]));

  it('explains wrong usage, as text and as JSON', async () =>
    golden('pairbeat-usage', [
      'bogus',
      'stats',
      'help statsu',
      'status --bogus',
      'status --bogus --json',
      'keygen --method md5',
      'keygen --index 16',
      'timeline --count x',
      'cleanup a b',
    ]));

  it('has help', async () =>
    golden('pairbeat-help', [
      '',
      'help --all',
      '--version',
      'status --help',
      'check --help',
      'timeline --help',
      'cleanup --help',
      'acknowledge-split --help',
      'keygen --help',
      'observe --help',
      'demo --help',
    ]));
});

describe('ping nodes and attributes', () => {
  const nodes = healthy.nodes.map((node) =>
    node.self
      ? { ...node, livePingNodes: 1, attributes: { pingd: '100', uplink: '1' } }
      : { ...node, livePingNodes: 2, attributes: { pingd: '200' } },
  );
  const pingNodes = [
    { name: '192.168.12.237', kind: 'ping', addresses: ['192.168.12.237'], status: 'ping', lastHeardMs: 900 },
    { name: 'group1', kind: 'ping_group', addresses: ['192.168.12.120'], status: 'dead' },
  ] as const;
  const status = success({ ...healthy, nodes, pingNodes });

  it('are shown', async () =>
    golden('ping-nodes', ['status', 'attributes', 'attributes --json'], await daemonWith({ status })));

  it('are not, where there are none', async () => {
    const shown = await pairbeat('attributes', await daemonWith({ status: success(healthy) }));
    expect(shown).toMatchObject({ code: 0, out: expect.stringContaining('No attributes') });
    const text = await pairbeat('status', await daemonWith({ status: success(healthy) }));
    expect(text.out).not.toContain('Ping node');
  });
});

describe('pairbeat timeline', () => {
  it('draws where the time went', async () => {
    const daemon = await daemonWith({ timeline: success(timeline) });
    await golden('timeline', ['timeline', 'timeline --count 5 --json'], daemon);
    expect(daemon.asked.map(({ args }) => args)).toEqual([{}, { count: 5 }]);
  });

  it('reports that there was no failover', async () =>
    golden('timeline-empty', ['timeline'], await daemonWith({ timeline: success({ failovers: [], entries: [] }) })));
});

describe('pairbeat cleanup and acknowledge-split', () => {
  it('send the request, and print the result', async () => {
    const daemon = await daemonWith({ status: success(troubled) });
    await golden(
      'operate',
      ['cleanup', 'cleanup 192.168.1.101', 'cleanup --json', 'acknowledge-split', 'acknowledge-split --json'],
      daemon,
    );
    expect(daemon.asked.filter(({ verb }) => verb === 'cleanup').map(({ args }) => args)).toEqual([
      {},
      { group: '192.168.1.101' },
      {},
    ]);
    expect(daemon.asked.filter(({ verb }) => verb === 'acknowledgeSplit')).toHaveLength(2);
  });

  it('report what the daemon refuses', async () => {
    const daemon = await daemonWith({ status: success(healthy), cleanup: failure('no-such-group', { group: 'x' }) });
    await golden('operate-refused', ['cleanup x', 'cleanup x --json', 'acknowledge-split'], daemon);
    expect(daemon.asked.some(({ verb }) => verb === 'acknowledgeSplit')).toBe(false);
  });
});

describe('pairbeat confirm-off', () => {
  it('sends no request without --yes, and explains why', async () => {
    const daemon = await daemonWith({});
    await golden(
      'confirm-off',
      ['confirm-off node2', 'confirm-off node2 --yes', 'confirm-off node2 --yes --json'],
      daemon,
    );
    expect(daemon.asked.map(({ verb, args }) => [verb, args])).toEqual([
      ['confirmOff', { node: 'node2' }],
      ['confirmOff', { node: 'node2' }],
    ]);
  });

  it('says on a terminal why it may take long', async () => {
    const { error } = await pairbeat('confirm-off node2 --yes', await daemonWith({}), { interactive: true });
    expect(error).toContain('fence devices are asked first');
  });

  it('reports what the daemon refuses', async () => {
    const fields = { peer: 'node2', node: 'node2' };
    const daemon = await daemonWith({ confirmOff: failure('confirm-off-peer-is-there', fields) });
    await golden('confirm-off-refused', ['confirm-off node2 --yes', 'confirm-off'], daemon);
  });
});

describe('pairbeat watchdog-test', () => {
  it('shows the plan, and begins no test without a confirmation', async () => {
    const device = { device: '/dev/watchdog', identity: 'iTCO_wdt', timeoutSeconds: 10, limitMs: 22_500 };
    const daemon = await daemonWith({ watchdogTest: success({ node: 'node1', peer: 'node2', ...device }) });
    const lines = [
      'watchdog-test',
      'watchdog-test --json',
      'watchdog-test --dry-run --yes',
      'watchdog-test --dry-run --json',
    ];
    await golden('watchdog-test', lines, daemon);
    expect(daemon.asked.map(({ args }) => args)).toEqual(lines.map(() => ({ dryRun: true })));
  });
});

describe('pairbeat fence-status', () => {
  const report = (...devices: object[]) => success({ node: 'node1', peer: 'node2', devices });
  const works = { name: 'fence_ipmilan', type: 'fence_ipmilan', ok: true, detail: '' };
  const fails = {
    name: 'external/rackpdu',
    type: 'external/rackpdu',
    ok: false,
    detail: 'Timeout: No Response from 10.0.9.7',
  };

  it.each([
    ['works', report(works, fails)],
    [
      'short-delay',
      success({ node: 'node1', peer: 'node2', devices: [{ ...works, tookMs: 1240 }, fails], delayMs: 2000 }),
    ],
    ['fast', success({ node: 'node1', peer: 'node2', devices: [{ ...works, tookMs: 990 }], delayMs: 2000 })],
    ['no-delay', success({ node: 'node1', peer: 'node2', devices: [{ ...works, tookMs: 990 }], delayMs: 0 })],
    ['fails', report(fails)],
    ['none', report()],
    ['not-configured', failure('fencing-not-configured')],
  ])('prints the response of each device: %s', async (name, answer) => {
    const daemon = await daemonWith({ probeFence: answer });
    await golden(`fence-status-${name}`, ['fence-status', 'fence-status --json'], daemon);
  });
});

describe('fence devices in the status', () => {
  const fencing = {
    action: 'reset',
    timeoutMs: 60_000,
    delayMs: 2000,
    waitForAll: true,
    request: 'waiting',
    attempts: 3,
    devices: [
      { name: 'external/ipmi', type: 'external/ipmi', state: 'failing', ageMs: 61_000, detail: 'no answer' },
      { name: 'fence_apc', type: 'fence_apc', state: 'ok', ageMs: 1000 },
      { name: 'fence_apc-2', type: 'fence_apc', state: 'unknown' },
    ],
    now: 'node2 is to be fenced: waiting for the next attempt; the last one: external/ipmi: unknown (no answer).',
  } as const;

  it('are listed with their last result, and any fencing in progress', async () => {
    const without = { ...healthy, fencing: { ...fencing, devices: [], now: undefined } } as unknown as typeof healthy;
    await golden('status-fencing', ['status'], await daemonWith({ status: success({ ...healthy, fencing }) }));
    await golden('status-fencing-none', ['status'], await daemonWith({ status: success(without) }));
  });
});

describe('pairbeat unmanage and manage', () => {
  it('send the request, and explain its effect and its limits', async () => {
    const daemon = await daemonWith({});
    await golden('manage', ['unmanage 192.168.1.100', 'manage 192.168.1.100', 'manage x --json', 'unmanage'], daemon);
    expect(daemon.asked.map(({ verb, args }) => [verb, args])).toEqual([
      ['unmanage', { group: '192.168.1.100' }],
      ['manage', { group: '192.168.1.100' }],
      ['manage', { group: 'x' }],
    ]);
  });

  it('report what the daemon refuses', async () => {
    const fields = { group: 'x', peer: 'node2' };
    const daemon = await daemonWith({
      unmanage: failure('unmanage-at-peer', fields),
      manage: failure('not-unmanaged', fields),
    });
    await golden('manage-refused', ['unmanage x', 'manage x'], daemon);
  });

  it('show in the status what is unmanaged, unreliable, unclear or failing', async () => {
    await golden('status-monitoring', ['status'], await daemonWith({ status: success(watched) }));
  });
});

describe('pairbeat shares', () => {
  it('shows and moves the shares of an address', async () => {
    const daemon = await daemonWith({ status: success(shared) });
    await golden(
      'shares',
      [
        'shares',
        'shares 192.168.1.50',
        'shares 192.168.1.50 +4 -1 -director',
        'shares 192.168.1.50 --json',
        'shares 192.168.1.50 +1',
        'shares 192.168.1.50 -4',
        'shares 192.168.1.50 +5',
        'shares 192.168.1.50 4',
        'shares 192.168.1.51 +4',
      ],
      daemon,
    );
    expect(daemon.asked.filter(({ verb }) => verb !== 'status').map(({ verb, args }) => [verb, args])).toEqual([
      ['takeover', { scope: 'all', groups: ['192.168.1.50#4'], wait: true }],
      ['standby', { scope: 'all', groups: ['192.168.1.50#1'], wait: true }],
      ['standby', { scope: 'all', groups: ['192.168.1.50#director'], wait: true }],
    ]);
  });

  it('reports an unknown address', async () => {
    await golden('shares-none', ['shares', 'shares 192.168.1.50'], await daemonWith({ status: success(healthy) }));
  });
});

describe('pairbeat keygen', () => {
  const fixed = (bytes: number) => Buffer.alloc(bytes, 0xa5);

  it('prints an authkeys file', () => {
    expectGolden(
      'keygen',
      authkeysText({ method: 'sha256', index: 1 }, fixed) + authkeysText({ method: 'sha512', index: 7 }, fixed),
    );
  });

  it('never makes the same key twice', async () => {
    const keys = new Set<string>();
    for (let round = 0; round < 20; round += 1) keys.add((await pairbeat('keygen')).out);
    expect(keys.size).toBe(20);
    expect([...keys][0]).toMatch(/\nauth 1\n1 aes256gcm [0-9a-f]{64}\n$/);
  });

  it('writes the file with mode 0600, whatever the umask, and never over an existing one', async () => {
    const haDir = temporaryDirectory(0o755);
    const umask = process.umask(0);
    const first = await pairbeat(`keygen --write --method sha512 --index 2 --ha-dir ${haDir}`);
    process.umask(umask);
    expect(first).toMatchObject({ code: 0, error: '' });
    const path = join(haDir, 'authkeys');
    expect(lstatSync(path).mode & 0o777).toBe(0o600);
    const text = readFileSync(path, 'utf8');
    expect(text).toMatch(/\nauth 2\n2 sha512 [0-9a-f]{128}\n$/);
    expect(first.out).not.toContain(text.trim().split(' ').at(-1));
    const second = await pairbeat(`keygen --write --ha-dir ${haDir}`);
    expect(second.code).toBe(108);
    expect(readFileSync(path, 'utf8')).toBe(text);
    expectGolden(
      'keygen-write',
      transcribe('pairbeat keygen --write', first, { [haDir]: '/etc/ha.d' }) +
        transcribe('pairbeat keygen --write', second, { [haDir]: '/etc/ha.d' }),
    );
  });

  it('reports a file that cannot be written', async () => {
    const { code, error } = await pairbeat('keygen --write --ha-dir /nonexistent/ha.d');
    expect({ code, error }).toEqual({
      code: 73,
      error: expect.stringContaining('/nonexistent/ha.d/authkeys cannot be written: ENOENT'),
    });
    expect(existsSync('/nonexistent')).toBe(false);
  });
});

describe('pairbeat check', () => {
  it('passes its options to the check, and returns its exit code', async () => {
    const { code, out } = await pairbeat('check /tmp/x --as-heartbeat --node node2 --json');
    expect(code).toBe(6);
    expect(JSON.parse(out)).toEqual({ asHeartbeat: true, json: true, columns: 80, directory: '/tmp/x', node: 'node2' });
    expect(JSON.parse((await pairbeat('check --ha-dir /tmp/y')).out)).toEqual({
      asHeartbeat: false,
      asksFirewall: true,
      json: false,
      columns: 80,
      directory: '/tmp/y',
    });
  });
});

it('pairbeat demo refuses options that make no sense', async () =>
  golden('demo', [
    'demo --timers fast',
    'demo --timers 300/100',
    'demo --listen 127.0.0.1:8080',
    'demo --web --mode other',
    'demo --web --listen 8080',
    'demo --web --listen 192.0.2.1:8080',
    'demo --web --keep',
    'demo --keep --json',
    'demo --shell node1 --web',
    'demo --shell node1',
  ]));

it.each([
  ['demo', { kind: 'story', mode: 'crm', timers: { keepaliveMs: 500, deadtimeMs: 2000 } }],
  ['demo --mode haresources', { kind: 'story', mode: 'haresources', timers: { keepaliveMs: 100, deadtimeMs: 300 } }],
  ['demo --web --mode haresources', { kind: 'web', timers: { keepaliveMs: 250, deadtimeMs: 4000 } }],
  ['demo --timers seed', { kind: 'story', mode: 'crm', timers: 'seed' }],
])('pairbeat %s selects its mode and timers', async (line, expected) => {
  const requests: unknown[] = [];
  const demo: PairbeatServices['demo'] = async (request) => {
    requests.push(request);
    return { ok: true, value: { exitCode: 0 } };
  };
  await run((screen) => runPairbeat(line.split(' '), screen, { ...services, demo }), {});
  expect(requests).toMatchObject([expected]);
});

it('pairbeat explain prints one match in full, and lists several', async () =>
  golden('explain', [
    'explain group-stop-failed',
    'explain Nov 20 18:06:01 node1 heartbeat: [4711]: CRIT: web could not be stopped. It may still run here, so the peer does not start it.',
    'explain deadtime-too-small --json',
    'explain confirm-off power',
    'explain flux capacitor',
  ]));

it('pairbeat observe explains why it cannot capture', async () =>
  golden('observe-refused', ['observe', 'observe --json', 'observe --seconds 0']));

it('finds each command by the name under which the help has it', async () => {
  const { out: help } = await pairbeat('help --all');
  const names = [...help.matchAll(/^ {2}([a-z][a-z-]+) /gm)].map(([, name]) => name!);
  expect(names).toEqual(expect.arrayContaining(['status', 'unmanage', 'manage', 'remove-address', 'completion']));
  for (const name of names.filter((one) => one !== 'help'))
    expect((await pairbeat(`${name} --help`)).out).toMatch(`Usage: pairbeat ${name} `);
});

describe('pairbeat quorum', () => {
  const quorum = {
    quorate: true,
    votes: 2,
    expected: 2,
    reason: 'Both nodes are there.',
    nodes: [
      { name: 'node1', votes: 1, here: true },
      { name: 'node2', votes: 1, here: true },
    ],
    twoNode: true,
    waitForAll: true,
  };
  const alone = {
    ...quorum,
    quorate: false,
    votes: 1,
    reason: 'node1 is alone, and one vote of two is no majority (two_node off).',
    nodes: [quorum.nodes[0]!, { name: 'node2', votes: 1, here: false }],
    twoNode: false,
    waitForAll: false,
    noQuorumPolicy: 'stop',
  };

  it.each([
    ['both', { ...healthy, quorum }],
    ['minority', { ...healthy, quorum: alone }],
    ['untold', healthy],
  ])('shows whether this node has quorum, and why: %s', async (name, status) => {
    await golden(`quorum-${name}`, ['quorum', 'quorum --json'], await daemonWith({ status: success(status) }));
  });
});

describe('status_exit_code zero', () => {
  const withZero = { ...troubled, configuration: { ...troubled.configuration, statusExitCode: 'zero' as const } };

  it('makes status exit with 0 whenever the daemon answers', async () => {
    expect((await pairbeat('status', await daemonWith({ status: success(troubled) }))).code).not.toBe(0);
    const daemon = await daemonWith({ status: success(withZero) });
    expect((await pairbeat('status', daemon)).code).toBe(0);
    expect((await pairbeat('status --json', daemon)).code).toBe(0);
  });
});
