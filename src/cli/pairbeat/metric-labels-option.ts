/** The option that `pairbeat serve` and `pairbeat gmetric` share. */
import { Option } from 'commander';
import { metricLabelVersions } from '../../protocol/serve-options.ts';

export const metricLabelsOption = (): Option =>
  new Option('--metric-labels <release>', 'label the resources as this release did, for earlier dashboards')
    .choices(metricLabelVersions)
    .default('1.0');
