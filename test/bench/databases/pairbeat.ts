/** Pairbeat as the cluster manager of the PostgreSQL recipe. */
import { readdirSync } from 'node:fs';
import { bootTimeUs } from '../../../src/demo/lab/libc.ts';
import type { Site } from '../../system/hosts/site.ts';
import { type Contender, nowMs } from './contender.ts';
import { pairbeatCommands, recipePair } from './recipe-pair.ts';

const journal = '/var/lib/heartbeat/journal';

export function pairbeat(site: Site, deadtimeMs: number): Contender {
  const timers = [`keepalive ${Math.floor(deadtimeMs / 3)}ms`, `deadtime ${deadtimeMs}ms`];
  return recipePair(site, {
    name: 'Pairbeat',
    commands: pairbeatCommands,
    service: 'heartbeat',
    configure: () => site.configure([...timers, 'initdead 60', 'realtime on', 'crm respawn']),
    // The journal has the time of the decision. The log line is written later.
    async detectedAtMs(survivor) {
      const segments = readdirSync(survivor.path(journal)).filter((name) => name.startsWith('journal-'));
      const lines = segments.sort().flatMap((name) => survivor.read(`${journal}/${name}`).split('\n'));
      const us = /"us":(\d+)/.exec(lines.findLast((line) => line.includes('"kind":"peerSilent"')) ?? '')?.[1];
      return us === undefined ? undefined : nowMs() - (bootTimeUs() - Number(us)) / 1000;
    },
  });
}
