/** The routes of `server/app.ts`, without those of the cluster. The grader and the code load on first use, because they are large. */

import { predictionKey } from '@weekend/workshop/steps';
import { Hono } from 'hono/tiny';
import { language } from '../../app/messages/words.ts';
import { progressVersion } from '../../app/pages/progress.ts';
import { parseStoryId } from '../../server/grades/story-id.ts';
import type { StageCard } from '../../server/http-types.ts';
import { Grades } from '../../server/live/grades.ts';
import { loadData } from '../data.ts';
import { texts } from '../texts.ts';
import { readPredictions, savePrediction } from '../work/predictions.ts';
import { stored } from '../work/storage.ts';
import { otherTabs, type TabMessage } from './other-tabs.ts';

export const events: EventTarget = new EventTarget();

function send(name: string, data: object): void {
  events.dispatchEvent(new MessageEvent(name, { data: JSON.stringify(data) }));
}

const grader = (): Promise<typeof import('./grades.ts')> => import('./grades.ts');

const listCode = async (): Promise<object> => (await import('./list-code.ts')).listCode();

const student = (): Promise<typeof import('./student.ts')> => import('./student.ts');

/** A first visit loads neither the record's rules nor the stubs. */
const loadCards = async (): Promise<readonly StageCard[]> =>
  Object.keys(stored.peek()).length === 0
    ? loadData(`cards/${language.peek()}`)
    : (await (await student()).openStore()).cards();

const grades = new Grades(
  {
    language: () => language.peek(),
    stages: loadCards,
    grade: async (...args) => (await grader()).gradeStage(...args),
  },
  (event) => send('grade', event),
);

// Another tab has changed the record. Its keystrokes change only `exercises/` and `edited/`.
addEventListener(
  'storage',
  ({ key }) => /:(grades|skipped|endings|hints)\//.test(key ?? '') && progressVersion.value++,
);
otherTabs.onmessage = async ({ data }: MessageEvent<TabMessage>) => {
  if (data.kind === 'graded' && !grades.standing(data.grade.stage).running)
    void grades.start(data.grade.stage, 'saved', async () => (await grader()).showGrade(data));
  send('code', await listCode());
};

export const routes: Hono = new Hono().basePath('/api');

routes.onError((error, c) => c.json({ ok: false, message: `${texts.peek().notLoaded} (${error.message})` }, 500));
// This backend reads the language of the page directly.
routes.post('/language/:language', (c) => c.body(null, 204));
routes.get('/stages', async (c) => c.json(await loadCards()));
routes.post('/endings/:name/:how', async (c) => {
  const ok = await (await student()).closeEnding(c.req.param('name'), c.req.param('how'));
  return c.json({ ok, message: '' });
});
// Only the site has this route. With a terminal, `weekend catch-up` skips a stage.
routes.post('/skip/:stage', async (c) => {
  const { stages, dispatch } = await (await student()).openStore();
  const stage = stages.find(({ name }) => name === c.req.param('stage'));
  if (!stage) return c.notFound();
  dispatch({ kind: 'skipped', stages: [stage] });
  return c.json({ ok: true, message: '' });
});
routes.get('/book/:language', async (c) => c.json(await loadData(`book/${c.req.param('language')}`)));
routes.get('/ending/:language', async (c) => c.json(await loadData(`ending/${c.req.param('language')}`)));
routes.get('/task/:stage/:language', async (c) =>
  c.json(await loadData(`task/${c.req.param('stage')}.${c.req.param('language')}`)),
);
routes.get('/welcome', async (c) => c.json(await loadData('welcome')));
routes.get('/goals/:stage', async (c) => c.json(await loadData(`goals/${c.req.param('stage')}`)));
routes.get('/code', async (c) => c.json(await listCode()));
routes.get('/instrumented/:stage', async (c) =>
  c.json(await (await import('./list-code.ts')).instrumentCode(c.req.param('stage'))),
);
routes.get('/grade/:stage', async (c) => {
  const { grade, ...standing } = grades.standing(c.req.param('stage'));
  return c.json({ ...standing, grade: grade && (await grader()).lastGrade(grade.stage) });
});
routes.post('/grade/:stage', async (c) => {
  const begin = c.req.query('begin');
  if (begin) await (await grader()).beginStep(c.req.param('stage'), begin);
  void grades.start(c.req.param('stage'), 'asked');
  otherTabs.postMessage({ kind: 'saved' } satisfies TabMessage);
  send('code', await listCode());
  return c.json({ ok: true, message: '' }, 202);
});
routes.on(['GET', 'POST'], '/hint/:stage/:milestone', async (c) => {
  const { stage, milestone } = c.req.param();
  return c.json(await (await student()).openHints(stage, milestone, c.req.method === 'POST' ? 1 : 0));
});
routes.get('/predictions', (c) => c.json(readPredictions()));
routes.post('/predictions/:stage/:milestone/:choice', (c) => {
  const { stage, milestone, choice } = c.req.param();
  savePrediction(predictionKey(stage, milestone), choice);
  return c.json({ ok: true, message: '' });
});
routes.get('/story/:id', async (c) => {
  const question = parseStoryId(c.req.param('id'));
  const story = question && (await (await grader()).repeatRun(question));
  return story ? c.json(story) : c.notFound();
});
routes.post('/calls', async (c) => c.json(await (await grader()).repeatCalls(await c.req.json(), c.req.raw.signal)));
