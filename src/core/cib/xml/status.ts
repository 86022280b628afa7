/**
 * The codecs between the XML of a CIB's `<status>` section and the typed model.
 *
 * The status holds the last known state of each node, its transient attributes, the operation history of each resource,
 * and the tickets. It makes up about three quarters of a large CIB, so its elements keep their XML attributes as they
 * were read instead of copying them into fields. codec.ts explains the tables.
 */
import type { NodeState, RecordedOperation, ResourceHistory, Status, TicketState } from '../model.ts';
import { codec } from './codec.ts';
import { nvSets } from './rules.ts';
import { many, wrapper } from './slots.ts';

const allAttributes = { field: 'attributes', whole: true } as const;

const recordedOperation = codec<RecordedOperation>('lrm_rsc_op', {
  attributes: { id: 'id' },
  others: allAttributes,
  required: ['id'],
  slots: [],
});

const history = codec<ResourceHistory>('lrm_resource', {
  attributes: { id: 'id', type: 'type', class: 'class', provider: 'provider' },
  others: allAttributes,
  required: ['id'],
  slots: [many('lrm_rsc_op', 'operations', recordedOperation)],
});

const nodeState = codec<NodeState>('node_state', {
  attributes: { id: 'id', uname: 'uname' },
  others: allAttributes,
  required: ['id'],
  slots: [
    wrapper('lrm', {
      attributes: {},
      slots: [wrapper('lrm_resources', { attributes: {}, slots: [many('lrm_resource', 'history', history)] })],
    }),
    wrapper('transient_attributes', {
      attributes: {},
      slots: [nvSets('instance_attributes', 'transientAttributes'), nvSets('utilization', 'transientUtilization')],
    }),
  ],
});

const ticketState = codec<TicketState>('ticket_state', {
  attributes: { id: 'id' },
  others: allAttributes,
  required: ['id'],
  slots: [],
});

export const statusCodec = codec<Status>('status', {
  attributes: {},
  slots: [
    many('node_state', 'nodes', nodeState),
    wrapper('tickets', { attributes: {}, slots: [many('ticket_state', 'tickets', ticketState)] }),
  ],
});
