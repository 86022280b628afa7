/** The table of benchmarks, which `npm run bench -- --list` prints. docs/reference/performance.md has their results. */
import type { RequirementName } from './runner/requirements.ts';
import type { Benchmark } from './runner/suite.ts';

function bench(name: string, purpose: string, ...needs: readonly RequirementName[]): Benchmark {
  return { name, purpose, needs, file: `test/bench/${name}.ts` };
}

export const benchmarks: readonly Benchmark[] = [
  {
    name: 'outages',
    purpose: 'The outage of an address with the timers of init, beside keepalived, Heartbeat and Pacemaker',
    needs: ['namespaces', 'witnesses', 'keepalived', 'heartbeat', 'pacemaker'],
    file: 'test/bench/failover.ts',
    args: [
      ...['--timers', '500/2000', '--events', 'crash', '--only', 'pairbeat-crm', 'pairbeat-crm-fenced'],
      ...['pairbeat-crm-etcd', 'pairbeat-crm-qnetd', 'keepalived', 'keepalived-253', 'heartbeat 3.0.6', 'pacemaker'],
      ...['--runs', '1', '--crashes', '7', '--rest', '1'],
    ],
  },
  bench(
    'defaults',
    "The outage of init's nginx and of PostgreSQL, with each kind of protection",
    'hosts',
    'witnesses',
    'compiler',
  ),
  bench('cord', "The outage of the README's pair after a pulled cord", 'hosts', 'witnesses', 'compiler'),
  {
    name: 'cord-volume',
    purpose: "The pause of a volume's writes after a pulled cord",
    needs: ['hosts', 'kernels', 'witnesses'],
    file: 'test/system/tasks/cord-volume.ts',
    args: ['--rounds', '5', '--deadtime', '2'],
  },
  bench('failover', "A client's outage after a crash, a handover and a failback", 'namespaces'),
  bench('first-pair', "The time of init, its pair's outage beside keepalived's, and false failovers", 'hosts'),
  bench('addresses', 'The takeover of many addresses', 'namespaces'),
  bench('load', 'False failovers with short timers, beside busy loops', 'namespaces'),
  bench('databases', "PostgreSQL's outage and repair under Pairbeat, Pacemaker and Patroni", 'hosts'),
  bench('volume', 'The outage of MariaDB on DRBD under Pairbeat and Pacemaker', 'hosts', 'kernels'),
  bench('volume-writes', 'The write rate on a volume, with and without the mount option sync', 'hosts', 'kernels'),
  bench('wal-recycle', "The cost of PostgreSQL's wal_recycle = off under pgbench"),
  bench('checks', 'The failover of a new pair, also in a rehearsal, beside the previous release', 'hosts', 'history'),
  bench('idle-service', 'The CPU time of a new pair, beside the previous release and Pacemaker', 'hosts', 'history'),
  bench('guardian', "The release of an address after its daemon's death", 'namespaces'),
  bench('agents', 'The operations of each built-in agent', 'namespaces'),
  bench('shares', 'The losses and the balance of a CLUSTERIP address', 'namespaces'),
  { ...bench('scheduler', 'A decision about up to 5,000 resources', 'crm_simulate'), aliases: ['bench:policy'] },
  bench('size', 'The growth of the commands with the configuration', 'crm_simulate'),
  bench('limits', 'The refusal of input beyond each limit, with a heap of 256 MB'),
  bench('resources', 'The start and the memory of a pair with many resources', 'namespaces', 'agents', 'witnesses'),
  bench('steps', 'The time for which one event blocks the daemon'),
  bench('witness-load', 'One etcd with many pairs', 'witnesses'),
  bench('idle', 'The CPU time and memory of an idle node', 'namespaces', 'witnesses'),
  bench('cli', 'The common crm commands'),
  bench('commands', "Short commands, beside Pacemaker's", 'namespaces', 'pacemaker'),
  {
    name: 'web',
    purpose: 'The reaction times of the web page',
    needs: ['namespaces', 'chromium'],
    file: 'test/system/web/bench.ts',
  },
  {
    name: 'floods',
    purpose: 'Whether keepalives stay punctual during floods of packets',
    needs: ['namespaces'],
    file: 'test/system/lab/hostile/main.ts',
    args: ['--timing', 'every kind of flood'],
  },
  {
    name: 'scheduler-cases',
    purpose: 'The agreement with the cases in PAIRBEAT_SCHEDULER_CASES',
    file: 'test/compatibility/scheduler/run-cases.ts',
    aliases: ['test:scheduler-cases', 'test:policy-cases'],
  },
];
