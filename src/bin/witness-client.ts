/**
 * The entry point of the witness client, the process that talks to etcd or qnetd for the daemon. It runs at normal
 * priority, and gets its configuration on standard input. It is not a command for users.
 */
import { runWitnessClient } from '../io/witness/client-process.ts';

runWitnessClient();
