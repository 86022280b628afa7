/** Passes vitest's results to the runner, one test file at a time. */
import { relative } from 'node:path';
import type { Reporter, SerializedError, TestCase, TestModule, TestSuite } from 'vitest/node';
import { type Result, record } from '../support/results.ts';
import { wholeSuite } from './verdict.ts';

const detailLengthMax = 4000;

export default class ResultsReporter implements Reporter {
  onTestModuleEnd(module: TestModule): void {
    const file = relative(module.project.config.root, module.moduleId);
    const ofTests = [...module.children.allTests()].filter(isSelected).map(resultOf);
    const outsideTests = [module, ...module.children.allSuites()].flatMap(failureOutsideTests);
    record([...ofTests, ...outsideTests].map((result) => ({ ...result, file })));
  }

  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    if (unhandled.length > 0) record([{ name: wholeSuite, outcome: 'failed', detail: describeErrors(unhandled) }]);
    const tests = modules.flatMap((module) => [...module.children.allTests()]);
    if (tests.length > 0 && !tests.some(isSelected))
      record([{ name: wholeSuite, outcome: 'failed', detail: 'No test has a name that matches the pattern.' }]);
  }
}

/** Vitest also reports a test as skipped if the option `-t` has excluded it. */
function isSelected(test: TestCase): boolean {
  return test.project.globalConfig.testNamePattern?.test(spacedName(test)) ?? true;
}

function spacedName({ name, parent }: TestCase | TestSuite): string {
  return parent.type === 'module' ? name : `${spacedName(parent)} ${name}`;
}

function resultOf(test: TestCase): Result {
  const result = test.result();
  const common = { name: test.fullName, ms: Math.round(test.diagnostic()?.duration ?? 0) };
  if (test.options.retry)
    return { ...common, outcome: 'failed', detail: 'The test has the option "retry". Fix its cause, and remove it.' };
  switch (result.state) {
    case 'passed':
      return { ...common, outcome: 'passed' };
    case 'skipped':
      return {
        ...common,
        outcome: 'skipped',
        detail: result.note ?? `${test.module.relativeModuleId} gives no reason`,
      };
    case 'failed':
      return { ...common, outcome: 'failed', detail: describeErrors(result.errors) };
    case 'pending':
      return { ...common, outcome: 'failed', detail: 'The test did not end.' };
  }
}

function failureOutsideTests(group: TestModule | TestSuite): Result[] {
  const name = group.type === 'module' ? 'the imports and hooks' : `${group.fullName} > the hooks`;
  return group.errors().length === 0 ? [] : [{ name, outcome: 'failed', detail: describeErrors(group.errors()) }];
}

function describeErrors(errors: readonly SerializedError[]): string {
  const texts = errors.flatMap((error) => [error.message, error['diff'], error.stack?.match(/^ +at .*/m)?.[0]]);
  return texts.filter(Boolean).join('\n').slice(0, detailLengthMax);
}
