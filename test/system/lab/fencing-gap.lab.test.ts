/** Lab tests of the line about the losses that no fence device can confirm. The lab's switch has the name of a BMC's agent. */
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { labOptions, modes, startCluster } from '../web/cluster.ts';
import { type LabTest, labTest } from './runner.ts';

export const fencingGapTests: readonly LabTest[] = modes.map((mode) =>
  labTest(`${mode} mode: the status names the gap of a BMC until it is accepted`, async ({ lab }) => {
    const { pair, node1, node2 } = await startCluster(await lab(labOptions), mode, { fenceAgent: 'fence_ipmilan' });
    const output = async (host: Host, program: string, line: string, code = 0): Promise<string> => {
      const result = await pair.run(host, program, ...line.split(' '));
      expectTrue(result.code === code, `${line} exits with ${code}`, result);
      return (result.stdout + result.stderr).replace(/\s+/g, ' ');
    };
    const says = async (host: Host, program: string, line: string, pattern: RegExp, code = 0): Promise<void> => {
      const text = await output(host, program, line, code);
      expectTrue(pattern.test(text), `${line} says ${pattern}`, text);
    };
    const bothWarn = (warns: boolean): Promise<unknown> =>
      eventually(
        `both nodes are healthy and ${warns ? 'warn' : 'do not warn'}`,
        () => Promise.all([node1, node2].map((host) => pair.status(host))),
        (reports) =>
          reports.every(
            (report) =>
              report?.condition?.state === 'healthy' &&
              report.fencingGaps?.losses.length === 2 &&
              (report.fencingGaps.warning !== undefined) === warns,
          ),
      );

    await bothWarn(true);
    await says(node2, 'pairbeat', 'status', /^PROTECTED [^.]+\. Not covered: if a node loses its power/);
    await says(node1, 'pairbeat', 'readiness accept power-loss', /add --always/, 64);
    await output(node1, 'pairbeat', 'readiness accept');
    await output(node1, 'pairbeat', 'readiness accept --always hypervisor-loss');
    await bothWarn(true);

    const accepted = await output(node1, 'pairbeat', 'readiness accept --always power-loss');
    expectEqual(accepted, 'The status no longer warns if the fencing does not cover power-loss. ', 'the answer');
    await bothWarn(false);
    await says(node2, 'pairbeat', 'readiness', /Accepted: [^.]*power-loss/);
    await says(node1, 'crm', 'what-if node-down node1', /This would follow.*Not covered: if node1 loses its power/);

    await Promise.all([node1, node2].map((host) => pair.stop(host)));
    await Promise.all([node1, node2].map((host) => pair.start(host)));
    await bothWarn(false);
    await output(node2, 'pairbeat', 'readiness accept --undo power-loss');
    await bothWarn(true);
  }),
);
