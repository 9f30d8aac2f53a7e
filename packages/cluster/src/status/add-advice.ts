/** Completes a problem with the advice that depends on the cluster's code. */
import { type PlainKey, t } from '@weekend/messages/t';
import type { ClusterConfig } from '../config/cluster-config.ts';
import { listOwnFiles } from '../config/cluster-lineup.ts';
import { adviseOnLostData } from '../lost-data.ts';
import type { Problem } from './problem.ts';

const suspicions: Partial<Record<Problem['kind'], PlainKey>> = {
  'no-answer': 'suspect-loop',
  'changing-leaders': 'suspect-mistake',
  behind: 'suspect-replication',
};

/** Suspects the student's code only if a node runs some of it. */
export function addAdvice(problem: Problem, config: ClusterConfig): Problem {
  const { kind, node = '', message } = problem;
  if (kind === 'lost-disk') return { ...problem, message: `${message} ${adviseOnLostData(config, node)}` };
  const hasOwnCode = (config.project?.containers ?? [config]).some(({ lineup }) => listOwnFiles(lineup).length > 0);
  return suspicions[kind] && hasOwnCode ? { ...problem, message: `${message} ${t(suspicions[kind])}` } : problem;
}
