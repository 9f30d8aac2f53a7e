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
interface Settings {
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
  /** The lineup of each service, by its name, where it is known. Undefined if the file includes the services of other files. */
  services: ReadonlyMap<string, Lineup | undefined> | undefined;
  image: string | undefined;
  basePort: string | undefined;
  subnet: string | undefined;
}

/** The parts of the file that are read. After an edit, each part can be missing. */
interface Contents {
  [settingsKey]?: Settings;
  include?: unknown;
  services?: Record<string, Service | null>;
  networks?: { cluster?: { ipam?: { config?: { subnet?: string }[] } } };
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
  const services = Object.entries(file?.services ?? {});
  const node = services.find(([, service]) => service?.environment?.WEEKEND_PEERS)?.[1];
  if (!file || !node) return undefined;

  const variable = (name: string): string | undefined => toText(node.environment?.[`WEEKEND_${name}`]);
  const { project, folder, chosen } = file[settingsKey] ?? readHeading(text);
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
    services: file.include ? undefined : new Map(services.map(([name, service]) => [name, readLineup(service)])),
    image: node.image,
    basePort: isRecord(port) ? toText(port.published) : toText(port)?.split(':').at(-2),
    subnet: toText(file.networks?.cluster?.ipam?.config?.[0]?.subnet),
  };
}

function readLineup(service: Service | null): Lineup | undefined {
  const { WEEKEND_STAGES: stages, WEEKEND_STORE: store } = service?.environment ?? {};
  if (typeof stages !== 'string' || typeof store !== 'string') return undefined;
  // Only Compose knows the value of a variable.
  return (stages + store).includes('$') ? undefined : toLineup(stages, store);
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
