/** The setting of `pairbeat health-failover`. It acts through the attribute that announces it. */
import { failure, type Result, success } from '../../core/base/result.ts';
import { settingAttribute } from '../../core/health/report.ts';
import type { Disk } from '../../ports/disk.ts';
import { type HealthFailoverAnswer, healthCapability, healthFailoverWaitMs } from '../../protocol/health-failover.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { formatSwitch, PairSetting, parseSwitch, type Switch } from '../peer/setting.ts';
import { initialSetting, parseGuardSetting } from '../units/guard-request.ts';

export interface FailoverSetting {
  load(): Promise<void>;
  update(): void;
  change(isOn: boolean): Promise<Result<HealthFailoverAnswer>>;
}

const fileName = 'health-failover.json';
const unconfirmed = 'health-failover-unconfirmed';

export function failoverSetting(channel: PeerChannel, disk: Pick<Disk, 'read' | 'write'>): FailoverSetting {
  const setting: PairSetting<Switch> = new PairSetting({
    channel,
    capability: healthCapability,
    initial: initialSetting,
    format: formatSwitch,
    write: (value) => disk.write(fileName, Buffer.from(JSON.stringify(value))),
    ofPeer: () => parseSwitch(channel.publishedByPeer(settingAttribute)),
    announce() {
      // Both nodes need the setting, and a failed disk is the reason to turn it on. So the peer's stored copy suffices.
      const { pending, current } = setting;
      if (pending !== undefined) channel.publish(settingAttribute, `${formatSwitch(pending)} pending`);
      else channel.publish(settingAttribute, current.serial > 0 ? `${formatSwitch(current)} stored` : undefined);
    },
    waitMs: healthFailoverWaitMs,
    unconfirmed,
  });
  return {
    async load() {
      const read = await disk.read(fileName);
      const parsed = parseGuardSetting(read.ok ? new TextDecoder().decode(read.value) : '');
      setting.load(parsed.ok ? parsed.value : initialSetting);
    },
    update: () => setting.update(),
    async change(isOn) {
      const change = await setting.change(() => ({ isOn }));
      if (!change.ok) return failure(unconfirmed, { node: change.problem.fields['node'] ?? channel.self });
      return success({ isOn, changed: change.value.former.isOn !== isOn, peer: change.value.peer });
    },
  };
}
