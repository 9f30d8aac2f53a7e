/** Why a replica must give a certain reply, in English. Each text continues the word "because". */
import { fillTemplate } from '@weekend/protocol/placeholders';

const reasons = {
  // The state of the replica
  'all-arrived': 'all messages have arrived, so there is nothing left to wait for',
  'update-arrived': 'the write of {expected} has had time to reach {node}',
  'written-here': 'a client wrote {expected} at {node}',
  'written-last': 'the last write of {key} was {expected}. The test has delivered all messages',
  'never-written': 'no client has written this key',
  deleted: 'a client has deleted {key} by writing null',
  'empty-string': 'a client wrote the empty string, which is a normal value',
  'separate-keys': 'no client has written {key}. A write of another key must not change {key}',
  'not-received': 'no message about the write of {key} has reached {node}',
  'old-copy': '{expected} is the last write. The message of an older write arrived twice, and must count only once',
  'counts-once': '{expected} is the last write. A message that arrived twice must not block this write',

  // Replies without waiting
  'accepts-writes': 'a replica accepts a write without waiting for the others',
  'reads-own-copy': 'a replica reads its own copy without waiting for the others',

  // Gossip
  'older-version': '{expected} is the last write. Late gossip with an older version must not replace it',
  'deletion-newer':
    'the newest write of {key} is null, a deletion. A deletion must win against older values on every replica',
  'passed-on':
    'a client wrote {expected} at a replica that has no direct connection to {node}. The replicas in between must forward this write',
  'gossip-repeats':
    'gossip must repeat every write. The test dropped the messages of the first 500 ms, and delivered all later messages',
  'writer-knew-a': '{expected} is the last write. A new write must get a higher `time` than the stored version',
  'higher-time': 'the version with {expected} has the higher `time`',
  'newest-write': '{expected} is the newest write of {key}',

  // Causality and sessions
  'cause-missing': 'the write of {found} depends on an earlier write. That earlier write has not reached {node} yet',
  'cause-arrived': '{node} should now have the write of {expected} and all writes that it depends on',
  independent: 'the write of {expected} depends on no other write',
  'client-saw-more': '{client} has already seen a write that has not reached {node} yet',
  'client-saw-no-more': '{node} has received every write that {client} has seen',
  'served-once': '{expected} is the last write. An earlier Put had to wait at {node}, and must run only once',

  // Numbered writes
  'not-applied-here': '{node} has not applied this write yet',
  'new-write': 'this Put is a new write. No earlier write has both the same `client` and the same `id`',
  'applied-here': 'n1 has applied the write and does not wait for n2',
  disconnected: 'no message reaches n2, so it still has the old value',
  'highest-number': '{expected} is the write with the highest number. The 40 writes reached {node} in reverse order',

  // Primary and backup
  'serves-clients': '{node} is the primary of the newest view',
  'no-backup': '{node} has no backup and must not wait for a confirmation',
  'backup-behind': 'the backup n2 is still missing this write or an earlier write',
  confirmed: 'the write of {expected} has finished',
  refused: 'a refused write has no effect',
  'older-view': '{node} is in view 2 and must ignore messages of view 1',
  reordered: 'all writes have reached the backup n2. They arrived in reverse order',
  'confirmations-arrived': 'all confirmations of the backup n2 have arrived',
  'backup-order':
    '{expected} is the last write. With another value at {node}, {key} changes when the backup takes over',
  'confirmed-before-view': 'the write of {expected} had finished before the old primary n1 crashed',

  // Histories
  'some-order': 'the operations have a valid order that follows their times',
  'no-order': 'no order of the operations both follows their times and explains all results',
  'nothing-happened': 'an empty history is always possible',
  'null-at-first': 'the register contains `null` at first',
  'value-never-written': 'a read returns a value that no operation has written',
  'value-written': 'the read returns the value that was written last',
  'write-had-ended': 'the last write had ended before the read began. So the read must return the value of that write',
  'no-way-back': 'a later read must not return an older value',
  'overlap-in-any-order':
    'operations that overlap in time can take effect in any order. One of these orders explains every read',
  'equal-times-overlap':
    'one operation ends exactly when the other starts. So they overlap and can take effect in any order',
  'read-had-ended': 'the read had ended before the write began',
  'effect-can-be-late':
    'a write that timed out can take effect at any later time, for example just before the last read',
  'effect-can-be-missing': 'a write that timed out may never take effect',
  'effect-only-once':
    'each write takes effect only once. So after "a" was read, only a new write can change the value or bring "a" back',
  'result-unknown': 'a read without a result does not matter',
  'cas-can-have-set': 'a `cas` that timed out can still have written its value',
  'cas-cannot-have-set': 'the register never contained "b", so the `cas` wrote nothing',
  'failed-has-no-effect': 'a failed operation changes nothing. A read can never see its value',
  'cas-sets': 'the register contained the expected value, so the `cas` writes the new one',
  'cas-does-not-set': 'the register contained another value, so the `cas` writes nothing',
  'only-one-finds-null': 'only one of the two can find `null`',
  'one-after-another': 'they can take effect one after another',
  'order-exists': 'this order explains all results: write "b", read "b", write "a", read "a"',
  'order-of-reads': 'the writes can take effect in the order of the reads',
  'different-types': 'the writes of 1 and "1" overlap, so either one can be the last',
  'written-again': '"a" was written again',
} as const;

export type Reason = keyof typeof reasons;

export const because = (reason: Reason, values = {}): string => fillTemplate(reasons[reason], values);
