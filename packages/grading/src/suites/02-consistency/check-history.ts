/** Checks what the clients of a run have seen. */

import { type History, type KvInput, type KvOutput, kvModel, type Operation, type Verdict } from '@weekend/checkers';
import type { Shape } from '@weekend/protocol';
import type { CheckFailed } from '../../check.ts';
import { check, failure } from './check.ts';
import { type Cluster, valuesOf } from './replica-cluster.ts';
import type { Violation } from './texts/violations.en.ts';

type KvHistory = History<KvInput, KvOutput>;

/** A consistency checker, such as `linearizable`. */
type Checker = (history: KvHistory, model: typeof kvModel) => Verdict;

export function checkConsistency(history: KvHistory, checker: Checker): void {
  const failed = findInconsistency(history, checker);
  if (failed) throw failed;
}

export function findInconsistency(history: KvHistory, checker: Checker): CheckFailed | undefined {
  const verdict = checker(history, kvModel);
  if (verdict.kind === 'unknown') throw new Error(`Cannot check this run: ${verdict.words}`);
  if (verdict.kind === 'ok') return undefined;
  const { rule, operations } = verdict.evidence;
  return failure('inconsistent-history', {
    violation: rule as Violation,
    operations: operations.map((index) => formatOperation(history[index] as Operation<KvInput, KvOutput>)),
  });
}

/** Returns, for example, `c1 [3, 4] get x → "a"`. */
function formatOperation({ process, input, call, completion }: Operation<KvInput, KvOutput>): string {
  const { kind, key } = input;
  const request = kind === 'put' ? `put ${key}=${JSON.stringify(input.value)}` : `${kind} ${key}`;
  if (completion.kind !== 'ok') return `${process} [${call}, …] ${request} (${completion.kind})`;
  const result = kind === 'get' ? ` → ${JSON.stringify(completion.output)}` : '';
  return `${process} [${call}, ${completion.at}] ${request}${result}`;
}

/** Checks that every request has a reply, except requests to dead replicas. Call this when all messages have arrived. */
export function checkAllAnswered<S extends Shape>({ pendingRequest, sim }: Cluster<S>): void {
  for (const request of pendingRequest)
    check(request.answer !== undefined || !sim.isUp(request.node), 'no-reply', valuesOf(request, 'all-arrived'));
}

/** Checks that all replicas return the same value for each key. Call this when all messages have arrived. */
export function checkReplicasAgree<S extends Shape>(cluster: Cluster<S>, keys: readonly string[]): void {
  for (const key of keys) {
    const reads = cluster.sim.nodes.map((node) => cluster.get(node, key));
    const [first, ...others] = reads.map((read) => ({
      node: read.node,
      value: JSON.stringify(cluster.answered(read, 'reads-own-copy')),
    }));
    const other = others.find(({ value }) => value !== first?.value);
    if (first && other) throw failure('copies-differ', { key, ...first, other: other.node, otherValue: other.value });
  }
}
