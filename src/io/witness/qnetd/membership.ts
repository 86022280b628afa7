/**
 * A node's competition for qnetd's vote, over one connection. The node joins the cluster, reports that it sees only
 * itself, and follows the votes that the server sends: ACK for the winner and NACK for the loser. The option "keep
 * active" lets the first member keep the ACK when the second arrives.
 *
 * The server gives the ACK to the peer only after this node has acknowledged a NACK, or has been dropped. So an echo
 * that is answered with no NACK before it proves that the peer did not have the vote when the server read the echo.
 */
import { failure, type Problem, type Result } from '../../../core/base/result.ts';
import type { WitnessAnswer } from '../../../core/lease/witness-request.ts';
import { type ClientMessage, type ServerMessage, serverErrors, votes } from './codec.ts';
import type { Connection } from './connection.ts';
import { initMessage, type Member, refusalProblem, ringOf } from './member.ts';

/** The pause before a refused INIT is repeated, as a share of the interval between echoes. */
const initRetryShare = 1 / 3;
/** The most echoes that one claim sends to hurry the server's replies (see `#receive`). */
const extraEchoesMax = 8;

interface PendingClaim {
  /** The sequence number of the first echo that was sent for this claim. */
  echo: number | undefined;
  /** The server has answered a message that was sent after the claim was made. */
  isFresh: boolean;
  extraEchoes: number;
  readonly resolve: (answer: WitnessAnswer) => void;
}

export class Membership {
  readonly #member: Member;
  readonly #onEnd: () => void;
  #connection: Connection | undefined;
  /** `duplicate`: the server refuses INIT until it has dropped an earlier connection of this node. */
  #phase: 'connecting' | 'joining' | 'duplicate' | 'joined' = 'connecting';
  #holder: 'self' | 'peer' | undefined;
  #tenure: symbol | undefined;
  #problem: Problem | undefined;
  #claim: PendingClaim | undefined;
  #timer: NodeJS.Timeout | undefined;

  /** @param delayMs - is the time between obtaining the connection and joining. */
  constructor(member: Member, connecting: Promise<Result<Connection>>, delayMs: number, onEnd: () => void) {
    this.#member = member;
    this.#onEnd = onEnd;
    void connecting.then((opened) => (opened.ok ? this.#attach(opened.value, delayMs) : this.#end(opened.problem)));
  }

  get hasEnded(): boolean {
    return this.#problem !== undefined;
  }

  /** Identifies the period from an ACK to the next NACK, in which the peer cannot have had the vote. */
  get tenure(): symbol | undefined {
    return this.#tenure;
  }

  /** Resolves when the server has shown who has the vote, or the membership has ended. It replaces an earlier call. */
  claim(): Promise<WitnessAnswer> {
    return new Promise((resolve) => {
      if (this.#problem !== undefined) return resolve({ ok: false, problem: this.#problem });
      const echo = this.#phase === 'joined' ? this.#connection?.send({ type: 'echo' }) : undefined;
      // If the lists have not been sent yet, every vote will be a reaction to a message that is still to be sent.
      const isFresh = this.#phase === 'connecting' || this.#phase === 'duplicate';
      this.#claim = { echo, isFresh, extraEchoes: 0, resolve };
    });
  }

  /** Returns the reason why a claim is still unanswered. */
  delayProblem(): Problem {
    const { address } = this.#member;
    if (this.#phase === 'duplicate') return refusalProblem(this.#member, serverErrors.duplicateNodeId);
    const isHeldBack = this.#phase === 'connecting' && this.#connection !== undefined;
    const isUndecided = isHeldBack || (this.#phase === 'joined' && this.#claim?.isFresh === true);
    return (isUndecided ? failure('qnetd-undecided', { address }) : failure('witness-timeout', { address })).problem;
  }

  /** Closes the connection, which frees the vote at once. */
  leave(): void {
    this.#end(
      failure('qnetd-connection-lost', { address: this.#member.address, reason: 'closed by this node' }).problem,
    );
  }

  #attach(connection: Connection, delayMs: number): void {
    if (this.hasEnded) {
      connection.end();
      return;
    }
    this.#connection = connection;
    connection.onMessages = (messages) => this.#receive(messages);
    void connection.ended.then((problem) => this.#end(problem));
    const join = (): void => {
      this.#phase = 'joining';
      // One write, because the server decides nothing for either node between a member's INIT and its lists.
      connection.send(initMessage(this.#member), ...this.#optionAndLists());
    };
    if (delayMs === 0) join();
    else this.#timer = setTimeout(join, delayMs);
  }

  #optionAndLists(): ClientMessage[] {
    const { nodeId, nodeIds } = this.#member;
    return [
      { type: 'keepActive' },
      { type: 'configuration', nodeIds },
      { type: 'membership', nodeIds: [nodeId], ring: ringOf(this.#member) },
    ];
  }

  #receive(messages: readonly ServerMessage[]): void {
    for (const message of messages) if (!this.hasEnded) this.#handle(message);
    const claim = this.#claim;
    if (claim === undefined || this.#phase !== 'joined') return;
    if (claim.isFresh && this.#holder !== undefined) {
      this.#claim = undefined;
      const id = this.#connection?.serverId;
      claim.resolve({ ok: true, holder: this.#holder, ...(id === undefined ? {} : { source: { id, trial: 'open' } }) });
    } else if (claim.extraEchoes < extraEchoesMax) {
      // The server holds back a reply until TCP has acknowledged the previous one (Nagle's algorithm). This node's
      // kernel delays that acknowledgement by 40 ms, unless it has data to send.
      claim.extraEchoes += 1;
      const echo = this.#connection?.send({ type: 'echo' });
      claim.echo ??= echo;
    }
  }

  #handle(message: ServerMessage): void {
    switch (message.type) {
      case 'initReply':
        return this.#handleInitReply(message.error);
      case 'setOptionReply':
        // Without this option, the tie-breaker would take the vote from a node that serves.
        if (message.keepsActive !== true)
          this.#end(failure('qnetd-too-old', { address: this.#member.address }).problem);
        return;
      case 'echoReply':
        if (this.#claim?.echo !== undefined && message.sequence === this.#claim.echo) this.#claim.isFresh = true;
        return;
      case 'nodeListReply':
        return this.#handleVote(message);
      case 'voteInfo':
        this.#handleVote(message);
        return this.#connection?.acknowledgeVote(message.sequence ?? 0);
      case 'serverError':
        // The messages that were sent along with a refused INIT are refused as well.
        if (this.#phase === 'duplicate' && message.error === serverErrors.initRequired) return;
        return this.#end(refusalProblem(this.#member, message.error));
      default:
        return;
    }
  }

  #handleInitReply(error: number | undefined): void {
    clearTimeout(this.#timer);
    if (error === serverErrors.none) {
      this.#connection?.setReplyTimeout(this.#member.replyTimeoutMs);
      if (this.#phase === 'duplicate') this.#connection?.send(...this.#optionAndLists());
      this.#phase = 'joined';
      this.#timer = setInterval(() => this.#connection?.send({ type: 'echo' }), this.#member.echoMs);
    } else if (error === serverErrors.duplicateNodeId) {
      this.#phase = 'duplicate';
      this.#timer = setTimeout(
        () => this.#connection?.send(initMessage(this.#member)),
        initRetryShare * this.#member.echoMs,
      );
    } else {
      this.#end(refusalProblem(this.#member, error));
    }
  }

  /** An ACK counts only for this membership. A NACK always counts, because its acknowledgement lets the peer win. */
  #handleVote({ vote, ring }: ServerMessage): void {
    const own = ringOf(this.#member);
    if (vote === votes.nack) {
      this.#holder = 'peer';
      this.#tenure = undefined;
    } else if (vote === votes.ack && ring?.nodeId === own.nodeId && ring.sequence === own.sequence) {
      this.#holder = 'self';
      this.#tenure ??= Symbol('tenure');
    }
  }

  #end(problem: Problem): void {
    if (this.hasEnded) return;
    this.#problem = problem;
    clearTimeout(this.#timer);
    this.#connection?.end();
    this.#claim?.resolve({ ok: false, problem });
    this.#claim = undefined;
    this.#onEnd();
  }
}
