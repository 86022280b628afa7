/**
 * A worker thread of `pairbeat prove`. For each message from the worker pool in src/prove, it simulates one failure of
 * the user's pair, and sends the result back.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { type Job, runJob } from '../prove/crew.ts';
import type { UserPair } from '../prove/user-pair.ts';

const pair = workerData as UserPair;
parentPort!.on('message', (job: Job) => parentPort!.postMessage(runJob(pair, job)));
