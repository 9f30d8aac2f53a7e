/** Draws the nodes on a ring, and the messages between them. */
import { type FilmNode, type Film, type FilmMessage, type Frame, formatLabel } from '@weekend/trace-view/film';
import type { FunctionComponent } from 'preact';
import { termColour } from '../../term-colour.ts';

type Point = readonly [x: number, y: number];

const [width, height, radius] = [450, 222, 26];

function placesOf({ beats }: Film): Record<string, Point> {
  const names = beats[0]?.frames[0]?.nodes.map(({ name }) => name) ?? [];
  const hasClient = beats.some(({ frames }) =>
    frames.some(({ messages }) => messages.some(({ from }) => from === 'client')),
  );
  const isSquare = names.length === 4;
  const angles = names.map((_, i) => 2 * Math.PI * ((i - (isSquare ? 0.5 : 0)) / names.length - 0.25));
  const fit = (values: number[], from: number, to: number): number[] =>
    values.map(
      (value) => from + ((value - Math.min(...values)) / (Math.max(...values) - Math.min(...values))) * (to - from),
    );
  const xs = fit(angles.map(Math.cos), hasClient ? (isSquare ? 190 : 105) : 56, width - (hasClient ? 40 : 56));
  const ys = fit(angles.map(Math.sin), 45, height - 46);
  const places = names.map((name, i) => [name, [xs[i], ys[i]]]);
  return Object.fromEntries(hasClient ? [...places, ['client', [36, isSquare ? 112 : 45]]] : places);
}

interface StageProps {
  film: Film;
  at: number;
  landed: number;
  frame: Frame;
  focus: string | undefined;
}

export const Stage: FunctionComponent<StageProps> = ({ film, at, landed, frame, focus }) => {
  const places = placesOf(film);
  const place = (name: string): Point => places[name] ?? [0, 0];
  const frames = film.beats[at]?.frames.slice(0, landed + 1) ?? [];
  const flights = frames.flatMap(({ messages }, k) => messages.map((flight) => ({ flight, moves: k === landed })));
  // A delayed message stays on its link until it arrives.
  const all = [...film.beats.slice(0, at).flatMap((beat) => beat.frames), ...frames].flatMap(
    ({ messages }) => messages,
  );
  const isNewest = (flight: FilmMessage): boolean =>
    all.findLast(({ from, to }) => from === flight.from && to === flight.to) === flight;
  const waiting = all.filter((flight) => flight.fate === 'waits' && !flights.some((each) => each.flight === flight));
  const shown = [...waiting.map((flight) => ({ flight, moves: false })), ...flights].filter(({ flight }) =>
    isNewest(flight),
  );
  const links = frame.nodes.flatMap(({ name: a }, i) => frame.nodes.slice(i + 1).map(({ name: b }) => [a, b] as const));
  return (
    <svg class="film-ring" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      {focus && <circle class="halo" cx={place(focus)[0]} cy={place(focus)[1]} r="39" />}
      {links.map(([a, b]) => {
        const [[x1, y1], [x2, y2]] = [place(a), place(b)];
        const isCut =
          frame.cut.includes(`${a} ${b}`) &&
          !frame.nodes.some(({ name, role }) => role === 'down' && [a, b].includes(name));
        const isBusy = shown.some(({ flight: { from, to } }) => [from, to].sort().join() === `${a},${b}`);
        const angle = (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI;
        return (
          <g key={a + b} class={isCut ? 'wire cut' : 'wire'}>
            <line x1={x1} y1={y1} x2={x2} y2={y2} />
            {isCut && !isBusy && (
              <path transform={`translate(${(x1 + x2) / 2} ${(y1 + y2) / 2}) rotate(${angle})`} d="M-5 6-1-6M1 6 5-6" />
            )}
          </g>
        );
      })}
      {places.client && (
        <g class="client" transform={`translate(${places.client})`}>
          <path d="M-14-13h28v19h-28zM-20 11h40" />
          <text y="28">client</text>
        </g>
      )}
      {frame.nodes.map((actor) => (
        <Node
          key={actor.name}
          actor={actor}
          place={place(actor.name)}
          isOld={isOutdated(actor, frame)}
          rings={frames.some(({ timer }) => timer === actor.name)}
        />
      ))}
      {shown.map(({ flight, moves }) => (
        <Message
          key={`${all.indexOf(flight)} ${moves}`}
          flight={flight}
          moves={moves}
          from={place(flight.from)}
          to={place(flight.to)}
          hasReply={
            all.length > 0 &&
            film.beats[at]?.frames.some(({ messages }) =>
              messages.some(({ from, to }) => from === flight.to && to === flight.from),
            ) === true
          }
        />
      ))}
    </svg>
  );
};

/** The shapes of the playground: a circle follows, a diamond is a candidate, and a crowned hexagon leads. */
export const Body: FunctionComponent<Pick<FilmNode, 'role'>> = ({ role }) =>
  role === 'leader' ? (
    <path class="body" d="M0-28 25-14v28L0 28-25 14v-28Z" />
  ) : role === 'candidate' ? (
    <rect class="body" x="-23" y="-23" width="46" height="46" rx="7" transform="rotate(45)" />
  ) : (
    <circle class="body" r={radius - 1} />
  );

/** Returns whether a leader has been replaced, but does not know it yet. */
export const isOutdated = ({ role, term = 0 }: FilmNode, { nodes }: Frame): boolean =>
  role === 'leader' && nodes.some((other) => other.role === 'leader' && (other.term ?? 0) > term);

const Node: FunctionComponent<{ actor: FilmNode; place: Point; rings: boolean; isOld: boolean }> = ({
  actor: { name, role, term },
  place,
  rings,
  isOld,
}) => (
  <g class={`actor ${role} ${isOld ? 'old' : ''} term-${termColour(term ?? 1)}`} transform={`translate(${place})`}>
    <g key={role} class="pop">
      <Body role={role} />
      {role === 'leader' && <path class="crown" d="M-9-30-12-42l7 5 5-7 5 7 7-5-3 12Z" />}
      {role === 'down' && <path class="cross" d="M14-27l12 12M26-27 14-15" />}
    </g>
    <text class="name" y={term === undefined ? 5 : -1}>
      {name}
    </text>
    {term !== undefined && (
      <text class="term" y="12">
        term {term}
      </text>
    )}
    {role !== 'member' && (
      <text
        class="role"
        {...(place[1] > 60
          ? { y: 43 }
          : place[0] > 380
            ? { x: -24, y: -27, 'text-anchor': 'end' }
            : { x: role === 'down' ? 32 : 24, y: -27, 'text-anchor': 'start' })}
      >
        {isOld ? 'old leader' : role === 'down' ? 'crashed' : role}
      </text>
    )}
    {rings && (
      <g class="timer" transform={`translate(${place[0] > 380 ? 25 : -25} -24)`}>
        <circle r="8" />
        <path d="M0-4.500V0l3 2" />
      </g>
    )}
  </g>
);

interface MessageProps {
  flight: FilmMessage;
  moves: boolean;
  hasReply: boolean;
  from: Point;
  to: Point;
}

const Message: FunctionComponent<MessageProps> = ({ flight: { label, term, fate }, moves, hasReply, from, to }) => {
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]);
  const [ux, uy] = [(to[0] - from[0]) / length, (to[1] - from[1]) / length];
  const point = (way: number, aside: number): Point => [
    from[0] + ux * way + uy * aside,
    from[1] + uy * way - ux * aside,
  ];
  const stops = fate === 'lost' || fate === 'waits';
  const text = `${{ again: 'again: ', late: 'late: ', waits: '', lost: '', arrives: '' }[fate]}${formatLabel(label, 'en')}`;
  const half = text.length * 3.3 + 10;
  const aside = hasReply ? 5 : 0;
  const [start, end] = [point(radius + 6, aside), point(stops ? length - radius - 22 : length - radius - 7, aside)];
  const chip = point(
    term === undefined && length > 360 ? (from[0] < to[0] ? 0.25 : 0.72) * length : length / 2 - (stops ? 8 : 0),
    hasReply ? 5 + Math.abs(uy) * half * 0.85 + Math.abs(ux) * 12 : 0,
  );
  const goal = stops ? chip : end;
  const style = `--from:${start[0]}px,${start[1]}px;--to:${goal[0]}px,${goal[1]}px;--rest:${chip[0]}px,${chip[1]}px`;
  const angle = (Math.atan2(uy, ux) * 180) / Math.PI;
  const tone = term === undefined ? 'plain' : `term-${termColour(term)}`;
  return (
    <g class={`flight ${fate} ${tone} says-${label[0]} ${moves ? 'moves' : ''}`} style={style}>
      <path class="trail" pathLength={stops ? undefined : 1} d={`M${start}L${end}`} />
      <path
        class="head"
        transform={`translate(${end}) rotate(${fate === 'lost' ? 0 : angle})`}
        d={fate === 'lost' ? 'M-5-5 5 5M5-5-5 5' : 'M-7-4.500 0 0-7 4.500'}
      />
      <g class="parcel">
        <rect x={-half} y="-10" width={2 * half} height="20" rx="10" />
        <text y="4">{text}</text>
      </g>
    </g>
  );
};
