import { expect, it, onTestFinished } from 'vitest';
import { emptyCibText } from '../../../src/core/cib/empty.ts';
import { createPlainFiles } from '../../../src/io/files/plain-files.ts';
import { ConfigurationManager } from '../../../src/planner/configuration-manager.ts';
import { peerCopyOf } from '../../../src/planner/peer-copy.ts';
import { until } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { ask, node } from './cluster.ts';

async function open(name: string, peer: string, send: (body: Uint8Array) => void): Promise<ConfigurationManager> {
  const folder = temporaryDirectory();
  const manager = new ConfigurationManager(createPlainFiles(folder), { changed() {}, problem() {}, send });
  await manager.open({ node: name, peer });
  onTestFinished(async () => {
    manager.setPeerStatus({ peerIncarnation: '', isStrong: true, hasFenced: false, held: 0 });
    await manager.close();
  });
  return manager;
}

it('reports why the peer lacks the current version, until the peer has stored it', async () => {
  const one = await open('node1', 'node2', (body) => setImmediate(() => two.fromPeer(body)));
  const two: ConfigurationManager = await open('node2', 'node1', (body) => setImmediate(() => one.fromPeer(body)));
  await one.commit({ document: emptyCibText, parent: '', who: 'root', when: '', tool: 'test' });
  const copyIf = (state: 'member' | 'lost' | 'gone') =>
    peerCopyOf(one.store!.state, ask(node('node1', {}), node('node2', {}, { state })));

  expect([copyIf('member'), copyIf('lost'), copyIf('gone')]).toEqual(['lacking', 'unfenced', 'absent']);
  expect(peerCopyOf(one.store!.state, undefined)).toBe('lacking');

  for (const side of [one, two])
    side.setPeerStatus({ peerIncarnation: '1', isStrong: true, hasFenced: false, held: 0 });
  await until(() => copyIf('member') === 'stored');
  expect(two.store!.state.current?.entry.digest).toBe(one.store!.state.current?.entry.digest);
});
