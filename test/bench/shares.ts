/**
 * `npm run bench -- shares` measures a CLUSTERIP address with 200 client addresses, 400 new connections and 400 datagrams
 * a second. It measures losses when idle, while shares and the director move, and when a node dies. It also measures
 * how evenly random clients are distributed.
 */
import { Command } from 'commander';
import { enterLab } from '../../src/demo/lab/enter.ts';
import { eventually } from '../../src/demo/lab/expect.ts';
import type { Host } from '../../src/demo/lab/host.ts';
import { createLab } from '../../src/demo/lab/lab.ts';
import { type Machine, sleep } from '../../src/demo/lab/machine.ts';
import { Pair } from '../../src/demo/lab/pair.ts';
import { formatTable } from '../../src/demo/lab/table.ts';
import { clientAddresses, giveAddresses, holdersOf, serve, startLoad } from '../system/lab/agents/shares.ts';
import type { LoadReport } from '../system/lab/agents/shares-main.ts';

const address = '192.168.1.100';
const deadtimeMs = 500;
const rate = 400;
const words = { director: '8', 'shared hardware address': '8::mac' } as const;

interface Row {
  readonly what: string;
  readonly report: LoadReport;
  /** The time from the death of a node until every client was answered again. */
  readonly takenOverMs?: number;
}

const program = new Command('bench:shares')
  .description('clients of an address that both nodes answer, while shares move and nodes die')
  .option('--json', 'one JSON document');

await enterLab(import.meta.url, async () => {
  const { json } = program.parse().opts<{ json?: boolean }>();
  const rows = [];
  for (const [mode, options] of Object.entries(words)) rows.push(...(await measure(mode, options)));
  const halves = await divide();
  if (json) {
    console.log(JSON.stringify({ apiVersion: '1', rows, halves }, null, 2));
    return 0;
  }
  const header = [
    'event',
    'connections',
    'failed',
    'datagrams',
    'lost',
    'twice',
    'longest gap ms',
    'all answered after ms',
    'client stood still ms',
  ];
  console.log(formatTable(header, rows.map(cells), 1));
  console.log(`\n200 random clients on node1, ${halves.length} times: ${halves.join(' ')}`);
  return 0;
});

/** Prints a row at once, with the reasons of failed connections, because a run takes minutes. */
function told(row: Row): Row {
  const reasons = new Map<string, number>();
  for (const reason of row.report.connections.failed) reasons.set(reason, (reasons.get(reason) ?? 0) + 1);
  const why = [...reasons].map(([reason, count]) => `${count} times ${reason}`);
  process.stderr.write(`${[...cells(row), ...why].join('  ')}\n`);
  return row;
}

function cells({ what, report, takenOverMs }: Row): string[] {
  const { connections, datagrams, longestGapMs, stallMs } = report;
  const lost = datagrams.asked - datagrams.answered;
  const counts = [connections.asked, connections.failed.length, datagrams.asked, lost, datagrams.twice, longestGapMs];
  return [what, ...counts.map(String), takenOverMs?.toFixed(1) ?? '-', `${stallMs}`];
}

async function openPair(options: string) {
  const lab = await createLab();
  const haresources = `node1 CLUSTERIP::${address}/24/eth0::${options}\n`;
  const pair = new Pair(lab, { keepaliveMs: 100, deadtimeMs, haresources, autoFailback: 'off' });
  await pair.startBoth();
  const [node1, node2] = [lab.host('node1'), lab.host('node2')];
  await parts(pair, node1, (holders) => holders.includes('node1') && holders.includes('node2'));
  await serve(lab.hosts, address);
  // Wait until the nodes have found each other.
  await sleep(2500);
  return { lab, pair, node1, node2 };
}

function parts(pair: Pair, host: Host, pleases: (holders: readonly string[]) => boolean): Promise<readonly string[]> {
  return eventually(
    'the parts are where they belong',
    async () => Object.values(holdersOf(await pair.status(host), address)),
    (holders) => holders.length > 0 && holders.every((one) => one !== '') && pleases(holders),
  );
}

async function order(pair: Pair, host: Host, name: string, ...words: readonly string[]): Promise<void> {
  const { code, stderr } = await pair.run(host, name, ...words);
  if (code !== 0) throw new Error(`${name} ${words.join(' ')}: ${stderr}`);
}

async function measure(mode: string, options: string): Promise<Row[]> {
  const rows: Row[] = [];
  /** Measures during an action. The action may return the time at which a node died. */
  const during = async (client: Machine, what: string, act: () => Promise<unknown>): Promise<void> => {
    const load = startLoad(client, address, rate, clientAddresses);
    await sleep(3000);
    const diedUs = await act();
    await sleep(1500);
    const report = await load.end();
    const { lastLostUs } = report;
    const takenOver =
      typeof diedUs === 'number' && lastLostUs !== undefined ? { takenOverMs: (lastLostUs - diedUs) / 1000 } : {};
    rows.push(told({ what: `${mode}: ${what}`, report, ...takenOver }));
  };
  for (const dying of ['node2', 'node1'] as const) {
    const { lab, pair, node1 } = await openPair(options);
    const { client } = lab;
    await giveAddresses(client, clientAddresses);
    if (dying === 'node2') {
      await during(client, 'at rest', async () => undefined);
      await during(client, '6 moves of shares', async () => {
        for (const change of ['+2', '+4', '-1', '-3', '-2', '+1'])
          await order(pair, node1, 'pairbeat', 'shares', address, change);
      });
      await during(client, 'hb_standby and back', async () => {
        await order(pair, node1, 'hb_standby', '--wait');
        await order(pair, node1, 'hb_takeover', 'local', '--wait');
      });
    }
    const survivor = lab.host(dying === 'node1' ? 'node2' : 'node1');
    await during(client, `${dying} dies`, async () => {
      const atUs = lab.host(dying).crash();
      await parts(pair, survivor, (holders) => holders.every((one) => one === survivor.name));
      return atUs;
    });
    await lab.close();
  }
  return rows;
}

/** Measures the kernel's distribution for twenty sets of clients. */
async function divide(): Promise<number[]> {
  const { lab } = await openPair(words.director);
  const halves: number[] = [];
  for (let round = 0; round < 20; round += 1) {
    const clients = Array.from(
      { length: 200 },
      (_, at) => `10.${100 + round}.${(at * 7 + round * 13) % 256}.${1 + ((at * 31 + round * 17) % 254)}`,
    );
    await giveAddresses(lab.client, clients);
    for (const host of lab.hosts)
      await host.exec(['ip', 'route', 'replace', '10.96.0.0/11', 'via', '192.168.1.200', 'dev', 'eth0']);
    const report = await startLoad(lab.client, address, rate, clients).end();
    halves.push(Object.values(report.servers).filter(([server]) => server === 'node1').length);
  }
  await lab.close();
  return halves;
}
