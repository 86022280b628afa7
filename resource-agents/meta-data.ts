/**
 * Generates the output of a built-in agent's `meta-data` action from its description. The format is the XML of the OCF
 * Resource Agent API 1.1, which `crm ra info` and other cluster managers read.
 */
import type { AgentDescription, AgentParameter } from './context.ts';

export function metaData(description: AgentDescription): string {
  const { name, version, summary, parameters, actions } = description;
  return [
    '<?xml version="1.0"?>',
    // `ocf-tester` validates the output against this DTD.
    '<!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">',
    `<resource-agent name="${escaped(name)}" version="${escaped(version)}">`,
    '  <version>1.1</version>',
    `  <longdesc lang="en">${escaped(description.description)}</longdesc>`,
    `  <shortdesc lang="en">${escaped(summary)}</shortdesc>`,
    '  <parameters>',
    ...parameters.flatMap(parameterLines),
    '  </parameters>',
    '  <actions>',
    ...actions.map(actionLine),
    '  </actions>',
    '</resource-agent>',
    '',
  ].join('\n');
}

function parameterLines(parameter: AgentParameter): string[] {
  const flags = `unique="${Number(parameter.unique)}" required="${Number(parameter.required)}"`;
  const fallback = parameter.default === undefined ? '' : ` default="${escaped(parameter.default)}"`;
  return [
    `    <parameter name="${escaped(parameter.name)}" ${flags}${parameter.reloadable ? ' reloadable="1"' : ''}>`,
    `      <longdesc lang="en">${escaped(descriptionOf(parameter))}</longdesc>`,
    `      <shortdesc lang="en">${escaped(parameter.summary)}</shortdesc>`,
    `      <content type="${parameter.type}"${fallback}/>`,
    '    </parameter>',
  ];
}

/** Returns the description of a parameter, with a note if it has no effect. */
const descriptionOf = ({ description, noEffect }: AgentParameter): string =>
  noEffect === undefined ? description : `${description} No effect: ${noEffect}.`;

function actionLine({ name, timeoutSeconds, intervalSeconds }: AgentDescription['actions'][number]): string {
  const interval = intervalSeconds === undefined ? '' : ` interval="${intervalSeconds}s"`;
  return `    <action name="${escaped(name)}" timeout="${timeoutSeconds}s"${interval}/>`;
}

function escaped(text: string): string {
  return text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;').replace(/"/g, '&quot;');
}
