/** Carries the input and the answer of a step on the peer in pieces, of which only one is under way at a time. */
import { randomUUID } from 'node:crypto';
import { appendFileSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { keptLimits } from '../../../core/kept-files/entries.ts';
import { volatileFolder } from '../../../io/kept-files/records.ts';
import { stepTimeoutMs } from '../../../protocol/postgresql-setup.ts';
import {
  type NodeContext,
  type NodeStep,
  performNodeStep,
  type StepTable,
  stepsThrough,
} from '../runner/node-steps.ts';
import type { RunningPair } from '../runner/running-pair.ts';
import type { HostSteps } from './host-steps.ts';

interface Piece {
  readonly data: string;
  readonly isLast: boolean;
}

interface ParcelSteps {
  /** The last piece names the step, and gets the first piece of its answer. */
  readonly send: NodeStep<{ readonly id: string; readonly data: string; readonly step?: string }, Piece | undefined>;
  readonly fetch: NodeStep<{ readonly id: string; readonly offset: number }, Piece>;
}

/** Random bytes of this size still fit into one message. */
const pieceBytes = 38_000;
const parcelBytesMax = 4 * keptLimits.bytes;
const parseObject: JsonParser<object> = jsonParser({ type: 'object' });

const wrap = (value: object): Buffer => deflateRawSync(JSON.stringify(value));

function unwrap(bytes: Buffer): object {
  const parsed = parseObject(inflateRawSync(bytes, { maxOutputLength: parcelBytesMax }).toString());
  if (!parsed.ok) throw new Error('The files from the peer cannot be read');
  return parsed.value;
}

const pieceOf = (bytes: Buffer, offset: number): Piece => ({
  data: bytes.toString('base64', offset, offset + pieceBytes),
  isLast: offset + pieceBytes >= bytes.length,
});

/** Also removes the parcels of a peer that has failed in a transfer. */
function parcelFile(context: NodeContext, id: string): string {
  if (!/^[\da-f-]{36}$/.test(id)) throw new Error('The ID of the transfer is invalid');
  const folder = join(volatileFolder(context), 'parcels');
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  for (const name of readdirSync(folder))
    if (Date.now() - statSync(join(folder, name)).mtimeMs > stepTimeoutMs) rmSync(join(folder, name));
  return join(folder, id);
}

const hostTable = async (): Promise<StepTable<HostSteps>> => (await import('./host-steps.ts')).hostSteps;

export const parcelSteps: StepTable<ParcelSteps> = {
  name: 'files',
  on: (context) => ({
    async send({ id, data, step }) {
      const file = parcelFile(context, id);
      appendFileSync(file, Buffer.from(data, 'base64'), { mode: 0o600 });
      if (statSync(file).size > parcelBytesMax) return failure('procedure-too-large');
      if (step === undefined) return success(undefined);
      const input = readFileSync(file);
      rmSync(file);
      const answer = wrap(await performNodeStep(await hostTable(), context, step, unwrap(input)));
      if (answer.length > pieceBytes) writeFileSync(file, answer, { mode: 0o600 });
      return success(pieceOf(answer, 0));
    },
    async fetch({ id, offset }) {
      const file = parcelFile(context, id);
      const piece = pieceOf(readFileSync(file), offset);
      if (piece.isLast) rmSync(file);
      return success(piece);
    },
  }),
};

async function askInPieces(peer: ParcelSteps, step: string, input: object): Promise<object> {
  const [id, bytes] = [randomUUID(), wrap(input)];
  let piece: Result<Piece | undefined> = success(undefined);
  for (let offset = 0; piece.ok && offset < bytes.length; offset += pieceBytes) {
    const { data, isLast } = pieceOf(bytes, offset);
    piece = await peer.send({ id, data, ...(isLast && { step }) });
  }
  const pieces: Buffer[] = [];
  while (piece.ok && pieces.length * pieceBytes < parcelBytesMax) {
    pieces.push(Buffer.from(piece.value!.data, 'base64'));
    if (piece.value!.isLast) return unwrap(Buffer.concat(pieces));
    piece = await peer.fetch({ id, offset: pieces.length * pieceBytes });
  }
  return piece.ok ? failure('procedure-too-large') : piece;
}

export const filesOn = (pair: RunningPair, node: string): HostSteps =>
  stepsThrough(async (step, input) =>
    node === pair.nodes[0]
      ? Reflect.get(pair.on(node, await hostTable()), step)(input)
      : askInPieces(pair.on(node, parcelSteps), step, input),
  );
