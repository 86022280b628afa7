/** Reads the XML input of `cibadmin` and `crm_diff` from a file or from standard input. */
import { readConfigurationOption } from '../../../admin/input-text.ts';

/** `-` is standard input. Returns the error if the file cannot be read or is too large. */
export const readInputText = (file: string, interrupted: AbortSignal): Promise<string | Error> =>
  readConfigurationOption(file, interrupted).catch((error: Error) => error);
