/** Stores which milestones passed in the last grade of each stage. */
import type { MilestoneCard, StageCard, WireGrade } from '../../server/http-types.ts';
import { store, stored } from './storage.ts';

const states: readonly MilestoneCard['state'][] = ['passed', 'failed', 'not-written'];

export function saveProgress({ stage, milestones }: WireGrade): void {
  const entries = milestones.map(({ id, passed, failure }) => {
    const failed = failure?.kind === 'not-written' ? 'not-written' : 'failed';
    return [`progress/${stage}/${id}`, passed ? 'passed' : failed];
  });
  store(Object.fromEntries(entries));
}

export function withProgress(card: StageCard): StageCard {
  const milestones = card.milestones.map((milestone): MilestoneCard => {
    const saved = stored.peek()[`progress/${card.stage}/${milestone.id}`];
    return { ...milestone, state: states.find((state) => state === saved) ?? 'not-graded' };
  });
  const earned = milestones.reduce((sum, { state, points }) => sum + (state === 'passed' ? points : 0), 0);
  const graded = milestones.some(({ state }) => state !== 'not-graded');
  return { ...card, milestones, graded, passed: earned === card.points.possible, points: { ...card.points, earned } };
}
