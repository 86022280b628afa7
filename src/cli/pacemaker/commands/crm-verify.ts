/**
 * `crm_verify`: validates a CIB from a file, an argument, standard input or the cluster. As in Pacemaker, the result is
 * the exit code, and only `-V` lists the errors. Unsupported options leave a CIB valid, and are always warned of.
 */

import { readConfigurationOption } from '../../../admin/input-text.ts';
import { md5 } from '../../../admin/preview/prepare-simulation.ts';
import { utcOffsetS } from '../../../admin/preview/time-zone.ts';
import { InputRefused } from '../../../client/bounded-input.ts';
import { ask } from '../../../client/connection.ts';
import { checkLimits, clusterLimits, parseLimitedCib } from '../../../core/cib/limits/limits.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { unsupportedSettingsIn, warningAbout } from '../../../core/cib/unsupported-settings.ts';
import { hasCibErrors, validateCib } from '../../../core/cib/validate.ts';
import { readClusterState } from '../../../core/scheduler/cluster-state/read-cluster-state.ts';
import { outputDurably } from '../../../durable/files.ts';
import { describe, describeLine } from '../../../messages/catalogue.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { Call, type CrmCommand, cannotCreateExitCode, writeOutputFile } from '../../common/pacemaker/command.ts';

export const crmVerify: CrmCommand = {
  summary: 'Validates a CIB. It exits with 0 if the CIB is valid, and with 78 if not.',
  synopsis: '-x FILE | -X XML | -p | -L [-V]',
  examples: [['List the errors in a file:', 'crm_verify -x cib.xml -V']],
  optionTable: [
    { long: 'live-check', short: 'L', exclusive: 'input', help: 'check the configuration of the cluster' },
    { long: 'xml-file', short: 'x', value: 'FILE', exclusive: 'input', help: 'check the CIB in FILE' },
    { long: 'xml-text', short: 'X', value: 'XML', exclusive: 'input', help: 'check the CIB given as XML' },
    { long: 'xml-pipe', short: 'p', exclusive: 'input', help: 'check the CIB on standard input' },
    { long: 'save-xml', short: 'S', value: 'FILE', help: 'also save the CIB to FILE' },
    { long: 'quiet', short: 'q', help: 'print nothing; the exit code is the result' },
    { long: 'verbose', short: 'V', help: 'print the errors and all warnings' },
  ],
  run(call) {
    if (!call.options.has('quiet')) return verify(call);
    return verify(
      new Call(call.name, call.argv, call.options, { ...call.terminal, error: () => undefined }, call.request),
    );
  },
};

async function verify(call: Call): Promise<number> {
  const text = await readInput(call);
  if (typeof text === 'number') return text;
  const copy = call.options.get('save-xml');
  // The CIB may contain passwords.
  if (copy !== undefined && !writeOutputFile(call.name, call.terminal, () => outputDurably(copy, text, 0o600)))
    return cannotCreateExitCode;
  const parsed = parseLimitedCib(text);
  const problems: string[] = [];
  if (!parsed.ok && parsed.problem.code === 'cib-over-limit')
    call.printError(`  error: ${describeLine(parsed.problem)}`);
  else if (!parsed.ok) problems.push(describeLine(parsed.problem));
  else {
    const findings = validateCib(parsed.value.cib, parsed.value.positions);
    const lacksFenceDevice = await lacksDevice(call, parsed.value.cib);
    for (const setting of unsupportedSettingsIn(parsed.value.positions.root)) {
      const { what, meaning } = describe(warningAbout(setting));
      call.printError(`  warning: ${what} ${meaning}`);
    }
    const { id, value, environment } = clusterLimits;
    const runnable = checkLimits(parsed.value.positions.root, { id, value, environment });
    if (!runnable.ok) call.printError(`  warning: ${describeLine(runnable.problem)}`);
    const others = findings.filter(({ code }) => code !== 'cib-option-unsupported' && !code.startsWith('cib-acls-'));
    if (!hasCibErrors(findings) && !lacksFenceDevice) {
      if (call.options.has('verbose')) for (const other of others) call.printError(`  warning: ${describeLine(other)}`);
      return exitCodes.ok;
    }
    // Once the CIB is invalid, its other warnings are listed along with the errors.
    problems.push(...others.map((finding) => describeLine(finding)));
    if (lacksFenceDevice) problems.push(describeLine({ code: 'no-fence-device', fields: {} }));
  }
  if (call.options.has('verbose')) for (const problem of problems) call.printError(`  error: ${problem}`);
  call.printError(`${call.name}: Errors found during check: config not valid`);
  // pcs looks for `-V` and `more detail`, to offer its own option instead.
  if (!call.options.has('verbose')) call.printError('-V may provide more details');
  return exitCodes.configuration;
}

/**
 * Returns true if fencing is enabled but there is no fence device, so that no resource would start. On a running pair,
 * the devices of ha.cf also count.
 */
async function lacksDevice(call: Call, cib: Cib): Promise<boolean> {
  // This reads the CIB as the scheduler does. It needs the time for rules with dates, and `md5` for the parameter
  // digests of recorded operations.
  const { options: clusterOptions, primitives } = readClusterState(cib, {
    nowS: Math.floor(Date.now() / 1000),
    utcOffsetS,
    md5,
  });
  if (!clusterOptions.fencing || primitives.some(({ fenceDevice }) => fenceDevice)) return false;
  const status = call.options.has('live-check') ? await ask(call.runDir, 'status', {}) : undefined;
  return status?.ok !== true || ((status.value as StatusReport).fencing?.devices.length ?? 0) === 0;
}

/** Returns the XML text of the CIB. If there is none, it prints an error and returns the exit code. */
async function readInput(call: Call): Promise<string | number> {
  const { options } = call;
  const inline = options.get('xml-text');
  if (inline !== undefined) return inline;
  const file = options.get('xml-file') ?? (options.has('xml-pipe') ? '/dev/stdin' : undefined);
  if (file !== undefined) {
    try {
      return await readConfigurationOption(options.has('xml-file') ? file : '-', call.terminal.interrupted);
    } catch (error) {
      const reason = error instanceof InputRefused ? `: ${error.message}` : '';
      call.printError(`${call.name}: Couldn't parse input file: ${file}${reason}`);
      return exitCodes.error;
    }
  }
  if (!options.has('live-check')) {
    call.printError(`${call.name}: Name the configuration to check, such as -L for the cluster or -x FILE.`);
    return exitCodes.error;
  }
  const source = await call.open();
  const reading = source.ok ? await source.value.read() : source;
  return reading.ok ? reading.value.text : call.failWithProblem(reading.problem);
}
