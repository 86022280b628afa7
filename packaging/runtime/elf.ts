/** Reads what a 64-bit little-endian ELF file needs at run time (elf(5)). The file may be for another architecture. */

export interface Elf {
  readonly machine: number;
  /** The needed libraries, each with the needed symbol versions, such as `GLIBC_2.28`. */
  readonly needs: ReadonlyMap<string, readonly string[]>;
  /** The folders that the loader searches, and the position of that entry's tag in the file. */
  readonly searchPath: { readonly folders: readonly string[]; readonly tagOffset: number } | undefined;
  /** The room for a search path: the entry that only debuggers read, and the name of a weak symbol that nothing defines. */
  readonly spare: { readonly entryOffset: number; readonly stringsOffset: number; readonly name: number } | undefined;
}

const magic: Buffer = Buffer.from('\x7fELF\x02\x01', 'latin1');
const segmentTypes = { load: 1, dynamic: 2 } as const;
const tags = {
  needed: 1,
  strings: 5,
  stringsSize: 10,
  rpath: 15,
  debug: 21,
  runpath: 29,
  versions: 0x6ffffffe,
} as const;

const spareName: string = '_ITM_deregisterTMCloneTable\0';

/** Returns undefined for any other file, and for a truncated one. */
export function readElf(bytes: Buffer): Elf | undefined {
  if (!bytes.subarray(0, magic.length).equals(magic)) return undefined;
  try {
    return parse(bytes);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Gives a program an RPATH. Unlike a RUNPATH, the loader also uses that for the libraries that other libraries need. */
export function searchOwnLibraries(bytes: Buffer, { searchPath, spare }: Elf): void {
  if (searchPath !== undefined) bytes.writeUInt32LE(tags.rpath, searchPath.tagOffset);
  else if (spare !== undefined) {
    bytes.write('$ORIGIN/../lib\0', spare.stringsOffset + spare.name, 'latin1');
    bytes.writeUInt32LE(tags.rpath, spare.entryOffset);
    bytes.writeUInt32LE(spare.name, spare.entryOffset + 8);
  }
}

function parse(bytes: Buffer): Elf | undefined {
  const long = (at: number): number => Number(bytes.readBigUInt64LE(at));
  const segments = Array.from({ length: bytes.readUInt16LE(56) }, (_, index) => {
    const at = long(32) + index * bytes.readUInt16LE(54);
    return { type: bytes.readUInt32LE(at), offset: long(at + 8), address: long(at + 16), size: long(at + 32) };
  });
  if (segments.some(({ offset, size }) => offset + size > bytes.length)) return undefined;
  const entries: { tag: number; value: number; at: number }[] = [];
  const dynamic = segments.find(({ type }) => type === segmentTypes.dynamic);
  for (let at = dynamic?.offset; at !== undefined && long(at) !== 0; at += 16)
    entries.push({ tag: long(at), value: long(at + 8), at });
  const tableOf = (wanted: number): number | undefined => {
    const value = entries.find(({ tag }) => tag === wanted)?.value ?? -1;
    const segment = segments.find(
      ({ type, address, size }) => type === segmentTypes.load && value >= address && value < address + size,
    );
    return segment && value - segment.address + segment.offset;
  };
  const strings = tableOf(tags.strings) ?? 0;
  const text = (index: number): string => bytes.toString('utf8', strings + index, bytes.indexOf(0, strings + index));
  /** Both kinds of version record have the distance to the next one at byte 12. */
  const chain = (at: number | undefined): number[] => {
    if (at === undefined) return [];
    const next = bytes.readUInt32LE(at + 12);
    return next === 0 ? [at] : [at, ...chain(at + next)];
  };
  const needs = new Map<string, string[]>(
    entries.filter(({ tag }) => tag === tags.needed).map(({ value }) => [text(value), []]),
  );
  for (const at of chain(tableOf(tags.versions))) {
    const versions = chain(at + bytes.readUInt32LE(at + 8)).map((record) => text(bytes.readUInt32LE(record + 8)));
    needs.set(text(bytes.readUInt32LE(at + 4)), versions);
  }
  const path = entries.find(({ tag }) => tag === tags.runpath) ?? entries.find(({ tag }) => tag === tags.rpath);
  const searchPath = path && { folders: text(path.value).split(':'), tagOffset: path.at };
  const stringsSize = entries.find(({ tag }) => tag === tags.stringsSize)?.value ?? 0;
  const name = bytes.subarray(strings, strings + stringsSize).indexOf(spareName);
  const debug = path === undefined && name >= 0 ? entries.find(({ tag }) => tag === tags.debug) : undefined;
  const spare = debug && { entryOffset: debug.at, stringsOffset: strings, name };
  return { machine: bytes.readUInt16LE(18), needs, searchPath, spare };
}
