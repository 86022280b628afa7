/** Measures the return of the replica in the same way for every product. */
import { readdirSync } from 'node:fs';
import { type Host, textOf } from '../../system/hosts/host.ts';
import { Session } from '../../system/postgresql/session.ts';
import { type Contender, nowMs, until } from './contender.ts';
import { divide, type Span, type Timing } from './phases.ts';

const intervalMs: number = 25;
const tools: readonly string[] = ['pg_rewind', 'pg_basebackup'];
const replicas: string = `select state = 'streaming' and sync_state = 'sync' from pg_stat_replication
  where application_name <> 'pg_basebackup'`;

/** The benchmark sees the processes of its own hosts only. */
function runningTool(): string | undefined {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return pids.map((pid) => textOf(`/proc/${pid}/comm`).trim()).find((name) => tools.includes(name));
}

/** Waits until the primary has a synchronous replica, and the product would also let that replica take over. */
export async function timeRedundancy(
  contender: Contender,
  primary: Host,
  replica: Host,
  fromMs: number,
): Promise<Timing> {
  const session = new Session(primary.address, 0);
  const spans: Span[] = [];
  let toMs = fromMs;
  const isRedundant = async (): Promise<boolean> => {
    const rows = await session.query(replicas);
    if (rows === undefined) throw new Error(`The primary ${primary.name} failed while its replica returned.`);
    const isSynchronous = rows.includes('t');
    const mayTakeOver = isSynchronous && (await contender.mayTakeOver(replica));
    const connected = isSynchronous ? 'synchronous, not yet eligible' : 'catching up';
    const name = rows.length > 0 ? connected : (runningTool() ?? 'not connected');
    const previousMs = toMs;
    toMs = nowMs();
    spans.push({ name, fromMs: previousMs, toMs });
    return mayTakeOver;
  };
  await session.logIn('postgres');
  await until(`${replica.name} may take over`, isRedundant, intervalMs).finally(() => session.close());
  return { ms: toMs - fromMs, phases: divide(fromMs, toMs, spans) };
}
