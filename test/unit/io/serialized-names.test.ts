/**
 * Pins the names that other releases read, at each boundary where the code uses different ones. Every case gives the text of
 * the format and the value that the code sees, and checks both directions.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { createCallStore, storedStopOrder } from '../../../src/agent-host/inventory/call-store.ts';
import { nodeName } from '../../../src/core/base/types.ts';
import { decodeVersionFile, encodeVersionFile } from '../../../src/core/cib/store/version-file.ts';
import { peersContent } from '../../../src/daemon/state/records.ts';
import { encodeLine as encodeHostLine } from '../../../src/io/agent-host/host-messages.ts';
import { parseMessageFromHost, parseMessageToHost } from '../../../src/io/agent-host/host-schemas.ts';
import { initialHostSettings } from '../../../src/io/agents/host-settings.ts';
import { withChecksum } from '../../../src/io/files/checked-line.ts';
import { decodeLine, encodeLine } from '../../../src/io/journal/line.ts';
import { lastConfigured, saveLastConfigured } from '../../../src/io/planner/last-configured.ts';
import { parseFromPlanner, parseToPlanner } from '../../../src/io/planner/message-schemas.ts';
import { encodePlannerLine } from '../../../src/io/planner/messages.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

/** The JSON text in the format, and the value in the code. */
type Case = readonly [text: string, value: object];

const stopOrder = { web: { after: [], timeoutMs: 1, dependsOn: ['ip'] } };
const stopOrderText = '"lettingGo":{"web":{"after":[],"timeoutMs":1,"restsOn":["ip"]}}';
const calls = { c: { resource: 'web', class: 'ocf', type: 'x', parameters: {}, metaAttributes: { clone: '0' } } };
const callsText = '"calls":{"c":{"resource":"web","class":"ocf","type":"x","parameters":{},"told":{"clone":"0"}}}';
const resource = { written: 'web', kind: 'call', type: 'x', args: [] };
const operation = {
  id: 1,
  group: 'web',
  index: 0,
  resource,
  action: 'start',
  timeoutMs: 1,
  metaAttributes: { a: 'b' },
};
const operationText = `{"id":1,"group":"web","index":0,"resource":${JSON.stringify(resource)},"action":"start","timeoutMs":1,"told":{"a":"b"}}`;
const hello = { hostPid: 1, inventory: [], stopOrder };
const helloText = `{"hostPid":1,"inventory":[],${stopOrderText}}`;
const plan = { id: 1, tasks: [], idle: [], notifications: { web: {} } };
const planText = '{"id":1,"tasks":[],"idle":[],"notices":{"web":{}}}';
const configuration = {
  digest: 'd',
  resources: [
    { id: 'web', agent: 'x', call: 'c', startTimeoutMs: 1, stopTimeoutMs: 1, exclusiveWith: ['db'], isDisabled: true },
  ],
  requiresFencing: true,
  isStartFailureFatal: true,
  stopOrder,
};
const configurationText = `{"digest":"d","resources":[{"id":"web","agent":"x","call":"c","startTimeoutMs":1,"stopTimeoutMs":1,"rivals":["db"],"isSwitchedOff":true}],"requiresFencing":true,"isStartFailureFatal":true,${stopOrderText}}`;
const fencing = { devices: [], peerCanFence: false };
const configured = { configuration, calls, fencing, alerts: [{ file: '/a', eventKinds: ['node'] }] };
const configuredText = `{"configuration":${configurationText},${callsText},"fencing":{"devices":[],"peerCanFence":false},"alerts":[{"file":"/a","hears":["node"]}]}`;

describe('the messages of the agent host', () => {
  const guardianSettings = { deadtimeMs: 2, marginMs: 1 };
  const settings = { haDir: '', initDir: '', ocfRoot: '', agentStateDir: '', environment: {}, calls, stopOrder };
  const settingsText = `"terms":{"deadtimeMs":2,"marginMs":1},"settings":{"haDir":"","initDir":"","ocfRoot":"","agentStateDir":"","environment":{},${callsText},${stopOrderText}}`;
  const credentials = { incarnation: 'i', authentication: {}, links: [] };
  const credentialsText = '"voice":{"incarnation":"i","authentication":{},"links":[]}';

  it.each<Case>([
    [
      `{"type":"hello","version":1,${settingsText},${credentialsText}}`,
      { type: 'hello', version: 1, guardianSettings, settings, credentials },
    ],
    [`{"type":"terms",${settingsText}}`, { type: 'settings', guardianSettings, settings }],
    [`{"type":"voice",${credentialsText}}`, { type: 'credentials', credentials }],
    [`{"type":"run","operation":${operationText}}`, { type: 'run', operation }],
    [`{"type":"keep","operations":[${operationText}]}`, { type: 'keep', operations: [operation] }],
    [`{"type":"release","operations":[${operationText}]}`, { type: 'release', operations: [operation] }],
  ])('keep their names towards the host (case %#)', (text, value) => {
    expect(encodeHostLine(value as never)).toBe(`${text}\n`);
    expect(parseMessageToHost(text)).toEqual({ ok: true, value });
  });

  it("keep their names in the host's hello", () => {
    const [text, value] = [`{"type":"hello","version":1,"hello":${helloText}}`, { type: 'hello', version: 1, hello }];
    expect(encodeHostLine(value as never)).toBe(`${text}\n`);
    expect(parseMessageFromHost(text)).toEqual({ ok: true, value });
  });

  it('are still validated when their type is translated', () => {
    expect(parseMessageToHost('{"type":"terms"}').ok).toBe(false);
    expect(parseMessageToHost('{"type":"voice"}').ok).toBe(false);
  });
});

describe('the messages of the planner', () => {
  it.each<Case>([
    [
      '{"type":"pair","pair":{"peerLife":"7","isStrong":true,"hasFenced":false,"held":0}}',
      { type: 'pair', pair: { peerIncarnation: '7', isStrong: true, hasFenced: false, held: 0 } },
    ],
    ['{"type":"owed","owed":[{"id":1}]}', { type: 'pendingAttributes', attributes: [{ id: 1 }] }],
    [
      '{"type":"situation","id":1,"situation":{"nodes":[{"underWay":{"web":"look","look":"stop"}}]}}',
      { type: 'situation', id: 1, situation: { nodes: [{ underWay: { web: 'probe', look: 'stop' } }] } },
    ],
  ])('keep their names towards the planner (case %#)', (text, value) => {
    expect(encodePlannerLine(value as never)).toBe(`${text}\n`);
    expect(parseToPlanner(text)).toEqual({ ok: true, value });
  });

  it.each<Case>([
    ['{"type":"look","id":1}', { type: 'requestSituation', id: 1 }],
    [`{"type":"planned","plan":${planText}}`, { type: 'planned', plan }],
    [`{"type":"configured","configured":${configuredText}}`, { type: 'configured', configured }],
  ])('keep their names towards the daemon (case %#)', (text, value) => {
    expect(encodePlannerLine(value as never)).toBe(`${text}\n`);
    expect(parseFromPlanner(text)).toEqual({ ok: true, value });
  });
});

describe('the journal', () => {
  function expectRecorded(text: string, record: object): void {
    expect(encodeLine(record as never)?.toString()).toBe(`${withChecksum(text)}\n`);
    expect(decodeLine(withChecksum(text))).toEqual(record);
  }

  it.each<Case>([
    [
      `{"type":"boot","hello":${helloText},"takenOnSilence":["a"],"stuckAtPeer":["b"]}`,
      { type: 'boot', hello, takenUnfenced: ['a'], stopFailedAtPeer: ['b'] },
    ],
    [`{"type":"hostReady","hello":${helloText}}`, { type: 'hostReady', hello }],
    ['{"type":"network","outlook":{}}', { type: 'network', reachability: {} }],
    [`{"type":"planned","plan":${planText}}`, { type: 'planned', plan }],
    ['{"type":"command","command":{"looks":true}}', { type: 'command', command: { reprobe: true } }],
    [
      `{"type":"reconfigure","settings":{"crm":${configurationText},"groups":[{"rivals":["db"]}]}}`,
      { type: 'reconfigure', settings: { crm: configuration, groups: [{ exclusiveWith: ['db'] }] } },
    ],
    ['{"type":"ownPause"}', { type: 'stall' }],
    ['{"type":"guardianSaid"}', { type: 'guardianReport' }],
    ['{"type":"refusedPeer","twin":true}', { type: 'refusedPeer', isDuplicate: true }],
    ['{"type":"refusedHere","twin":true}', { type: 'refusedHere', isDuplicate: true }],
  ])('keeps the names of events (case %#)', (text, event) => {
    expectRecorded(`{"kind":"event","us":1,"event":${text}}`, { kind: 'event', us: 1, event });
  });

  it.each<Case>([
    [`{"type":"operation","operation":${operationText}}`, { type: 'operation', operation }],
    [`{"type":"keep","operations":[${operationText}]}`, { type: 'keep', operations: [operation] }],
    [
      `{"type":"releaseAddresses","operations":[${operationText}]}`,
      { type: 'releaseAddresses', operations: [operation] },
    ],
    ['{"type":"persistPeerGeneration","life":"i"}', { type: 'persistPeerGeneration', incarnationId: 'i' }],
    ['{"type":"guardianVoice","voice":{}}', { type: 'guardianIdentity', identity: {} }],
  ])('keeps the names of effects (case %#)', (text, effect) => {
    expectRecorded(`{"kind":"effect","us":1,"effect":${text}}`, { kind: 'effect', us: 1, effect });
    expectRecorded(`{"kind":"event","us":1,"effects":[${text}]}`, { kind: 'event', us: 1, effects: [effect] });
  });
});

describe('stored files', () => {
  let directory = '';
  beforeEach(() => {
    directory = temporaryDirectory();
  });

  it('keep the names of crm-configured.json', () => {
    saveLastConfigured(directory, configured as never);
    expect(readFileSync(join(directory, 'crm-configured.json'), 'utf8')).toBe(
      `{"format":1,"configured":${configuredText}}\n`,
    );
    expect(lastConfigured(directory)).toEqual(configured);
  });

  it('keep the names of host-calls.json', () => {
    const file = join(directory, 'host-calls.json');
    createCallStore(file, () => [], expect.unreachable)({ ...initialHostSettings, calls, stopOrder });
    expect(readFileSync(file, 'utf8')).toBe(`{${callsText},${stopOrderText}}`);
    expect(storedStopOrder(file)).toEqual(stopOrder);
  });

  it('keep the names of peers.json', () => {
    const content = peersContent([{ node: nodeName('node2'), uuid: 'u', generation: 1, incarnationId: 'i' }]);
    expect(Buffer.from(content).toString()).toBe('[{"node":"node2","uuid":"u","generation":1,"life":"i"}]\n');
  });

  it("keep the names in a version's entry, which the peer also reads", () => {
    const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');
    const document = Buffer.from('<cib/>');
    const digest = sha256(document);
    const common = `"version":"0.2.0","digest":"${digest}","parent":"","who":"root","when":"","tool":"","node":"","difference":[]`;
    const json = `{${common},"endsTrial":true,"trial":{"before":"${digest}","beforeVersion":"0.1.0","version":"0.2.0","withinMs":60000,"who":"root"}}`;
    const text = `<cib/>\n<!-- pairbeat ${json} ${sha256(Buffer.from(json)).slice(0, 32)} -->\n`;
    const file = decodeVersionFile(Buffer.from(text), sha256);
    expect(file?.entry).toMatchObject({ resolvesUnconfirmed: true, unconfirmed: { withinMs: 60_000 } });
    expect(Buffer.from(encodeVersionFile(file!, sha256)).toString()).toBe(text);
  });
});
