/** A thread of `pairbeat prove`: runs one trial for each message (src/prove/worker-pool.ts). */
import { parentPort, workerData } from 'node:worker_threads';
import type { UserPair } from '../prove/user-pair.ts';
import { type Job, runJob } from '../prove/worker-pool.ts';

const pair = workerData as UserPair;
parentPort!.on('message', (job: Job) => parentPort!.postMessage(runJob(pair, job)));
