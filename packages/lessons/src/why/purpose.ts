/** Says what each rule is for. In stages 03 to 05, a mistake has the purpose of its milestone, unless it is listed here. */
import type { Language, Mistake } from '@weekend/grading/texts';
import { isRaftStage, type RaftStage } from '../game/stages.ts';
import { stageTexts } from '../stages/texts.ts';
import { translate } from '../texts/translate.ts';

export { isRaftStage };

export type Purpose = 'safety' | 'progress' | 'speed' | 'convention';

/** Ids, separated by white space. */
type IdsByPurpose = Readonly<Record<Purpose, string>>;

export const milestonePurposes: Readonly<Record<RaftStage, IdsByPurpose>> = {
  election: {
    safety: 'newer-term one-vote-a-term up-to-date-log majority survives-crashes random-faults',
    progress: 'stand-for-election yields-to-the-leader election-timer elects-and-stays',
    speed: 'pre-vote',
    convention: '',
  },
  'log-replication': {
    safety: `leader-appends consistency-check appends-what-is-new follower-commits unordered-messages commits-by-majority
      only-its-own-term random-faults`,
    progress: 'sends-what-is-missing repairs-logs',
    speed: 'message-overhead small-saves fast-backtracking',
    convention: '',
  },
  'kv-store': {
    safety: `compare-and-set answered-when-applied exactly-once same-state-machine leadership-lost confirmed-reads
      new-leader-reads default-reads stale-read-story histories five-nodes transactions`,
    progress: '',
    speed: '',
    convention: 'indexes lists-and-deletes stale-reads',
  },
};

export const mistakePurposes: Readonly<Record<RaftStage, IdsByPurpose>> = {
  election: {
    safety: `two-leaders no-own-vote vote-not-saved wrong-request vote-granted second-vote outdated-leader
      refused-but-saved`,
    progress: `majority-ignored vote-not-granted no-timer no-leader too-many-steps reply-to-wrong-node old-vote-kept
      old-vote-saved timer-restarted timeout-too-long nodes-not-asked reply-with-wrong-term
      unknown-leader wrong-leader`,
    speed: 'asked-after-refusal won-again repeated-request-refused candidate-gave-up',
    convention: 'asked-itself two-replies refusal-not-sent',
  },
  'log-replication': {
    safety: 'wrong-sender wrong-previous-entry wrong-entries wrong-leader-commit entry-with-new-term old-reply-counted',
    progress: `no-reply wrong-refusal entry-never-sent majority-not-committed commit-not-announced
      older-entries-not-committed no-leader too-many-steps not-committed-everywhere reply-to-wrong-node conflict-not-before
      no-append-entries no-heartbeat-timer election-data-changed refused-after-other-vote`,
    speed:
      'commit-delayed entries-sent-again too-many-entries too-many-messages conflict-with-wrong-term reply-with-wrong-term',
    convention: 'sent-to-no-peer',
  },
  'kv-store': {
    safety: `not-linearizable write-not-visible not-refused index-not-higher key-missing key-unexpected
      wrong-pair-field wrong-after-snapshot wrong-reply wrong-value outdated-value uncommitted-value read-without-majority
      repetition-executed different-reply-to-copy result-of-other-write follower-appended`,
    progress: `no-reply not-a-reply too-many-steps later-reads-delay-earlier wrong-request-id no-leader no-election
      no-service expired-session wrong-leader-named no-result-after-snapshot`,
    speed: 'question-for-each-read',
    convention: `wrong-index index-decreased wrong-write-index wrong-known-leader wrong-last-contact several-replies`,
  },
};

/** The mistakes that all three stages share. */
const sharedPurposes: IdsByPurpose = {
  safety: 'stored-twice shared-between-nodes foreign-field foreign-message too-few-voters',
  progress: `threw threw-elsewhere no-receiver commit-beyond-log invalid-entry invalid-message too-many-effects role-replaced
    wrong-type wrong-result-type foreign-timer client-without-reply member-stays-behind`,
  speed: '',
  convention:
    'not-deterministic not-plain-data async-handler returned-value too-much-data sandbox-limit unreadable-value',
};

/** The mistakes whose values can show that the code broke a rule with another purpose. */
const specialCases: Readonly<Record<string, (values: Record<string, unknown>) => Purpose | false>> = {
  'wrong-request': ({ field }) => field === 'candidateId' && 'progress',
  'two-replies': ({ reason }) => reason !== undefined && 'safety',
  'entry-never-sent': ({ overcounted }) => overcounted !== undefined && 'safety',
  'election-data-changed': ({ field }) => (field === 'vote' || field === 'term') && 'safety',
  'foreign-field': ({ name }) => (name === 'kv.writes' || name === 'kv.reads') && 'progress',
  'not-deterministic': ({ field }) => String(field).startsWith('state.kv.machine') && 'safety',
  'wrong-sender': ({ append, term }) => Object(append).term === term && 'progress',
  'commit-index-decreased': ({ followsRule5 }) => followsRule5 === true && 'convention',
  'wrong-commit-index': ({ found, expected }) => Number(found) < Number(expected) && 'progress',
  'wrong-reply': ({ expected }) => String(expected).startsWith('read') && 'progress',
};

/** Returns undefined for the other stages. */
export function purposeOf(stage: string, milestone: string, mistake?: Mistake): Purpose | undefined {
  if (!isRaftStage(stage)) return undefined;
  const ofMilestone = find(milestonePurposes[stage], milestone);
  if (!mistake) return ofMilestone;
  const { id, values } = mistake;
  const special = specialCases[id]?.(values as Record<string, unknown>);
  return special || (find(mistakePurposes[stage], id) ?? find(sharedPurposes, id) ?? ofMilestone);
}

type Failed = { stage: string; milestone?: string; mistakeId?: string | undefined };

/** Says what a rule prevents. A mistake with another purpose than its milestone gets only the general sentence. */
export function describeRule(
  { stage, milestone = '', mistakeId }: Failed,
  purpose: Purpose,
  language: Language,
): string {
  const isTypical = purpose === purposeOf(stage, milestone);
  const prevented = isTypical ? describePrevented(stage, milestone, language, mistakeId) : undefined;
  return prevented ?? translate(language, ({ purposes }) => purposes[purpose]);
}

/** Says what a milestone's rule prevents. Returns undefined for a mistake that any handler can make, because it breaks another rule. */
export const describePrevented = (
  stage: string,
  id: string,
  language: Language,
  mistake?: string,
): string | undefined =>
  mistake && find(sharedPurposes, mistake) ? undefined : stageTexts[stage]?.[language].prevents[id];

const find = (table: IdsByPurpose, id: string): Purpose | undefined =>
  (Object.keys(table) as Purpose[]).find((purpose) => table[purpose].split(/\s+/).includes(id));
