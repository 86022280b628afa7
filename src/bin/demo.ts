/** The entry point of the processes that `pairbeat demo` starts. The first argument selects one. */
const [role, first = '', second = ''] = process.argv.slice(2);

if (role === 'server') (await import('../demo/playground/site.ts')).runServer(first, second);
else if (role === 'server-test') (await import('../demo/playground/site.ts')).configuredPort(first);
else if (role === 'client') (await import('../demo/playground/site.ts')).runClient(first);
else if (role === 'cleaner') await (await import('../demo/pretended/cleaner.ts')).runCleaner();
else if (role === 'inside') {
  const { enterLab } = await import('../demo/lab/enter.ts');
  await enterLab(import.meta.url, async () => (await import('../demo/inside.ts')).runInside());
} else {
  process.stderr.write('This program is a part of "pairbeat demo".\n');
  process.exitCode = 2;
}
