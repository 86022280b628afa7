/**
 * The differences that each remark of the import announces, according to its text. A remark that is not listed here
 * excuses nothing, even on the responsible line.
 */
import type { NodeName, Step, Subject } from './sample.ts';

export interface Remark {
  readonly code: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

export interface Difference {
  readonly step: Step;
  readonly subject: Subject;
  readonly node?: NodeName;
  /** `presence` if only one product has the subject. */
  readonly aspect: string;
  readonly keepalived: string | undefined;
  readonly pairbeat: string | undefined;
}

/** Whether the remark's line defines the subject that differs, or a tracker that decides about its state. */
export type Cause = 'subject' | 'tracker';

type Rule = (difference: Difference, fields: Remark['fields']) => boolean;

const isLeftOut: Rule = ({ aspect, pairbeat }) => aspect === 'presence' && pairbeat === undefined;
const isAdded: Rule = ({ aspect, keepalived }) => aspect === 'presence' && keepalived === undefined;
const hasOtherArguments: Rule = ({ aspect }) => aspect === 'arguments';
/** No remark excuses an address that is on both nodes, or on none. */
const hasOtherOwner: Rule = ({ aspect, pairbeat }) => aspect === 'node' && /^node\d$/.test(pairbeat ?? '');
const hasOtherState: Rule = (difference, fields) =>
  hasOtherOwner(difference, fields) || ['presence', 'state', 'priority'].includes(difference.aspect);

/** The fields of `ip -json address` that an option of an address decides. */
const addressAspects: Readonly<Record<string, readonly string[]>> = {
  label: ['label'],
  brd: ['broadcast'],
  scope: ['scope'],
  preferred_lft: ['deprecated'],
  noprefixroute: ['noprefixroute'],
  home: ['home'],
  '-nodad': ['nodad'],
};

const rules: Readonly<Record<Cause, Readonly<Record<string, Rule>>>> = {
  subject: {
    'keepalived-address-option': ({ aspect }, { option }) =>
      addressAspects[String(option).replace(/ .*/, '')]?.includes(aspect) === true,
    'keepalived-route': isLeftOut,
    'keepalived-no-equivalent': isLeftOut,
    'keepalived-now-tracked': isAdded,
    'keepalived-path-search': isAdded,
    'keepalived-no-script-user': isAdded,
    'keepalived-backslash': hasOtherArguments,
    'keepalived-unquoted': (difference, fields) =>
      hasOtherArguments(difference, fields) ||
      (difference.subject.startsWith('script notify') && isAdded(difference, fields)),
    'keepalived-route-shared': ({ aspect, pairbeat }) =>
      aspect === 'routes' && /metric 1023 .*, then .*metric 1024/.test(pairbeat ?? ''),
    'keepalived-tie': (difference, fields) => difference.step.action === 'boot' && hasOtherOwner(difference, fields),
    'keepalived-fails-back': (difference, fields) =>
      difference.step.action !== 'boot' && hasOtherOwner(difference, fields),
    'keepalived-nopreempt-one': (difference, fields) =>
      'tracker' in difference.step && hasOtherOwner(difference, fields),
  },
  tracker: {
    'keepalived-fault': (difference, fields) =>
      difference.keepalived === undefined && hasOtherOwner(difference, fields),
    'keepalived-now-tracked': hasOtherState,
    'keepalived-no-script-user': hasOtherState,
    'keepalived-path-search': hasOtherState,
    'keepalived-track-file': hasOtherState,
    'keepalived-weight-ignored': hasOtherState,
  },
};

export function announces({ code, fields }: Remark, cause: Cause, difference: Difference): boolean {
  return rules[cause][code]?.(difference, fields) === true;
}
