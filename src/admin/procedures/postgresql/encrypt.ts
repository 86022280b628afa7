/** PostgreSQL's part of `pairbeat upgrade`. The replication comes first, because clients need a server with TLS. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { modelOf } from '../../../protocol/model-of-status.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { peerOf } from '../runner/running-pair.ts';
import type { TaskContext } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';
import { type Database, hintsOf, ownDatabasesIn, valueIn } from './configured.ts';
import { encryptionSteps } from './node/encryption.ts';
import { replicationRole } from './node/steps.ts';

async function encryptDatabase(context: TaskContext, database: Database): Promise<Result<unknown>> {
  const { pair } = context;
  const { id: resource, params } = database.primitive;
  const input = { hints: hintsOf(database), role: valueIn(params, 'replication_user') ?? replicationRole };
  const nodes = await waitFor(context, 60_000, async () => {
    const status = await pair.status();
    const model = status.ok ? modelOf(status.value).resources.find(({ id }) => id === resource) : undefined;
    const primary = model?.replication?.redundant ? model.servingOn[0] : undefined;
    return primary ? success([primary, peerOf(pair, primary)]) : failure('postgresql-tls-needs-replica', { resource });
  });
  if (!nodes.ok) return nodes;
  const steps = nodes.value.map((node) => pair.on(node, encryptionSteps));
  const undo: (() => Promise<unknown>)[] = [];
  const tested = await inOrder(
    ...steps.map((node) => async () => {
      const former = await node.encrypt(input);
      if (former.ok) undo.push(() => node.restore({ ...input, texts: former.value }));
      return former;
    }),
    () => waitFor(context, 45_000, () => steps[0]!.test(input)),
  );
  if (!tested.ok) return Promise.all(undo.map((restore) => restore())).then(() => tested);
  return inOrder(
    ...steps.map((node, at) => () => node.checkClients({ ...input, watchMs: at === 0 ? 20_000 : 2000 })),
    ...steps.map((node) => () => node.restrictClients(input)),
  );
}

/** A client of one database does not keep the others plain. */
export async function encryptDatabases(context: TaskContext): Promise<Result<unknown>> {
  const cib = await context.pair.readCib();
  const results: Result<unknown>[] = [];
  for (const database of cib.ok ? ownDatabasesIn(cib.value) : [])
    results.push(await encryptDatabase(context, database));
  return results.find(({ ok }) => !ok) ?? cib;
}
