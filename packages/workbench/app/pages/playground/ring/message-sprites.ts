/** The symbols of messages: a letter for the kind, the term, filled or hollow. Each symbol is drawn once and then copied. */
import type { PacketView } from '../../../../run/index.ts';
import type { CanvasColors } from './canvas-colors.ts';

const letters: Record<PacketView['kind'], string> = {
  RequestVote: 'V',
  RequestVoteReply: 'v',
  PreVote: 'P',
  PreVoteReply: 'p',
  AppendEntries: 'A',
  AppendEntriesReply: 'a',
  InstallSnapshot: 'S',
  InstallSnapshotReply: 's',
  ChangeMembers: 'M',
  ConfirmLeader: 'C',
  ConfirmLeaderReply: 'c',
  Request: 'Q',
  Reply: 'R',
  LockRequest: 'L',
  LockSupport: 'S',
  NodeReply: 'R',
};

/** Returns the letter for a message. An AppendEntries without entries is shown as a heartbeat. */
export function messageInitial({ kind, full }: Pick<PacketView, 'kind' | 'full'>): string {
  return kind === 'AppendEntries' && !full ? 'H' : (letters[kind] ?? '?');
}

const isReply = (kind: PacketView['kind']): boolean => kind.endsWith('Reply');

export interface MessageSprite {
  image: HTMLCanvasElement;
  width: number;
  height: number;
}

const stamps = new Map<string, MessageSprite>();

export function forgetStamps(): void {
  stamps.clear();
}

/**
 * Returns the symbol of a message. `size` is the height in device pixels, `ratio` the number of device pixels per CSS pixel.
 */
export function messageSprite(
  packet: Pick<PacketView, 'kind' | 'term' | 'full'>,
  ink: CanvasColors,
  size: number,
  ratio: number,
): MessageSprite {
  const label = `${messageInitial(packet)}${packet.term ?? ''}`;
  const refused = isReply(packet.kind) && !packet.full;
  const key = [label, refused, size, ratio].join();
  const found = stamps.get(key);
  if (found) return found;
  const stamp = newStamp(
    label,
    { hollow: isReply(packet.kind), refused, colour: ink.term(packet.term), ink },
    size,
    ratio,
  );
  stamps.set(key, stamp);
  return stamp;
}

interface Dot {
  hollow: boolean;
  refused: boolean;
  colour: string;
  ink: CanvasColors;
}

function newStamp(label: string, { hollow, refused, colour, ink }: Dot, size: number, ratio: number): MessageSprite {
  const width = size * (label.length > 2 ? 1.12 + 0.28 * (label.length - 2) : 1.12);
  const image = document.createElement('canvas');
  const edge = 3;
  image.width = Math.ceil((width + 2 * edge) * ratio);
  image.height = Math.ceil((size + 2 * edge) * ratio);
  const pen = image.getContext('2d');
  if (!pen) return { image, width, height: size };
  pen.scale(ratio, ratio);
  pen.translate(edge, edge);
  pen.lineWidth = 2;
  pen.beginPath();
  pen.roundRect(0, 0, width, size, size / 2);
  pen.strokeStyle = ink.paper;
  pen.lineWidth = 4;
  pen.stroke();
  pen.fillStyle = hollow ? ink.paper : colour;
  pen.fill();
  pen.lineWidth = 2;
  pen.strokeStyle = colour;
  if (refused) pen.setLineDash([3, 2.5]);
  pen.stroke();
  pen.fillStyle = hollow ? colour : ink.onTerm;
  pen.font = `650 ${Math.round(size * 0.58)}px ${ink.font}`;
  pen.textAlign = 'center';
  pen.textBaseline = 'middle';
  pen.fillText(label, width / 2, size / 2 + size * 0.04);
  if (refused) {
    pen.setLineDash([]);
    pen.beginPath();
    pen.moveTo(size * 0.2, size * 0.86);
    pen.lineTo(width - size * 0.2, size * 0.14);
    pen.stroke();
  }
  return { image, width: width + 2 * edge, height: size + 2 * edge };
}
