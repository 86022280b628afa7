/**
 * Turns the failure to find an agent or to read its parameters into a sentence for the administrator. The sentence
 * becomes the reason of the failed operation in the log and the status. The texts are here because the agent host does
 * not load the message catalogue.
 */
import type { Problem } from '../../core/base/result.ts';

type Fields = Problem['fields'];

const explanations: Readonly<Record<string, (fields: Fields) => string>> = {
  'agent-name-invalid': ({ name }) => `"${name}" is not a valid script name.`,
  'agent-missing': ({ places }) =>
    `No script was found for this resource. Put an executable file at one of: ${places}.`,
  'agent-not-executable': ({ file }) => `${file} exists but is not executable. Run: chmod 755 ${file}`,
  'agent-unit-invalid': ({ resource }) =>
    `"${resource}" does not name a unit. Write systemd::NAME, with the name of one systemd unit.`,
  'agent-file-unsafe': ({ file }) =>
    `${file} is not run, because it would run as root and other users can change it. Run: chown root:root ${file} && chmod go-w ${file}`,
  'ocf-parameter-invalid': ({ file, line, text }) => `${file}, line ${line}: "${text}" is not name=value.`,
  'ocf-parameters-unreadable': ({ file, reason }) => `${file} cannot be read: ${reason}.`,
  'ocf-parameters-too-long': ({ file, limit }) => `${file}: more than ${limit} bytes of parameters.`,
};

export function explainLookupFailure(problem: Problem): string {
  return explanations[problem.code]?.(problem.fields) ?? problem.code;
}
