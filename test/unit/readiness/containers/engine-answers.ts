/** Builds the answers of `docker container inspect`, with the fields that Pairbeat reads. */
export interface FakeContainer {
  service: string;
  state?: string;
  exitCode?: number;
  health?: string;
  policy?: string;
  isOneOff?: boolean;
}

export const idOf = ({ service }: FakeContainer): string => Buffer.from(service).toString('hex').padEnd(64, 'f');

export const inspected = (containers: readonly FakeContainer[]): string =>
  JSON.stringify(
    containers.map((one) => ({
      Id: idOf(one),
      Name: `/wiki-${one.service}-1`,
      State: { Status: one.state ?? 'running', ExitCode: one.exitCode ?? 0, Health: { Status: one.health } },
      Config: {
        Labels: {
          'com.docker.compose.service': one.service,
          'com.docker.compose.oneoff': one.isOneOff ? 'True' : 'False',
        },
      },
      HostConfig: { RestartPolicy: { Name: one.policy ?? 'no', MaximumRetryCount: 0 } },
    })),
  );
