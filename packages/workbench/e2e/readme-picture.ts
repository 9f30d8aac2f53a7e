/** `npm run picture`: makes the README's pictures: the first page's film, a node that votes twice, a slide, and a real cluster. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { launch } from './browser.ts';
import { recordCluster } from './record-cluster.ts';
import { recordFilm } from './record-film.ts';
import { recordSlide } from './record-slide.ts';
import { patience } from './visit.ts';
import { openWhole } from './whole-repository.ts';

/** The visible part of the student's file. */
const firstAttempt = `import { notWritten } from '@weekend/protocol';

export const election: Election = {
  /** A candidate requests a vote. Grant it or refuse it. */
  onRequestVote(state, from, message, world) {
    const term = state.currentTerm;
    const voteGranted = message.term === term;
    if (voteGranted) {
      state.votedFor = from;
      world.save({ votedFor: from });
    }
    world.send(from, { kind: 'RequestVoteReply', term, voteGranted });
  },

  /** A reply to a RequestVote arrived. */
  onRequestVoteReply(state, from, message, world) {
    notWritten('onRequestVoteReply');
  },

  /** A message of a leader arrived. */
  onLeaderHeard(state, leader, term, world) {
    notWritten('onLeaderHeard');
  },
`;

/** Solves the first two steps far below the visible part, because the picture must not show the reference solution. */
function attempt(reference: string): string {
  const solved = ['onNewerTerm', 'onElectionTimeout'].map((name) =>
    new RegExp(`${name}\\(.*?\\n  },`, 's').exec(reference),
  );
  const importsAndHelpers = reference.replace(/^export const election.*?^};/ms, '');
  return [firstAttempt, '\n'.repeat(30), ...solved, '};', importsAndHelpers].join('\n');
}

/** Adds three captions, so that the picture needs no legend. */
const captions = `
.failure .sentence, .lanes-deciding, .editor .ran:not(.ran ~ .ran) { position: relative; }
.failure .sentence::after, .lanes-deciding::after, .editor .ran:not(.ran ~ .ran)::after {
  position: absolute; z-index: 2; padding: 3px 12px; border-radius: 20px; background: #ffd43b; color: #1c2536;
  font: 650 15px/1.4 var(--sans); box-shadow: 0 1px 4px #0006; text-indent: 0;
}
.failure .sentence::after { content: "1 · What your code did"; top: -22px; right: 8px; }
.lanes-deciding::after { content: "2 · When it happened"; top: 6px; left: 6px; }
.editor .ran:not(.ran ~ .ran)::after { content: "3 · Your lines and values"; top: 8px; left: 30rem; white-space: nowrap; }`;

const browser = await launch();
const whole = await openWhole();
try {
  writeFileSync(join(root, 'docs/figures/talk.png'), await recordSlide(browser));
  writeFileSync(join(root, 'docs/figures/leader-crash.png'), await recordFilm(browser, whole.link));
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, deviceScaleFactor: 1.5, locale: 'en' });
  page.setDefaultTimeout(patience);
  await page.goto(`${whole.link}#/grade/election/one-vote-a-term`);
  await page.locator('.editor').waitFor();
  whole.save('election', attempt);
  for (const selector of ['.lanes-deciding', '.line-values']) await page.locator(selector).first().waitFor();
  await page.addStyleTag({ content: captions });
  await page.screenshot({ path: join(root, 'docs/figures/workbench.png') });
  await page.close();
  writeFileSync(join(root, 'docs/figures/live-cluster.png'), await recordCluster(browser, whole.link));
} finally {
  await browser.close();
  await whole.stop();
}
