/** `pairbeat add web` and `pairbeat remove web`: the command lines. */
import { Option } from 'commander';
import { roles } from '../../../protocol/web-accounts.ts';
import type { RemoveWebFlags, WebFlags } from './run-web.ts';
import { collect, type TaskCommand } from './task-command.ts';

export const addWeb: TaskCommand<WebFlags> = {
  name: 'add web',
  summary: 'serve the web page on both hosts, with TLS and an account',
  examples: [
    'add web',
    'add web --user bob --role viewer',
    'add web --host ha.example.com --cert fullchain.pem --key privkey.pem',
  ],
  declare: (command) =>
    command
      .option('--user <name>', 'add this account, or change its password (default: admin, if there is none)')
      .addOption(new Option('--role <role>', 'an operator (default) can act, and a viewer only reads').choices(roles))
      .option('--password-file <file>', 'read the password from a file, or - for standard input')
      .option('--host <name>', 'a further name or address under which users open the page; may be repeated', collect)
      .option('--port <number>', 'the TCP port (default: the present one, or 9664)')
      .option('--cert <file>', 'use this certificate and its chain, instead of a self-signed one')
      .option('--key <file>', 'its private key (default: the file of --cert)')
      .addOption(new Option('--self-signed', 'replace your own certificate by a self-signed one').conflicts('cert'))
      .option('--replace-http', 'go ahead although Prometheus or a load balancer may use plain HTTP'),
  run: async (call) => (await import('./run-web.ts')).runAddWeb(call),
};

export const removeWeb: TaskCommand<RemoveWebFlags> = {
  name: 'remove web',
  summary: 'stop the web page on both hosts, and delete its accounts',
  examples: ['remove web', 'remove web --user bob'],
  declare: (command) =>
    command
      .option('--user <name>', 'remove only this account, and keep the page')
      .addOption(new Option('--page', 'mean the page, although a resource is named web').conflicts('user')),
  run: async (call) => (await import('./run-web.ts')).runRemoveWeb(call),
};
