/** Tests that the shipped alert rules and dashboard use only metrics that the server provides. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { metricFamilies } from '../../../src/serve/metrics.ts';
import { healthy, troubled, watched } from '../cli/fixtures.ts';

const folder = join(import.meta.dirname, '../../../ha.d/monitoring');
const families = [healthy, troubled, watched].flatMap((status) => metricFamilies(status, 0.01));

describe.each(['alerts.yml', 'grafana-dashboard.json'])('%s', (file) => {
  const text = readFileSync(join(folder, file), 'utf8').replaceAll('\\"', '"');
  const asked = [...text.matchAll(/\b((?:pairbeat|ha_cluster)_[a-z_]+)(?:\{([^}]*)\})?/g)];

  it('names only existing metrics, labels and values', () => {
    expect(asked.length).toBeGreaterThan(5);
    for (const [, name, selectors = ''] of asked) {
      const rows = families.filter((family) => family.name === name).flatMap((family) => family.rows);
      expect(rows, name).not.toEqual([]);
      for (const [, label, value] of selectors.matchAll(/(\w+)="([^"$]+)"/g))
        expect(
          rows.map(([labels]) => labels[label!]),
          `${name}: ${label}`,
        ).toContain(value);
    }
  });
});
