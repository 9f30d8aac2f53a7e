/** `npm run picture`: takes the README's screenshot. It shows a real failure of stage 03, in which a node votes twice. */
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';
import { launch } from './browser.ts';
import { patience } from './visit.ts';
import { openWhole } from './whole-repository.ts';

/** A student's first attempt. The picture must not show the reference solution. */
const firstAttempt = `onRequestVote(state, from, message, world) {
    const term = state.currentTerm;
    const voteGranted = message.term === term;
    if (voteGranted) {
      state.votedFor = from;
      world.save({ votedFor: from });
    }
    world.send(from, { kind: 'RequestVoteReply', term, voteGranted });
  },`;

const handler = (name: string): RegExp => new RegExp(`${name}\\(.*?\\n  },`, 's');

/** Returns a file that is written up to `onRequestVote`. */
function attempt(reference: string): string {
  const later = ['onRequestVoteReply', 'onLeaderHeard'];
  const unfinished = later.reduce(
    (text, name) => text.replace(handler(name), `${name}() {\n    notWritten('${name}');\n  },`),
    reference,
  );
  return `import { notWritten } from '@weekend/protocol';\n${unfinished.replace(handler('onRequestVote'), firstAttempt)}`;
}

const browser = await launch();
const whole = await openWhole();
try {
  const page = await browser.newPage({ viewport: { width: 1366, height: 640 }, locale: 'en' });
  page.setDefaultTimeout(patience);
  await page.goto(`${whole.link}#/grade/election`);
  whole.save('election', attempt);
  for (const selector of ['text=Graded in', '.deciding', '.ran']) await page.locator(selector).first().waitFor();
  await page.screenshot({ path: join(root, 'docs/figures/workbench.png') });
} finally {
  await browser.close();
  await whole.stop();
}
