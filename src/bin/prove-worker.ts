/**
 * A worker thread of `pairbeat prove`, which tests the user's configuration (`UserPair`) in a simulated cluster. Each
 * message from src/prove/worker-pool.ts names one failure to simulate, and is answered with the result.
 */
import { parentPort, workerData } from 'node:worker_threads';
import type { UserPair } from '../prove/user-pair.ts';
import { type Job, runJob } from '../prove/worker-pool.ts';

const pair = workerData as UserPair;
parentPort!.on('message', (job: Job) => parentPort!.postMessage(runJob(pair, job)));
