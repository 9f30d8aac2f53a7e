/** Decides where the label of each message stands, so that it covers no node and no other label. */
import type { DrawnMessage } from './drawn.ts';
import {
  type Box,
  findFreeBox,
  labelWidth,
  listNodeBoxes,
  overlap,
  type Path,
  pathBetween,
  type RingLayout,
} from './geometry.ts';

export interface Route {
  message: DrawnMessage;
  path: Path;
  text: string;
  /** The distance of the arrow from the link. */
  aside: number;
  /** The place of the label. Undefined if the message is only a dot. */
  box: Box | undefined;
}

/** The distance of a message from its link, if both directions can be in use. */
const lane = 5;

/**
 * Returns the routes of the messages. A dot gets no label if it is routine, or if the label has no room. It keeps the choice of
 * its `earlier` route, so that nothing flickers.
 */
export function placeMessages(
  messages: readonly DrawnMessage[],
  format: (message: DrawnMessage) => string,
  layout: RingLayout,
  earlier: readonly Route[],
): Route[] {
  const unplaced: Route[] = [];
  const routes = messages.flatMap((message): Route[] => {
    const [from, to] = [layout.places.get(message.from), layout.places.get(message.to)];
    if (!from || !to || from === to) return [];
    const isTwoWay =
      hasDot(message) || messages.some((other) => other.from === message.to && other.to === message.from);
    const route: Route = {
      message,
      path: pathBetween(from, to),
      text: format(message),
      aside: isTwoWay ? lane : 0,
      box: undefined,
    };
    const kept = hasDot(message) && earlier.find((other) => isSameRoute(route, other));
    if (kept) route.box = kept.box;
    else if (!message.isRoutine) unplaced.push(route);
    return [route];
  });
  for (const route of unplaced) {
    const taken = [...listNodeBoxes(layout), ...routes.flatMap(({ box }) => box ?? [])];
    const box = findFreeBox(route.path, labelWidth(route.text), taken, route.aside > 0);
    if (!hasDot(route.message) || taken.every((other) => overlap(box, other) === 0)) route.box = box;
  }
  return routes;
}

export const hasDot = ({ progress }: DrawnMessage): boolean => progress !== undefined;

/** Compares more than the ids, because another branch or another run uses the same ids. */
const isSameRoute = (a: Route, b: Route): boolean =>
  a.message.id === b.message.id && a.text === b.text && `${a.path.at(0)}` === `${b.path.at(0)}`;
