/** The options that `pairbeat add witness` and `pairbeat witness add` share. */
import type { Command } from 'commander';

export const withServerOptions = (command: Command, watchdogHelp: string): Command =>
  command
    .option('--name <name>', "the pair's name at the witness (default: the node names and a random suffix)")
    .option('--watchdog <device>', watchdogHelp)
    .option('--ca <file>', "the authority that signed the server's certificate")
    .option('--cert <file>', 'the client certificate (default for qnetd: have the server sign one, over ssh)')
    .option('--key <file>', 'the key of the client certificate')
    .option('--user <name>', 'etcd: log in as this user, and ask for the password')
    .option('--password-file <file>', 'etcd: read the password from this file, or - for standard input')
    .option('--ssh <login>', "qnetd: USER@HOST for ssh to the server's machine (default: its host)");
