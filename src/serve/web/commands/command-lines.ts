/**
 * Translates the page's questions and actions into the arguments of `crm`, and quotes them for display. It accepts only
 * names that the node's status contains, and none that `crm` would read as an option or a keyword.
 */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { ClusterResource } from '../../../protocol/cluster-model.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import type { Action, WhatIfEvent } from '../../../protocol/web-api.ts';

export type Words = readonly string[];

/** Returns the command as a user would type it into a shell. */
export const commandText = (words: Words): string =>
  ['crm', ...words]
    .map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`))
    .join(' ');

export function explainWords(status: StatusReport, key: string): Result<Words> {
  return wordsOf(['explain'], resourceName(status, key));
}

export function whatIfWords(status: StatusReport, event: WhatIfEvent, subject: string): Result<Words> {
  const start = ['what-if', event];
  switch (event) {
    case 'node-down':
      return wordsOf(start, nodeName(status, subject));
    case 'link-down': {
      const isKnown = status.nodes.some(({ links }) => links.some(({ link }) => link === subject));
      return wordsOf(start, isKnown ? success(subject) : unknown('link'));
    }
    case 'fail':
      return wordsOf(start, resourceName(status, subject));
    case 'split':
    case 'witness-down':
      return success(start);
    default:
      return unknown('event');
  }
}

/** The status lists no versions, so only the form is checked: `0.12.0` in crm mode, and `NODE@NUMBER` for a reload. */
export const differenceWords = (version: string): Result<Words> =>
  /^\w[\w.@-]{0,299}$/.test(version) ? success(['history', 'versions', version]) : unknown('version');

export function actionWords(status: StatusReport, action: Action): Result<Words> {
  const isCrmMode = status.resourceManager === 'crm';
  switch (action.kind) {
    case 'standby':
      return action.isOn
        ? wordsOf(['node', 'standby'], unlessKeyword(nodeName(status, action.node), /^(reboot|forever)$/i))
        : wordsOf(['node', 'online'], nodeName(status, action.node));
    case 'move': {
      // An instance cannot move by itself, so the request is for its clone.
      const resource = resourceName(status, action.resource, ({ clone, key }) => clone ?? key);
      return wordsOf(['resource', 'move'], unlessForce(resource), unlessForce(nodeName(status, action.node)));
    }
    case 'maintenance': {
      if (action.resource === undefined && !isCrmMode) return failure('page-no-cluster-maintenance');
      // Only root may set the cluster option `maintenance-mode`, so the page puts both nodes in maintenance instead.
      if (action.resource === undefined) return success(['node', action.isOn ? 'maintenance' : 'ready', '--all']);
      const start = ['maintenance', action.isOn ? 'on' : 'off'];
      if (isCrmMode) return wordsOf(start, resourceName(status, action.resource, configuredId));
      return wordsOf(['resource', action.isOn ? 'unmanage' : 'manage'], resourceName(status, action.resource));
    }
    case 'cleanup':
      if (action.resource === undefined) return success(['resource', 'cleanup']);
      return wordsOf(['resource', 'cleanup'], unlessForce(resourceName(status, action.resource, configuredId)));
    case 'undo':
      return isCrmMode ? success(['undo']) : failure('page-no-undo');
    default:
      return unknown('action');
  }
}

/** The CIB has no element for an instance of a unique clone, such as `web:1`. */
const configuredId = ({ key, clone }: ClusterResource): string =>
  clone === undefined ? key : key.replace(/:\d+$/, '');

function resourceName(
  { cluster }: StatusReport,
  key: string,
  nameOf = (resource: ClusterResource): string => resource.key,
): Result<string> {
  const resource = cluster?.resources.find((known) => known.key === key);
  return resource === undefined ? unknown('resource') : success(nameOf(resource));
}

const nodeName = ({ cluster }: StatusReport, name: string): Result<string> =>
  cluster?.nodes.some((node) => node.name === name) === true ? success(name) : unknown('node');

/** The refusal does not repeat the name, which is arbitrary text from a request. */
const unknown = (kind: string) => failure('page-name-unknown', { kind });

const unlessKeyword = (name: Result<string>, keyword: RegExp): Result<string> =>
  name.ok && keyword.test(name.value) ? failure('page-name-ambiguous', { name: name.value }) : name;

/** As in crmsh, `force` is an option even without dashes. */
const unlessForce = (name: Result<string>): Result<string> => unlessKeyword(name, /^force$/);

function wordsOf(start: Words, ...names: readonly Result<string>[]): Result<Words> {
  const words = [...start];
  for (const name of names) {
    const checked = unlessKeyword(name, /^$|^-|\p{Cc}/u);
    if (!checked.ok) return checked;
    words.push(checked.value);
  }
  return success(words);
}
