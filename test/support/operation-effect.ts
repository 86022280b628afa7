/** Builds the effect for an operation as a journal holds it, for tests of code that only reads effects. */
import type { Operation } from '../../src/core/node/agents.ts';
import type { NodeEffect } from '../../src/core/node/effects.ts';
import type { StartEvidence } from '../../src/core/node/evidence.ts';

type OperationEffect = Extract<NodeEffect, { type: 'operation' }>;

export const operationEffect = (operation: Operation, evidence?: StartEvidence): OperationEffect =>
  ({ type: 'operation', operation, ...(evidence === undefined ? {} : { evidence }) }) as OperationEffect;
