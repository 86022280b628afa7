/**
 * The pages of docs/reference that the build generates from the code. They are not checked in, so .gitignore lists them
 * too. The generators are imported on demand, because the test runner needs only the names.
 */
const configuration = () => import('../../src/core/config/messages/reference-pages.ts');

export const generatedPages: Readonly<Record<string, () => Promise<string>>> = {
  'docs/reference/agents.md': async () => (await import('../../resource-agents/reference.ts')).agentReference(),
  'docs/reference/cluster-options.md': async () =>
    (await import('../../src/protocol/option-reference.ts')).clusterOptionsReference(),
  'docs/reference/commands.md': async () => (await import('./commands-reference.ts')).commandsReference(),
  'docs/reference/crm-commands.md': async () =>
    (await import('../../src/cli/pacemaker/crm-commands-reference.ts')).crmCommandsReference(),
  'docs/reference/differences.md': async () =>
    (await import('../../src/core/config/messages/differences-page.ts')).differencesReference(),
  'docs/reference/findings.md': async () => (await configuration()).findingsReference(),
  'docs/reference/ha.cf.md': async () => (await configuration()).haCfReference(),
  'docs/reference/pairbeat.conf.md': async () => (await configuration()).pairbeatConfReference(),
  'docs/reference/problems.md': async () =>
    (await import('../../src/protocol/problem-reference.ts')).problemsReference(),
};
