/** Reads the parts of a status that several panels of the page show, and words them. It judges nothing. */
import type { ClusterModel, ClusterNode, ResourceOnNode, Verdict } from '../../protocol/cluster-model.ts';

/** Each tone has its own colour and its own icon. */
export type Tone = 'good' | 'warning' | 'bad' | 'busy' | 'idle' | 'unknown';

export interface Label {
  readonly tone: Tone;
  readonly text: string;
}

/** The nodes are sorted by name, so that the pages of both nodes look alike. */
export const sortedNodes = ({ nodes }: ClusterModel): ClusterNode[] =>
  nodes.toSorted((left, right) => left.name.localeCompare(right.name));

export function verdictLabel({ state, canFailOver }: Pick<Verdict, 'state' | 'canFailOver'>): Label {
  if (state === 'down') return { tone: 'bad', text: 'A resource is not serving.' };
  if (state === 'ok') return { tone: 'good', text: 'The pair is serving, and can fail over.' };
  return {
    tone: 'warning',
    text: canFailOver
      ? 'The pair is serving and can fail over, but needs attention.'
      : 'The pair is serving, but cannot fail over.',
  };
}

export function nodeLabel({ online, standby, maintenance }: ClusterNode): Label {
  if (!online) return { tone: 'bad', text: 'offline' };
  if (maintenance) return { tone: 'warning', text: 'maintenance' };
  return standby ? { tone: 'warning', text: 'standby' } : { tone: 'good', text: 'online' };
}

const stateTones: Readonly<Record<ResourceOnNode['state'], Tone>> = {
  running: 'good',
  starting: 'busy',
  stopping: 'busy',
  stopped: 'idle',
  failed: 'bad',
  unknown: 'unknown',
};

export function resourceLabel(on: ResourceOnNode | undefined): Label {
  const state = on?.state ?? 'unknown';
  return { tone: stateTones[state] ?? 'unknown', text: state === 'running' ? (on?.role ?? state) : state };
}
