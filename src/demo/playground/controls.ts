/** What the page's server needs from a running demo pair, whether its machines are namespaces or pretended. */
import type { DemoView } from '../../protocol/web-api.ts';

export type Button = DemoView['buttons'][number];
export type Answer = DemoView['answers'][number];

/** A button with its effect. */
export interface Control extends Button {
  readonly act: () => unknown;
}

export interface Ending {
  readonly exitCode: number;
  /** What went wrong. It is absent if the user ended the demo. */
  readonly reason?: string;
}

export interface RunningPair {
  /** The directories of node1 and node2, each with `run`, `state`, `log` and `ha.d`. */
  readonly directories: readonly [string, string];
  /** Why there are no namespaces, if that is so. */
  readonly pretended?: string;
  readonly view: () => DemoView;
  /** Returns the reason if the press failed. */
  readonly press: (button: string) => Promise<string | undefined>;
  /** Resolves when both nodes are active and the client gets answers. */
  readonly serving: Promise<void>;
  readonly ended: Promise<Ending>;
  readonly end: () => void;
}

export const buttonsOf = (controls: readonly Control[]): Button[] =>
  controls.map(({ id, label, group }) => ({ id, label, group }));

/** Presses one of the controls that are on offer. Returns the reason if that fails. */
export async function pressControl(controls: readonly Control[], button: string): Promise<string | undefined> {
  const control = controls.find(({ id }) => id === button);
  if (control === undefined) return 'the demo does not offer it now';
  try {
    await control.act();
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Returns the control that pulls a node's plug, or the one that puts it back. */
export function plugControl(node: string, isIn: boolean, setPlug: (isIn: boolean) => unknown): Control {
  return isIn
    ? { id: `pull-${node}`, label: `Pull the plug of ${node}`, group: 'Power', act: () => setPlug(false) }
    : { id: `restore-${node}`, label: `Plug ${node} in again`, group: 'Power', act: () => setPlug(true) };
}

/** Returns the variables that point Pairbeat's programs at the directory of a node. */
export const directoryVariables = (directory: string): Record<string, string> => ({
  PAIRBEAT_HA_DIR: `${directory}/ha.d`,
  PAIRBEAT_STATE_DIR: `${directory}/state`,
  PAIRBEAT_RUN_DIR: `${directory}/run`,
  PAIRBEAT_LOG_DIR: `${directory}/log`,
});
