/** The text of `pairbeat --help`: examples, and then the subcommands by task. It fits in 80 columns. */

export interface ListedCommand {
  readonly name: string;
  readonly summary: string;
}

const head = `Usage: pairbeat COMMAND [options]

Examples:
    pairbeat init node2 --address 192.0.2.10 --service nginx
                               # set up this host and node2 as a pair
    pairbeat status            # show what runs where, and the protection
    pairbeat move node2        # move all resources to node2
    pairbeat standby           # keep all resources off this node
    pairbeat online            # end the standby
    pairbeat maintenance on    # work on the services by hand
    pairbeat drill             # test a failover, and measure the outage
`;

const tail = `Options:
  -V, --version      print the version
  -h, --help         print this help, or after COMMAND [ACTION] the help of that

Other programs: heartbeat (the daemon), crm (the shell of crm mode), and
Heartbeat's hb_standby, hb_takeover and cl_status.
See "man pairbeat", or commands.md and exit-codes.md in docs/reference.
`;

export function overviewText(tasks: Readonly<Record<string, readonly ListedCommand[]>>): string {
  const sections = Object.entries(tasks).map(
    ([task, commands]) =>
      `${task}:\n${commands.map(({ name, summary }) => `  ${name.padEnd(18)} ${summary}\n`).join('')}`,
  );
  return [head, ...sections, tail].join('\n');
}
