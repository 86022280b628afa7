/** The request with which root asks either node to perform one step of a task. */
import type { FromSchema } from 'json-schema-to-ts';
import { setupRequestSchema } from './postgresql-setup.ts';

/** The entry in `pbcaps` of a node that performs the steps. Other nodes are sent none. */
export const procedureCapability: string = 'steps';

/** The entry in `pbcaps` of a node whose steps name their receiver and have a serial number. */
export const stepSerialCapability: string = 'stepserial';

/** The record of an unfinished task, in the state directory. */
export const taskRecordName: string = 'procedure.json';

/** The task of the record that `remove` leaves on the peer while that host starts the services. */
export const handOverName: string = 'remove (hand-over)';

/** The note of a record that the status shows. Every user may read its text. */
export const statusNote: string = 'status';

/** This file there shows that a task has continued after a boot, and has failed. The next task removes it. */
export const taskFailureName: string = 'procedure-failed';

/** The unit in which `pairbeat patch` runs its command. */
export const patchUnit: string = 'pairbeat-patch.service';

const name = { type: 'string', pattern: '^[a-z][A-Za-z]{0,39}$' } as const;

export const stepRequestSchema = {
  ...setupRequestSchema,
  properties: { ...setupRequestSchema.properties, table: name, step: name },
  required: ['table', 'step', 'packed'],
} as const;

export type StepRequest = FromSchema<typeof stepRequestSchema>;
