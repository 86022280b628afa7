/**
 * `npm run bench -- wal-recycle --bindir FOLDER [--rounds N] [--seconds N] [--folder FOLDER]`: measures what `wal_recycle = off`
 * costs under pgbench. Each value has its own primary and synchronous replica on loopback, and the pairs alternate.
 */
import { execFileSync } from 'node:child_process';
import { appendFileSync, chownSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { formatTable } from '../../src/demo/lab/table.ts';
import { summarize } from './statistics.ts';

const options = new Command('bench:wal-recycle')
  .requiredOption('--bindir <folder>', 'the programs of PostgreSQL')
  .option('--rounds <number>', 'samples of each value and workload', '5')
  .option('--seconds <number>', 'the length of a sample', '10')
  .option('--folder <folder>', 'a folder on the disk to measure', '/var/tmp')
  .parse()
  .opts<{ bindir: string; rounds: string; seconds: string; folder: string }>();

const idOfPostgres = (flag: string): number => Number(execFileSync('id', [flag, 'postgres'], { encoding: 'utf8' }));
const user = { uid: idOfPostgres('-u'), gid: idOfPostgres('-g') };
const folder = mkdtempSync(join(options.folder, 'pairbeat-wal-recycle-'));
const pairs = [
  { value: 'on', primary: '54861', replica: '54862' },
  { value: 'primary only', primary: '54865', replica: '54866' },
  { value: 'off', primary: '54863', replica: '54864' },
];
type Pair = (typeof pairs)[number];
const workloads = { 'TPC-B': '--builtin=tpcb-like', 'rows of 32 kB': '--file=rows.sql' };
const columns = ['tps', 'p50 ms', 'p99 ms', 'p99.9 ms', 'segments recycled', 'segments removed'];
const running: string[] = [];

/** A server's port is also the name of its data directory. */
function run(port: string, program: string, ...argv: string[]): void {
  const env = { PGHOST: '127.0.0.1', PGPORT: port, PGDATA: port, PGPASSWORD: password };
  execFileSync(join(options.bindir, program), argv, { ...user, cwd: folder, env, stdio: 'pipe' });
}
const password = crypto.randomUUID();

function start(port: string): void {
  run(port, 'pg_ctl', 'start', `--log=${port}.log`);
  running.push(port);
}

function create({ value, primary, replica }: Pair): void {
  run(primary, 'initdb', '--no-sync', '--auth=scram-sha-256', '--pwfile=password');
  // With this min_wal_size, the checkpoint after each sample recycles all its segments for the next one.
  const settings = `wal_recycle = ${value !== 'off'}\nmin_wal_size = 1GB\nwal_log_hints = on
synchronous_standby_names = '*'\nlog_checkpoints = on\nunix_socket_directories = ''\n`;
  appendFileSync(join(folder, primary, 'postgresql.conf'), settings);
  start(primary);
  run(primary, 'pg_basebackup', `--pgdata=${replica}`, '-R', '--checkpoint=fast', '--create-slot', '--slot=replica');
  appendFileSync(join(folder, replica, 'postgresql.conf'), `wal_recycle = ${value === 'on'}\n`);
  start(replica);
  run(primary, 'pgbench', '--initialize', '--scale=10');
  run(primary, 'psql', '-c', 'CREATE TABLE wide (body text); ALTER TABLE wide ALTER body SET STORAGE EXTERNAL');
}

/** Counts the segments that the checkpoints of both servers have recycled or removed. */
function segments({ primary, replica }: Pair, fate: 'recycled' | 'removed'): number {
  const log = [primary, replica].map((port) => readFileSync(join(folder, `${port}.log`), 'utf8')).join('');
  return [...log.matchAll(new RegExp(`(\\d+) ${fate}`, 'g'))].reduce((sum, match) => sum + Number(match[1]), 0);
}

/** Returns one figure for each of `columns`. */
function sample(pair: Pair, workload: string): number[] {
  const [recycled, removed] = [segments(pair, 'recycled'), segments(pair, 'removed')];
  run(pair.primary, 'pgbench', workload, '-n', '--client=8', '--protocol=prepared', '--log', '-T', options.seconds);
  const log = join(folder, readdirSync(folder).find((name) => name.startsWith('pgbench_log'))!);
  const lines = readFileSync(log, 'utf8').trim().split('\n');
  rmSync(log);
  // This pair must not write during another's sample.
  run(pair.primary, 'psql', '-c', 'TRUNCATE wide, pgbench_history', '-c', 'VACUUM ANALYZE', '-c', 'CHECKPOINT');
  run(pair.replica, 'psql', '-c', 'CHECKPOINT');
  const counts = [segments(pair, 'recycled') - recycled, segments(pair, 'removed') - removed];
  const latenciesMs = Float64Array.from(lines, (line) => Number(line.split(' ')[2]) / 1000).sort();
  const percentiles = [0.5, 0.99, 0.999].map((share) => latenciesMs[Math.floor(share * lines.length)]!);
  return [Math.round(lines.length / Number(options.seconds)), ...percentiles, ...counts];
}

function compare(name: string, workload: string): string[][] {
  const samples = new Map(pairs.map((pair) => [pair, [] as number[][]]));
  for (let round = 0; round < Number(options.rounds); round += 1)
    for (const pair of round % 2 === 0 ? pairs : pairs.toReversed()) {
      const figures = sample(pair, workload);
      console.log(`${name}, ${pair.value}: ${columns.map((column, at) => `${figures[at]} ${column}`).join(', ')}`);
      samples.get(pair)!.push(figures);
    }
  return [...samples].map(([{ value }, rows]) => {
    const summaries = columns.map((_, at) => summarize(rows.map((row) => row[at]!)));
    return [name, value, ...summaries.map(({ medianMs, minMs, maxMs }) => `${medianMs} (${minMs} to ${maxMs})`)];
  });
}

try {
  writeFileSync(join(folder, 'password'), password);
  writeFileSync(join(folder, 'rows.sql'), "INSERT INTO wide VALUES (repeat('x', 32000));\n");
  chownSync(folder, user.uid, user.gid);
  for (const pair of pairs) {
    create(pair);
    // The first segments are new files with every value.
    sample(pair, workloads['rows of 32 kB']);
  }
  const rows = Object.entries(workloads).flatMap(([name, workload]) => compare(name, workload));
  console.log(`\n${formatTable(['workload', 'wal_recycle', ...columns], rows)}`);
} finally {
  for (const port of running) run(port, 'pg_ctl', 'stop', '--mode=immediate');
  rmSync(folder, { recursive: true });
}
