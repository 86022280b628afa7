/** Runs the conformance suite of the witness against real etcd. */
import { describeWitness } from '../conformance.ts';
import { type EtcdOptions, etcdPrograms, startEtcd } from './etcd-server.ts';

const clusters: Readonly<Record<string, EtcdOptions>> = {
  'etcd with one member': {},
  'etcd with three members': { members: 3 },
  'etcd with TLS and authentication': { isSecure: true },
};

for (const [title, options] of Object.entries(clusters))
  describeWitness(title, { startServer: () => startEtcd(options), keepsState: true, programs: etcdPrograms });
