/** Updates the drop-ins of the managed units, and replaces the request in the given file by the result. */
import { applyGuard } from '../admin/local/unit-guard/apply.ts';
import { parseGuardRequest } from '../daemon/units/guard-request.ts';
import { systemctlWith } from '../io/agents/systemctl.ts';
import { runtimeUnitDirectory } from '../io/agents/unit-drop-in.ts';
import { readPlainFile, replacePlainFile } from '../io/files/plain-file.ts';
import { productFile } from '../io/system/product-files.ts';
import { realSystemd } from '../postgresql/units/systemctl.ts';
import { claimsOf } from '../readiness/containers/claims.ts';
import { showUnits } from '../readiness/unit-properties.ts';

const [file = ''] = process.argv.slice(2);
const request = parseGuardRequest(readPlainFile(file, 16 << 20)?.toString() ?? '');
if (!request.ok) {
  process.stderr.write('unit-guard: Invalid request. This program is started by heartbeat.\n');
  process.exit(2);
}
try {
  const result = await applyGuard(request.value, {
    initDir: '/etc/init.d',
    ocfRoot: '/usr/lib/ocf',
    unitDir: '/etc/systemd/system',
    runtimeUnitDir: runtimeUnitDirectory,
    program: productFile('dist/bin/unit-guard.js'),
    systemd: realSystemd,
    enginesOf: async (units) => (await showUnits(units)).map((one) => claimsOf(one).map(({ program }) => program)),
    manager: systemctlWith({ PATH: process.env['PATH'] ?? '' }),
  });
  replacePlainFile(file, JSON.stringify(result), 0o600);
} catch (error) {
  process.stderr.write(`${(error as Error).message}\n`);
  process.exitCode = 1;
}
