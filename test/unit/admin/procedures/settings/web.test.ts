/** `pairbeat add web` and `remove web` on two folders, with systemd and the firewall in memory. */
import { X509Certificate } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { TaskStep } from '../../../../../src/admin/procedures/runner/task.ts';
import { fileSteps, readFiles } from '../../../../../src/admin/procedures/settings/settings-files.ts';
import { covers, makeKeyPair, readKeyPair } from '../../../../../src/admin/procedures/web/certificate.ts';
import { dissolveStep, makePrivate, restoreStep } from '../../../../../src/admin/procedures/web/lifecycle.ts';
import { type Units, type WebSteps, webPath } from '../../../../../src/admin/procedures/web/node-steps.ts';
import type { AddWebRequest } from '../../../../../src/admin/procedures/web/prepare.ts';
import {
  environmentText,
  readOptions,
  type ServerOptions,
} from '../../../../../src/admin/procedures/web/server-options.ts';
import { addWebTask, removeWebTask } from '../../../../../src/admin/procedures/web/tasks.ts';
import { type Visit, visit } from '../../../../../src/admin/procedures/web/visit.ts';
import { failure, success } from '../../../../../src/core/base/result.ts';
import { accountsText } from '../../../../../src/protocol/web-accounts.ts';
import { webFiles } from '../../../../../src/protocol/web-setup.ts';
import type { CheckContext } from '../../../../../src/readiness/check.ts';
import { openPageFindings, webCheck } from '../../../../../src/readiness/host/web-check.ts';
import { environmentOf } from '../../../../../src/readiness/units/commands.ts';
import { splitWords } from '../../../../../src/readiness/units/unit-files.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { accountsFile, ann, password, startDaemon, tryToServe } from '../../../serve/web/site.ts';
import { runsOn, serviceAddress } from './fake-pair.ts';

const dayMs = 86_400_000;
const [off, on] = [
  { isActive: false, isEnabled: false },
  { isActive: true, isEnabled: true },
];
const names = Object.values(webFiles);
/** It has no account, because hashing a password is slow. */
const request: AddWebRequest = { hosts: [] };

function optionsIn(path: string): ServerOptions | undefined {
  const { PAIRBEAT_LISTEN: listen, PAIRBEAT_WEB_OPTIONS: words = '' } = environmentOf(
    new Map([['EnvironmentFiles', [path]]]),
  );
  return listen === undefined ? undefined : readOptions(['--listen', listen, ...splitWords(words)]);
}

/** Returns a certificate that counts as the user's own. Nothing here verifies its signature. */
function usersKeyPair(valid: readonly string[], nowMs = Date.now()): { chain: string; key: string } {
  const { chain, key } = makeKeyPair(valid, nowMs);
  const renamed = new X509Certificate(chain).raw.toString('latin1').replaceAll('Pairbeat', 'Somebody');
  return { chain: new X509Certificate(Buffer.from(renamed, 'latin1')).toString(), key };
}

class Node implements WebSteps {
  readonly haDir = temporaryDirectory();
  readonly readFiles = fileSteps(this.haDir, names).readFiles;
  readonly writeFiles = fileSteps(this.haDir, names).writeFiles;
  readonly node: string;
  host: number;
  units: Units = { web: off, serve: off, hasDropIn: false };
  byHand: ServerOptions = {};
  openPorts: string[] = [];
  starts = 0;
  isPortTaken = false;
  isReachable = true;

  constructor(number: number) {
    this.node = `node${number}`;
    this.host = number;
  }

  path = (name: keyof typeof webFiles): string => join(this.haDir, webFiles[name]);
  read = (name: keyof typeof webFiles): string => readFileSync(this.path(name), 'utf8');

  get state(): object {
    return { files: readFiles(this.haDir, readdirSync(this.haDir)), units: this.units, openPorts: this.openPorts };
  }

  get options(): ServerOptions {
    return optionsIn(this.path('environment')) ?? this.byHand;
  }

  install({ chain, key }: { chain: string; key: string }): void {
    writeFileSync(this.path('certificate'), chain);
    writeFileSync(this.path('key'), key);
  }

  survey: WebSteps['survey'] = async () => {
    const files = readFiles(this.haDir, names);
    const fault = readKeyPair(this.path('certificate'), this.path('key'), Date.now()).ok ? {} : { fault: 'unusable' };
    const addresses = ['10.9.9', '192.168.1'].map((net, at) => ({
      device: `eth${at}`,
      ip: `${net}.${this.host}`,
      prefix: 24,
    }));
    const certificate = files[webFiles.certificate] && {
      certificate: { path: webPath('certificate'), pem: this.read('certificate'), ...fault },
    };
    const { node, units, options } = this;
    return success({
      node,
      names: [node],
      addresses,
      files,
      units,
      options,
      gid: process.getgid?.(),
      obstacle: undefined,
      ...certificate,
    });
  };
  examinePort: WebSteps['examinePort'] = async ({ port }) => {
    const block = {
      firewall: 'ufw',
      port,
      open: [['ufw', 'allow', `${port}`]],
      undo: [['ufw', 'delete', `${port}`]],
    } as const;
    return success({ isBound: this.isPortTaken, blocks: this.openPorts.includes(`${port}`) ? [] : [block] });
  };
  changeFirewall: WebSteps['changeFirewall'] = async ({ commands }) => {
    for (const [, verb, port = ''] of commands)
      this.openPorts = [...this.openPorts.filter((open) => open !== port), ...(verb === 'allow' ? [port] : [])];
    return success(undefined);
  };
  setUnits: WebSteps['setUnits'] = async ({ units }) => {
    this.units = units;
    this.starts += 1;
    return success(undefined);
  };
  visit = async () => (this.isReachable ? success(undefined) : failure('web-unreachable-in-test'));
  readLog = async () => success('');
}

function pair() {
  const nodes = [new Node(1), new Node(2)] as const;
  return { nodes, runs: runsOn(nodes), state: () => nodes.map(({ state }) => state) };
}

describe('add web', () => {
  it('makes one certificate for the names and addresses that clients use, and points each host at its peer', async () => {
    const { nodes, runs } = pair();
    await runs.run(addWebTask, { ...request, hosts: ['ha.example.com'] });
    const pem = nodes[0].read('certificate');
    const all = ['ha.example.com', serviceAddress, 'node1', 'node2', '192.168.1.1', '192.168.1.2'];
    expect([...all, '10.9.9.2', 'other'].filter((name) => covers(pem, name))).toEqual(all);
    expect([nodes[1].read('certificate'), nodes[1].read('peerCertificate')]).toEqual([pem, pem]);
    expect(statSync(nodes[1].path('key')).mode & 0o777).toBe(0o600);
    expect(nodes[1].options).toMatchObject({ listen: '0.0.0.0:9664', peer: 'https://192.168.1.1:9664' });
  });

  it('changes nothing the second time, and adds an account without a restart', async () => {
    const { nodes, runs } = pair();
    const first = { hosts: [], account: { user: 'admin', password } };
    await runs.run(addWebTask, first);
    expect(await runs.run(addWebTask, first)).toMatchObject({ value: { outcome: 'unchanged' } });
    expect(nodes[1].options.actions).toBe(true);
    await runs.run(addWebTask, { hosts: [], account: { user: 'bob', password, role: 'viewer' } });
    expect(nodes[1].read('accounts')).toMatch(/^admin:operator:.*\nbob:viewer:/m);
    await runs.run(removeWebTask, { user: 'admin' });
    expect([nodes[1].read('accounts').includes('admin'), nodes[1].starts]).toEqual([false, 1]);
  });

  it('makes a private page, and prints a job for Prometheus with an address of each host', async () => {
    const { nodes, runs } = pair();
    const done = await runs.run(addWebTask, { hosts: [], account: { user: 'prom', password, role: 'viewer' } });
    expect([nodes.map(({ options }) => options.private), openPageFindings(nodes[0].read('environment'))]).toEqual([
      [true, true],
      [],
    ]);
    expect(done.ok && done.value.lines.slice(-7)).toEqual([
      '  - job_name: pairbeat',
      '    scheme: https',
      '    tls_config: {ca_file: web-cert.pem}',
      "    basic_auth: {username: 'prom', password_file: web-password}",
      '    static_configs:',
      "      - targets: ['192.168.1.1:9664']",
      "      - targets: ['192.168.1.2:9664']",
    ]);
    const own = await runs.run(addWebTask, {
      hosts: ['ha.example.com'],
      certificate: usersKeyPair(['ha.example.com']),
    });
    expect(own.ok && own.value.lines.join('\n')).toMatch(/{server_name: 'ha.example.com'}.*192.168.1.2:9664/s);
  });

  it('keeps an address of another network that its former certificate has', async () => {
    const { nodes, runs } = pair();
    for (const node of nodes) node.install(makeKeyPair(['10.9.9.2'], Date.now()));
    await runs.run(addWebTask, request);
    expect(['node1', '10.9.9.1', '10.9.9.2'].map((name) => covers(nodes[0].read('certificate'), name))).toEqual([
      true,
      false,
      true,
    ]);
  });

  it('leaves the metrics on loopback running', async () => {
    const { nodes, runs } = pair();
    nodes[1].units = { ...nodes[1].units, serve: on };
    await runs.run(addWebTask, request);
    expect(nodes[1].units).toMatchObject({ web: on, serve: on });
  });

  it('renews its own certificate when the status notes the expiry, and keeps the names', async () => {
    const { nodes, runs } = pair();
    const notes = async () =>
      (await webCheck.run({ directories: nodes[1], clusterAddresses: [] } as unknown as CheckContext)).findings;
    await runs.run(addWebTask, { ...request, hosts: ['ha.example.com'] });
    expect(await notes()).toEqual([]);
    vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 800 * dayMs });
    onTestFinished(() => void vi.useRealTimers());
    expect(await notes()).toMatchObject([{ level: 'note' }]);
    await runs.run(addWebTask, { hosts: [] });
    expect([await notes(), covers(nodes[1].read('certificate'), 'ha.example.com')]).toEqual([[], true]);
  });

  it.each<[string, (node: Node) => unknown, Partial<AddWebRequest>]>([
    ['web-port-taken', (node) => Object.assign(node, { isPortTaken: true }), {}],
    [
      'web-setup-replaces-http',
      (node) => Object.assign(node, { units: { ...node.units, serve: on }, byHand: { listen: ':9664' } }),
      {},
    ],
    ['web-certificate-unusable', (node) => node.install(usersKeyPair(['node2'], Date.now() - 900 * dayMs)), {}],
    ['web-certificate-names', () => undefined, { certificate: usersKeyPair(['node1']) }],
    [
      'web-certificate-names',
      () => undefined,
      { certificate: usersKeyPair([serviceAddress]), hosts: ['ha.example.com'] },
    ],
    ['web-users-malformed', (node) => writeFileSync(node.path('accounts'), 'damaged'), {}],
    ['web-unreachable-in-test', (node) => Object.assign(node, { isReachable: false }), {}],
  ])('leaves both hosts as they were after %s on the peer', async (code, prepare, more) => {
    const { nodes, runs, state } = pair();
    prepare(nodes[1]);
    const before = state();
    expect(await runs.run(addWebTask, { ...request, ...more })).toMatchObject({ problem: { code } });
    expect(state()).toEqual(before);
  });

  it('keeps the address, port, options and certificate of a page that was set up by hand', async () => {
    const { nodes, runs } = pair();
    const own = usersKeyPair(['node2']);
    nodes[1].install(own);
    nodes[1].units = { web: on, serve: off, hasDropIn: false };
    nodes[1].byHand = {
      listen: '10.9.9.2:8443',
      'tls-cert': webPath('certificate'),
      'metric-labels': '0.1',
      peer: 'https://node1:1',
    };
    await runs.run(addWebTask, request);
    expect(nodes[1].options).toMatchObject({
      listen: '10.9.9.2:8443',
      'metric-labels': '0.1',
      peer: 'https://node1:8443',
    });
    expect([nodes[0].options.peer, nodes[0].read('peerCertificate')]).toEqual(['https://10.9.9.2:8443', own.chain]);
    await runs.run(removeWebTask, {});
    expect(nodes.map(({ haDir }) => readdirSync(haDir))).toEqual([[], ['web-cert.pem', 'web-key.pem']]);
  });

  it.each([{ id: 'web' }, { id: 'web-unit', agent: 'systemd:web' }])(
    'is removed beside %j only with --page',
    async (resource) => {
      const runs = runsOn(pair().nodes, [resource]);
      expect(await runs.run(removeWebTask, {})).toMatchObject({ problem: { code: 'remove-name-ambiguous' } });
      expect(await runs.run(removeWebTask, { isPage: true })).toMatchObject({ ok: true });
    },
  );

  it("turns the actions on for an operator from before, and notes the end of the user's certificate", async () => {
    const { nodes, runs } = pair();
    writeFileSync(nodes[0].path('accounts'), accountsText([ann]));
    await runs.run(addWebTask, { hosts: [], certificate: usersKeyPair([serviceAddress], Date.now() - 810 * dayMs) });
    const { findings } = await webCheck.run({ directories: nodes[1], clusterAddresses: [] } as unknown as CheckContext);
    expect([nodes[1].options.actions, findings[0]?.text]).toEqual([true, expect.stringContaining('--cert')]);
  });

  it('closes the former port, and the removal closes only the rules that it has added', async () => {
    const { nodes, runs } = pair();
    nodes[0].openPorts = ['8443'];
    await runs.run(addWebTask, request);
    await runs.run(addWebTask, { hosts: [], port: 8443 });
    expect(nodes.map(({ openPorts }) => openPorts)).toEqual([['8443'], ['8443']]);
    await runs.run(removeWebTask, {});
    expect(nodes.map(({ openPorts }) => openPorts)).toEqual([['8443'], []]);
  });

  it.each([1, 2, 3, 4, 5])('is undone by Ctrl-C, and resumed after a power cut, at step %i', async (step) => {
    const { nodes, runs, state } = pair();
    const before = state();
    await runs.pressCtrlC(addWebTask, request, step);
    expect(state()).toEqual(before);
    await runs.cutPower(addWebTask, request, step);
    expect(await runs.run(addWebTask, request)).toMatchObject({ value: { outcome: 'done' } });
    expect(nodes[1].read('key')).toBe(nodes[0].read('key'));
  });
});

describe('the life of the pair', () => {
  async function perform(step: TaskStep, half: 'perform' | 'undo' = 'perform', notes = new Map<string, string>()) {
    expect(await step[half]?.(notes)).toMatchObject({ ok: true });
    return notes;
  }

  it('gives a new host under a new address the page, and shows it to the survivor', async () => {
    const { nodes, runs } = pair();
    await runs.run(addWebTask, request);
    const fresh = Object.assign(new Node(2), { host: 7 });
    cpSync(nodes[0].haDir, fresh.haDir, { recursive: true });
    await perform(restoreStep(runsOn([nodes[0], fresh]).parts(), 'node2'));
    expect([nodes[0].options.peer, fresh.options.peer]).toEqual([
      'https://192.168.1.7:9664',
      'https://192.168.1.1:9664',
    ]);
    expect([fresh.units.web, fresh.openPorts, covers(fresh.read('certificate'), '192.168.1.7')]).toEqual([
      on,
      ['9664'],
      true,
    ]);
  });

  it('keeps the page of release 1.3.0 open until the upgrade has tested it, with the same certificate', async () => {
    const { nodes, runs, state } = pair();
    await runs.run(addWebTask, request);
    for (const node of nodes)
      writeFileSync(node.path('environment'), node.read('environment').replace('--private ', ''));
    const before = state();
    await runs.run(addWebTask, request);
    expect(openPageFindings(nodes[0].read('environment'))).toMatchObject([{ level: 'note', code: 'open-page' }]);
    nodes[1].isReachable = false;
    expect(await makePrivate(runs.parts())).toMatchObject({ ok: false });
    expect(state()).toEqual(before);
    nodes[1].isReachable = true;
    const certificate = nodes[0].read('certificate');
    vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 800 * dayMs });
    onTestFinished(() => void vi.useRealTimers());
    expect(await makePrivate(runs.parts())).toMatchObject({ ok: true });
    for (const node of nodes) expect([node.options.private, node.read('certificate')]).toEqual([true, certificate]);
  });

  it('does nothing in a pair without the page', async () => {
    const { nodes, runs } = pair();
    for (const step of [restoreStep(runs.parts(), 'node2'), dissolveStep(runs.parts())]) await perform(step);
    expect([nodes.map(({ starts }) => starts), runs.warnings]).toEqual([[0, 0], []]);
  });

  it('stops the page with the pair, and can undo that', async () => {
    const { nodes, runs, state } = pair();
    await runs.run(addWebTask, request);
    const before = state();
    const notes = await perform(dissolveStep(runs.parts()));
    expect([nodes[1].units, nodes[1].openPorts]).toEqual([{ web: off, serve: off, hasDropIn: false }, []]);
    await perform(dissolveStep(runs.parts()), 'undo', notes);
    expect(state()).toEqual(before);
  });
});

describe('certificates', () => {
  const fileWith = (content: string | Buffer): string => {
    const path = join(temporaryDirectory(), 'file');
    writeFileSync(path, content);
    return path;
  };
  const [mine, other] = [makeKeyPair(['a', 'fd00::1'], Date.now()), makeKeyPair(['b'], Date.now())];

  it('that the command makes have what browsers require', () => {
    const [one, two] = [new X509Certificate(mine.chain), new X509Certificate(other.chain)];
    expect([one.ca, one.keyUsage, one.verify(one.publicKey), covers(mine.chain, 'fd00::1')]).toEqual([
      false,
      ['1.3.6.1.5.5.7.3.1'],
      true,
      true,
    ]);
    expect(Date.parse(one.validTo) - Date.parse(one.validFrom)).toBeLessThanOrEqual(825 * dayMs);
    expect(one.serialNumber).not.toBe(two.serialNumber);
    expect(new X509Certificate(makeKeyPair(['a'], Date.UTC(2049, 0)).chain).validTo).toContain('2051');
  });

  it('are read from one file in UTF-16, with the chain in the wrong order', () => {
    const text = (other.chain + mine.key + mine.chain).replaceAll('\n', '\r\n  ');
    const path = fileWith(Buffer.from(`\ufeff${text}`, 'utf16le'));
    expect(readKeyPair(path, path, Date.now())).toEqual(success({ chain: mine.chain + other.chain, key: mine.key }));
  });

  it.each([
    ['does not belong', mine.chain, other.key, 0],
    ['expired on', mine.chain, mine.key, 900],
    ['not valid before', mine.chain, mine.key, -2],
    ['has a passphrase', mine.chain, mine.key.replaceAll('PRIVATE', 'ENCRYPTED PRIVATE'), 0],
    ['no certificate', mine.key, mine.chain, 0],
    ['no private key', mine.chain, mine.chain, 0],
  ])('are refused with "%s"', (reason, chain, key, days) => {
    const result = readKeyPair(fileWith(chain), fileWith(key), Date.now() + days * dayMs);
    expect(result).toMatchObject({ problem: { fields: { reason: expect.stringContaining(reason) } } });
  });

  it('decide whether a real server is visited, and whether it shows its peer', async () => {
    const tls = { certificateFile: fileWith(mine.chain), keyFile: fileWith(mine.key) };
    const pageDir = temporaryDirectory();
    writeFileSync(join(pageDir, 'index.html'), '');
    const [own, peer] = [await startDaemon(), await startDaemon()];
    peer.status = { ...peer.status, node: 'node2' };
    async function originOf(options: Parameters<typeof tryToServe>[0]): Promise<string> {
      const server = await tryToServe({ tls, pageDir, users: accountsFile([ann]), ...options });
      return `https://127.0.0.1:${server.ok && server.value.port}`;
    }
    const settings = { runDir: own.runDir, peer: new URL(await originOf({ runDir: peer.runDir })) };
    const origin = await originOf({ ...settings, peerCertificateFile: tls.certificateFile });
    const signIn = { user: 'ann', password };
    const misled = await originOf({ ...settings, peerCertificateFile: fileWith(other.chain) });
    // Like the command, the test repeats a visit that a busy machine has not answered in time.
    const outcomeOf = (request: Visit): Promise<string> =>
      visit(request).then(
        () => 'opened',
        ({ message }: Error) => (message.includes('no answer within') ? outcomeOf(request) : message),
      );
    const certificate = mine.chain;
    expect(await outcomeOf({ origin, certificate, signIn })).toBe('opened');
    expect(await outcomeOf({ origin, certificate: other.chain, signIn })).toContain('certificate');
    expect(await outcomeOf({ origin, certificate, signIn: { ...signIn, user: 'nobody' } })).toContain('/api/session');
    expect(await outcomeOf({ origin: misled, certificate })).toContain('is not the one in');
  });

  it('keep a path with spaces and quotes in the environment file', () => {
    const options = { listen: '[::]:9664', 'tls-cert': `/etc/my "ssl"/$a's.pem` };
    expect(optionsIn(fileWith(environmentText(options)))).toEqual(options);
  });
});
