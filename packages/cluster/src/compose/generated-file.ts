/**
 * Reads a generated compose or stack file, which the user may have edited. A setting that Docker uses is read where Docker reads it.
 * The other settings are under `x-weekend`, which Docker ignores.
 */
import { isRecord, parseJson } from '@weekend/protocol/json';
import type { Lineup } from '@weekend/workshop/lineup';
import { pathOutside } from '../container.ts';
import { escapeDollars, parseYaml, unescapeDollars } from './document.ts';

export const settingsKey = 'x-weekend';

/** The settings under `x-weekend`. */
export interface Settings {
  /** Lets the generator restore a lost environment file. */
  project?: string | undefined;
  /** The folder of the file. It differs from the real folder in a copy, which needs its own project. */
  folder?: string | undefined;
  /** The stages that keep their file when the student finishes them. If missing, all stages do. */
  chosen?: readonly string[] | undefined;
}

export interface GeneratedFile extends Settings {
  nodes: number;
  voters: string[] | undefined;
  firstStart: string | undefined;
  timeoutFactor: number | undefined;
  lineup: Lineup;
  image: string | undefined;
  basePort: string | undefined;
  subnet: string | undefined;
  hasAddressRange: boolean;
}

/** The parts of the file that are read. After an edit, each part can be missing. */
interface Contents {
  [settingsKey]?: Settings;
  services?: Record<string, Service | null>;
  networks?: { cluster?: { ipam?: { config?: { subnet?: string; ip_range?: string }[] } } };
}

interface Service {
  image?: string;
  environment?: Record<string, unknown>;
  /** A compose file has `ADDRESS:PUBLISHED:TARGET`, and a stack file has an object. */
  ports?: unknown[];
}

/** Returns undefined for a text that is invalid, or describes no cluster. */
export function parseGeneratedFile(text: string): GeneratedFile | undefined {
  const file = parseYaml(text).contents as Contents | null | undefined;
  const node = Object.values(file?.services ?? {}).find((service) => service?.environment?.WEEKEND_PEERS);
  if (!file || !node) return undefined;

  const variable = (name: string): string | undefined => toText(node.environment?.[`WEEKEND_${name}`]);
  const { project, folder, chosen } = file[settingsKey] ?? readHeading(text);
  const pool = file.networks?.cluster?.ipam?.config?.[0];
  const port = node.ports?.[0];
  return {
    project: toText(project),
    folder: toText(folder),
    chosen: Array.isArray(chosen) ? chosen : undefined,
    nodes: String(variable('PEERS')).split(',').length,
    voters: variable('VOTERS')?.split(','),
    firstStart: variable('FIRST_START'),
    timeoutFactor: Number(variable('TIMEOUT_FACTOR')) || undefined,
    lineup: toLineup(variable('STAGES') ?? '', variable('STORE') ?? '') ?? {},
    image: node.image,
    basePort: isRecord(port) ? toText(port.published) : toText(port)?.split(':').at(-2),
    subnet: toText(pool?.subnet),
    hasAddressRange: pool?.ip_range !== undefined,
  };
}

/** Returns the files of this computer that the values of WEEKEND_STAGES and WEEKEND_STORE name. */
export function toLineup(stagesJson: string, store: string): Lineup | undefined {
  const stages = parseJson(stagesJson);
  if (!isRecord(stages)) return undefined;
  const files = Object.entries({ ...stages, 'log-store': store });
  return Object.fromEntries(files.map(([stage, file]) => [stage, pathOutside(String(file))]));
}

const toText = (value: unknown): string | undefined => (value ? unescapeDollars(String(value)) : undefined);

/** Files of 0.22.0 and earlier have these settings in comments. */
function readHeading(text: string): Settings {
  const folder = parseJson(/^# Folder: (.*)/m.exec(text)?.[1] ?? '');
  return {
    project: /^# Project: (\S+)/m.exec(text)?.[1],
    folder: typeof folder === 'string' ? escapeDollars(folder) : undefined,
  };
}
