/**
 * Sends a request to an etcd cluster through whichever member answers. A claim has only 250 to 500 ms, so it cannot wait
 * for a frozen member to time out: after a short delay the same request also goes to the next member, and the first
 * answer counts. That is safe because every write is a compare-and-swap, which succeeds at most once.
 */
import { failure, type Problem, type Result } from '../../../core/base/result.ts';
import type { WitnessConfiguration } from '../../../core/config/runtime/witness.ts';
import { Dialer, type DialOptions } from '../dial/dialer.ts';
import type { Call } from './gateway.ts';
import { type Member, openMember } from './member.ts';

export interface Cluster {
  /** Resolves by `deadlineMs`, a time of `performance.now()`, and never rejects. */
  send<Value>(call: Call<Value>, deadlineMs: number): Promise<Result<Value>>;
  /** Sends the request to every member, and returns the results in the order of the addresses. */
  sendToAll<Value>(call: Call<Value>): Promise<Result<Value>[]>;
  close(): void;
}

const nextMemberDelayMsMax = 100;
const allTimeoutMs = 5000;
/** The problems of a member that is merely down, from the least telling. Any other problem is reported before these. */
const outageCodes = ['witness-timeout', 'witness-connection-failed', 'witness-refused'];

/** `onConnect` is called for each new connection that a member answers. */
export function openCluster(
  { addresses, credentialsDirectory }: WitnessConfiguration,
  onConnect?: () => void,
  options?: DialOptions,
): Cluster {
  const dialer = new Dialer(options);
  const configured = addresses.map((address) => openMember(address, credentialsDirectory, dialer, onConnect));
  /** The member that answered last comes first. */
  let members = configured;

  const send = <Value>(call: Call<Value>, deadlineMs: number): Promise<Result<Value>> =>
    new Promise((resolve) => {
      const untried = [...members];
      const problems: Problem[] = [];
      const leftMs = deadlineMs - performance.now();
      // All members are asked within the first half of the time.
      const delayMs = Math.min(leftMs / (2 * members.length), nextMemberDelayMsMax);
      let nextTimer: NodeJS.Timeout | undefined;
      let isOver = false;

      const finish = (result: Result<Value>): void => {
        isOver = true;
        clearTimeout(nextTimer);
        clearTimeout(deadlineTimer);
        resolve(result);
      };
      const giveUp = (): void => {
        const timeout = failure('witness-timeout', { address: addresses.join(', ') }).problem;
        finish({ ok: false, problem: problems.reduce(moreTelling, timeout) });
      };
      const onResult = (member: Member, result: Result<Value>): void => {
        if (isOver) return;
        if (result.ok) {
          members = [member, ...members.filter((other) => other !== member)];
          finish(result);
        } else if (problems.push(result.problem) === members.length) giveUp();
        else askNext();
      };
      const askNext = (): void => {
        clearTimeout(nextTimer);
        const member = untried.shift();
        if (member === undefined) return;
        if (untried.length > 0) nextTimer = setTimeout(askNext, delayMs);
        void member.send(call, deadlineMs).then((result) => onResult(member, result));
      };
      const deadlineTimer = setTimeout(giveUp, Math.max(leftMs, 0));
      askNext();
    });

  return {
    send,
    sendToAll: (call) => Promise.all(configured.map((member) => member.send(call, performance.now() + allTimeoutMs))),
    close() {
      dialer.close();
      for (const member of members) member.close();
    },
  };
}

function moreTelling(first: Problem, second: Problem): Problem {
  const rank = ({ code }: Problem): number =>
    outageCodes.includes(code) ? outageCodes.indexOf(code) : outageCodes.length;
  return rank(second) > rank(first) ? second : first;
}
