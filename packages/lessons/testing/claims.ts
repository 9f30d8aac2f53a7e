/**
 * What each part of an English sentence promises. A scene chooses its sentence by the captions and the final states. These checks
 * read the frames instead, so that they are a second opinion.
 */
import { type Film, type FilmMessage, type FilmNode, formatLabel } from '@weekend/trace-view/film';

/** Answers questions about the frames of a film. */
class Frames {
  readonly messages: FilmMessage[];
  readonly #states: FilmNode[];
  readonly hasCut: boolean;

  constructor({ beats }: Film) {
    const frames = beats.flatMap((beat) => beat.frames);
    this.messages = frames.flatMap(({ messages }) => messages);
    this.#states = frames.flatMap(({ nodes }) => nodes);
    this.hasCut = frames.some(({ cut }) => cut.length > 0);
  }

  /** Returns a node's states as words, such as `leader term=1 x=A x=A✓ data:x=A`. */
  #wordsOf(node: string): string[][] {
    return this.#states
      .filter(({ name }) => name === node)
      .map(({ role, term, log, facts, isPaused, timerShare }) => [
        ...[
          role,
          `term=${term}`,
          isPaused ? 'paused' : '',
          timerShare === 1 ? 'restarted' : '',
          log.length ? '' : 'empty',
        ],
        ...log.flatMap(({ kind, text }) =>
          kind === 'snapshot' ? kind : [text, kind === 'committed' ? `${text}✓` : ''],
        ),
        ...Object.entries(facts).map(([fact, value]) => `${fact}:${value.replaceAll(' ', ',')}`),
      ]);
  }

  /** Returns whether a node has these states in this order. `!x=A` means that the word is missing. */
  goes(node: string, ...states: string[]): boolean {
    let found = 0;
    for (const words of this.#wordsOf(node)) if (fits(words, states[found] ?? '')) found += 1;
    return found >= states.length;
  }

  /** Returns whether each of these nodes has this state at the end. */
  ends(nodes: string, state: string): boolean {
    return nodes.split(' ').every((node) => fits(this.#wordsOf(node).at(-1) ?? [], state));
  }

  never(nodes: string, state: string): boolean {
    return !nodes.split(' ').some((node) => this.goes(node, state));
  }

  /** Counts the messages that fit a pattern such as `n1>n2 heartbeat arrives`. */
  count(pattern: string): number {
    const texts = this.messages.map(({ from, to, label, fate }) => `${from}>${to} ${formatLabel(label, 'en')} ${fate}`);
    return texts.filter((text) => new RegExp(pattern).test(text)).length;
  }

  sends(...patterns: string[]): boolean {
    return patterns.every((pattern) => this.count(pattern) > 0);
  }
}

const fits = (words: readonly string[], state: string): boolean =>
  state.split(' ').every((word) => (word.startsWith('!') ? !words.includes(word.slice(1)) : words.includes(word)));

type Check = (film: Frames, node: string) => boolean;

const all = 'n1 n2 n3';
const data = 'data:x=A,y=B,z=C';

/** The group of a pattern is the `node` of its check. */
const claims: [RegExp, Check][] = [
  // Stage 03
  [
    /message of term 2 reaches n1/,
    (f) => f.messages.some(({ to, term, fate }) => to === 'n1' && term === 2 && fate === 'arrives'),
  ],
  [/stays a candidate in term 1/, (f) => f.ends('n1', 'candidate term=1')],
  [/becomes a follower in term 2/, (f) => f.goes('n1', 'candidate term=1') && f.ends('n1', 'follower term=2')],
  [
    /timer of n1 fires\.$|becomes a candidate and asks/,
    (f) => f.goes('n1', 'candidate') && f.sends('n1>n2 vote', 'n1>n3 vote'),
  ],
  [/asks no node for a vote/, (f) => !f.sends('vote')],
  [/stays without a leader|does not become the leader/, (f) => f.never(all, 'leader')],
  [/both ask n2/, (f) => f.sends('n1>n2 vote', 'n3>n2 vote')],
  [/n2 does not reply/, (f) => !f.sends('n2>')],
  [/Only n1 gets it/, (f) => f.sends('n2>n1 ✓') && !f.sends('n2>n3 ✓')],
  [/missed the committed/, (f) => f.goes('n1', 'x=A✓') && f.never('n2', 'x=A')],
  [/n3 votes for n2|n3 has voted for the new leader n2/, (f) => f.sends('n3>n2 ✓') && f.goes('n2', 'leader')],
  [
    /n3 refuses to vote for n2/,
    (f) => f.sends('n3>n2 ✗') && f.ends('n3', '!lastLogTerm:0') && f.ends('n2', 'lastLogTerm:0'),
  ],
  [/n3 then replaces `x=A`|n3 deletes the write/, (f) => f.goes('n1', 'x=A✓') && f.goes('n3', 'x=A', '!x=A')],
  [/three (of five )?votes/, (f) => f.count('>n1 ✓') === 2],
  [/Two of five nodes have crashed/, (f) => f.ends('n4 n5', 'down')],
  [/(n\d) becomes the leader/, (f, node) => f.ends(node, 'leader')],
  [/leader (n\d) sends heartbeats/, (f, node) => f.sends(`${node}>.. heartbeat`)],
  [
    /each one restarts the timers/,
    (f) =>
      all.split(' ').every((node) => f.ends(node, 'leader') || f.goes(node, 'restarted', '!restarted', 'restarted')),
  ],
  [/(n\d) was a working leader/, (f, node) => f.sends(`${node}>.. heartbeat arrives`)],
  [/No node starts an election/, (f) => f.never(all, 'candidate')],
  [/and starts an election/, (f) => !f.never(all, 'candidate')],
  [/(n\d),? (?:which )?steps down/, (f, node) => f.goes(node, 'leader', 'follower')],
  // Stage 04
  [/(n\d) .* its log stays empty/, (f, node) => f.never(node, '!empty')],
  [/and appends `x=A`/, (f) => f.sends('client>n1 put x=A') && f.goes('n1', 'x=A', 'down', 'follower x=A')],
  [/sends `x=A` to n2/, (f) => f.sends('n1>n2 x=A arrives')],
  [/n2 does not store it/, (f) => f.never('n2', 'x=A')],
  [/n2 stores it/, (f) => f.goes('n2', 'x=A', 'down', 'follower x=A')],
  [/a delayed heartbeat arrives/, (f) => f.goes('n3', 'x=A') && f.sends('>n3 heartbeat late')],
  [/n3 keeps the write/, (f) => f.ends('n3', 'x=A')],
  [/no follower gets a copy/, (f) => f.ends('n1', 'x=A') && f.never('n2 n3', 'x=A')],
  [/sends it to both followers|All three logs contain it/, (f) => f.ends(all, 'x=A')],
  [/refuses a heartbeat/, (f) => f.goes('n3', 'empty') && f.sends('>n3 heartbeat', 'n3>n2 ✗')],
  [
    /keeps `nextIndex/,
    (f) => [1, 2].some((i) => f.never('n2', `!nextIndex[n3]:${i}`)) && f.count('heartbeat arrives') === 2,
  ],
  [/lowers `nextIndex/, (f) => f.goes('n2', 'nextIndex[n3]:2', 'nextIndex[n3]:1') && f.sends('n2>n3 x=A')],
  [/majority stores `x=A`|n1 and n2 store `x=A`/, (f) => f.goes('n1', 'x=A') && f.goes('n2', 'x=A')],
  [/n3 later replaces it on n2/, (f) => f.goes('n3', 'leader') && f.goes('n2', 'x=A', 'y=B !x=A')],
  [/n1 leads term 3/, (f) => f.goes('n1', 'leader term=3')],
  [/n1 does not commit it/, (f) => f.never('n1', 'x=A✓') && f.never('n1', '−n1✓')],
  [/n1 commits `x=A`|and commits `x=A` alone/, (f) => f.goes('n1', 'x=A✓')],
  [/n3 then commits `y=B`/, (f) => f.goes('n3', 'y=B✓')],
  // Stage 05
  [/sends `put x=A` to the leader/, (f) => f.sends('client>n1 put x=A')],
  [/no node has the key/, (f) => f.ends(all, 'data:')],
  [/All three nodes apply/, (f) => f.ends(all, 'data:x=A')],
  [/leader applies `put x=A`/, (f) => f.ends('n1', 'data:x=A')],
  [/gets no reply|lets a read wait|client still waits/, (f) => !f.sends('n1>client')],
  [/replies that th(e|is) write succeeded/, (f) => f.sends('n1>client ✓')],
  [/second copy of `put x=A`/, (f) => f.goes('n1', 'data:x=B') && f.sends('put x=A again')],
  [/sets x back to A/, (f) => f.goes('n1', 'data:x=B', 'data:x=A')],
  [
    /`seq` 1 is not above the last one, 2/,
    (f) => f.messages.some(({ fate, detail }) => fate === 'again' && detail === 'seq 1') && f.ends('n1', 'seq:2'),
  ],
  [/x stays B/, (f) => f.ends('n1', 'data:x=B')],
  [/n2 has committed `x=B`|and commit `x=B`/, (f) => f.goes('n2', 'leader x=B✓')],
  [/disconnected leader n1/, (f) => f.hasCut && f.ends('n1', 'leader')],
  [/read with the old value/, (f) => f.sends('n1>client x=A')],
  [/replaces the entry of `put x=B`/, (f) => f.goes('n1', 'x=B', 'x=A !x=B')],
  [/steps down while `put x=A` waits/, (f) => f.goes('n1', 'leader x=A', 'follower x=A') && f.never('n1', 'x=A✓')],
  [/result is unknown/, (f) => f.sends('n1>client result unknown')],
  // Stage 07
  [/has applied three writes/, (f) => f.ends('n1', data)],
  [/takes no snapshot|still contains all four/, (f) => f.never('n1', 'snapshot')],
  [/snapshot (of n1 )?replaces (these|three)/, (f) => f.ends('n1', 'snapshot !z=C')],
  [/`u=D` arrived/, (f) => f.ends('n1', 'u=D')],
  [/n2 restarts.*lost all keys/, (f) => f.goes('n2', 'down') && f.ends('n2', 'snapshot data:')],
  [/n2 restarts.*three keys/, (f) => f.goes('n2', 'down') && f.ends('n2', `snapshot ${data}`)],
  [/has missed three writes/, (f) => f.goes('n3', 'empty')],
  [/n3 stays empty/, (f) => f.ends('n1', 'snapshot') && f.ends('n3', 'empty')],
  [/receives the snapshot|installs a delayed snapshot/, (f) => f.ends('n3', 'snapshot')],
  [/same data as the leader/, (f) => f.ends('n1 n3', data)],
  [/refuses a delayed snapshot/, (f) => f.sends('snapshot late', 'n3>n1 ✗') && f.never('n3', 'snapshot')],
  [/Part 1 of a snapshot arrives twice/, (f) => f.sends('part 1 of . again')],
  [/still asks for part 2/, (f) => f.sends('n3>n1 send part 2')],
  [/other data than the leader/, (f) => f.ends('n1', data) && f.ends('n3', `!${data}`)],
  // Stage 08
  [/log of n1 removes n3/, (f) => f.ends('n1', '−n3')],
  [/still counts n3/, (f) => f.ends('n1', 'peers:n2,n3')],
  [/uses the new members at once/, (f) => f.ends('n1', 'peers:n2 !−n3✓')],
  [/appends no entry/, (f) => f.never('n1', '−n2')],
  [/does not begin to remove (n\d)/, (f, node) => f.never('n1', `−${node}`)],
  [/not committed the removal of n2/, (f) => f.ends('n1', '−n2 !−n2✓')],
  [/removes n2 and n3 at once/, (f) => f.ends('n1', '−n2 −n3')],
  [/not committed its no-op/, (f) => f.ends('n1', 'leader !empty') && f.never('n1', '✓')],
  [/n2 changed the voters too early/, (f) => f.goes('n2', '−n1', 'x=A✓') && f.never('n1 n3', 'x=A')],
  [/n1 has won with n3/, (f) => f.goes('n1', 'candidate', 'leader data:y=B')],
  [/added as a learner/, (f) => f.goes('n1', '(n2)')],
  [/learner n2 receives the log/, (f) => f.goes('n2', 'empty', '(n2)')],
  [/makes it a voter/, (f) => f.ends('n1', '(n2) +n2') && f.ends('n2', '(n2)')],
  [/n1 removes itself/, (f) => f.ends('n1', '−n1')],
  [/n3 does not store `−n1`|n3 has no copy/, (f) => f.ends('n2', '−n1') && f.never('n3', '−n1')],
  [/but n1 commits it|removal of n1 is committed/, (f) => f.ends('n1', '−n1✓')],
  [/is still the leader|stays the leader/, (f) => f.ends('n1', 'leader')],
  [/misses its own removal/, (f) => f.ends('n1', '−n3') && f.ends('n3', 'candidate !−n3')],
  [/ignores the request/, (f) => f.sends('n3>n1 vote') && !f.sends('n1>n3 [✓✗]')],
  // Stage 09
  [/n3 has crashed/, (f) => f.ends('n3', 'down')],
  [/pings no member/, (f) => !f.sends('ping') && f.ends('n1', 'n3:alive')],
  [/and suspects it|suspects the healthy n3/, (f) => f.ends('n1', 'n3:suspect')],
  [/link from n1 to n3 is broken/, (f) => f.hasCut],
  [/n2 pings n3 for n1/, (f) => f.sends('n2>n3 ping') && f.ends('n1', 'n3:alive')],
  [/knows four other members/, (f) => f.ends('n5', 'member')],
  [/pings leave out (n\d)/, (f, node) => f.count('n1>.. ping') >= 4 && f.ends(node, 'pings:0')],
  [/reach each of them once/, (f) => f.ends('n2 n3 n4 n5', 'pings:1')],
  [/still lists it as alive/, (f) => f.never('n1', '!n3:alive')],
  [/learns that n3 is dead/, (f) => f.goes('n1', 'n3:dead')],
  [/makes the crashed n3 alive/, (f) => f.sends('n3 alive late') && f.ends('n1', 'n3:alive')],
  [/is alive, and changes nothing/, (f) => f.sends('n3 alive late') && f.ends('n1', 'n3:dead')],
  [/n2 suspects/, (f) => f.goes('n1', 'paused') && f.goes('n2', 'n1:suspect')],
  [/does not object/, (f) => f.ends('n1', 'incarnation:1') && f.ends('n2', 'n1:dead')],
  [/raises its incarnation/, (f) => f.ends('n1', '!incarnation:1') && f.ends('n2', 'n1:alive')],
  [/an event and leave/, (f) => f.sends('client>n1 event', 'client>n1 leave')],
  [/store no event/, (f) => f.ends('n2 n3', 'events: n1:alive')],
  [/store the event once/, (f) => f.ends('n2 n3', 'events:deploy n1:left')],
];

/** Returns the sentences of a text that the film contradicts, or that no claim checks. */
export function findFalseSentences(text: string, film: Film): string[] {
  const frames = new Frames(film);
  return text.split(/(?<=\.) /).filter((sentence) => {
    const verdicts = claims.flatMap(([pattern, check]) => {
      const match = pattern.exec(sentence);
      return match ? check(frames, match[1] ?? '') : [];
    });
    return verdicts.length === 0 || verdicts.includes(false);
  });
}
