/** The pair's requests. Each node announces the text of its file as an attribute. */
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { type Result, success } from '../../core/base/result.ts';
import { isProvisional, type UnitRequest } from '../../core/network/client-request.ts';
import type { Disk } from '../../ports/disk.ts';
import {
  awaitedSchema,
  requestsCapability,
  requestsWaitMs,
  type StoredRequests,
  unitRequestsSchema,
} from '../../protocol/requests.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { PairSetting } from '../peer/setting.ts';

export interface RequestSetting {
  load(): Promise<void>;
  update(): void;
  current(): readonly UnitRequest[];
  /** The units whose request may be provisional, because they were starting when it was chosen. */
  readonly awaited: readonly string[];
  /** By default, the awaited units stay. */
  change(requests: readonly UnitRequest[], wanted?: readonly string[]): Promise<Result<StoredRequests>>;
}

interface Setting {
  readonly serial: number;
  readonly requests: readonly UnitRequest[];
  readonly awaited?: readonly string[];
}

const parseSetting: JsonParser<Setting> = jsonParser({
  type: 'object',
  properties: { serial: { type: 'integer' }, requests: unitRequestsSchema, awaited: awaitedSchema },
  required: ['serial', 'requests'],
});

const fileName = 'requests.json';
const attribute = '#host-requests';
const initial: Setting = { serial: 0, requests: [] };

export function requestSetting(channel: PeerChannel, disk: Pick<Disk, 'read' | 'write'>): RequestSetting {
  const setting: PairSetting<Setting> = new PairSetting({
    channel,
    capability: requestsCapability,
    initial,
    format: (value) => JSON.stringify(value),
    write: (value) => disk.write(fileName, Buffer.from(JSON.stringify(value))),
    ofPeer() {
      const text = channel.publishedByPeer(attribute);
      const parsed = text === undefined ? undefined : parseSetting(text);
      return parsed?.ok ? { value: parsed.value, progress: 'stored' } : undefined;
    },
    announce: () => setting.current.serial > 0 && channel.publish(attribute, JSON.stringify(setting.current)),
    waitMs: requestsWaitMs,
    unconfirmed: 'requests-unconfirmed',
    unconfirmedByPeer: 'change-not-stored',
  });
  return {
    async load() {
      const read = await disk.read(fileName);
      const parsed = parseSetting(read.ok ? new TextDecoder().decode(read.value) : '');
      setting.load(parsed.ok ? parsed.value : initial);
    },
    update: () => setting.update(),
    current: () => setting.current.requests,
    get awaited() {
      return setting.current.awaited ?? [];
    },
    async change(requests, wanted) {
      const isOpen = (unit: string): boolean => isProvisional(requests.find((one) => one.unit === unit));
      const change = await setting.change((former) => {
        const awaited = (wanted ?? former.awaited ?? []).filter(isOpen);
        return { requests, ...(awaited.length > 0 && { awaited }) };
      });
      return change.ok ? success({ requests, isOnPeer: change.value.peer.state === 'applied' }) : change;
    },
  };
}
