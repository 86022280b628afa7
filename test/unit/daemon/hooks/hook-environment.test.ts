/** Tests that the fields of a message reach hooks only as data. */
import { expect, test } from 'vitest';
import type { ClusterEvent } from '../../../../src/core/node/effects.ts';
import { hookEnvironment } from '../../../../src/daemon/hooks/hook-environment.ts';
import { parse } from '../../core/config/parsing.ts';

test("the peer cannot set upper-case variables, which control root's scripts", () => {
  const fields = { src: 'node2', st: 'active', BIN: '/tmp/evil', DIR: '/tmp', FUNCS: '/tmp/f', Bin: 'x' };
  const event = { fields, formerStatus: '' } as unknown as ClusterEvent;
  const environment = hookEnvironment(event, { configuration: parse().configuration!, alone: false });
  expect(environment).toMatchObject({ HA_src: 'node2', HA_st: 'active', HA_DIR: '/etc/ha.d' });
  expect(Object.keys(environment)).not.toContain('HA_BIN');
  expect(Object.keys(environment)).not.toContain('HA_Bin');
  expect(Object.values(environment)).not.toContain('/tmp/f');
});
