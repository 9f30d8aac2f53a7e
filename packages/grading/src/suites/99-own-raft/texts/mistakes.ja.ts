/** The Japanese texts of the mistakes of stage 99. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import { limits } from '../limits.ts';
import type { mistakes as en, Loss } from './mistakes.en.ts';

const lossHint = ({ node, isRestart }: Loss): string =>
  isRestart
    ? `${node} は再起動して、ログのリクエストを失いました。ログを変えるすべてのイベントで、それを保存していますか。\`start\` は \`saved\` からそれを読んでいますか。`
    : `${node} は、リーダーが同じ位置に持っているリクエストを削除しました。メッセージが短いときや遅れて届いたとき、食い違いがなければ、フォロワーは後ろのエントリを残していますか。`;

const aheadHint = (node: string): string =>
  `${node} のタームは、リーダーのタームより新しくなっています。リーダーが退くように、古いタームのメッセージにも返信していますか。`;

const commitHint = (isLeader: boolean, loss: Loss | null): string =>
  loss
    ? lossHint(loss)
    : isLeader
      ? 'リーダーは、どの複製を数えましたか。今のタームの返信だけを数え、前のタームで知ったことは忘れていますか。フォロワーの返信は、リーダーと一致するエントリだけを報告していますか。'
      : 'フォロワーは、古いタームのメッセージや、直前のエントリのタームが自分のログと違うメッセージを断っていますか。食い違うエントリを置き換え、このメッセージで確認できた所までだけをコミットしていますか。';

export const mistakes: MistakesTranslation<typeof en> = {
  'inspect-threw': ({ node, error }) => ({
    found: `${node} の \`inspect\` がエラーを投げました：${error}。`,
    expected: 'どのハンドラー呼び出しの後でも `View` を返します。',
    hint: '`inspect` は、どの役割でも、ログが空でも、リクエストのないエントリがあっても動きますか。',
  }),
  'wrong-view': ({ node, field, value }) => ({
    found: `\`inspect\` が返した ${node} の \`View\` では、\`${field}\` が \`${value}\` です。`,
    expected: '整数、真偽値、そしてクライアントが送ったままのリクエストの配列 2 つです。',
    hint: '`inspect` は 4 つのフィールドをすべて返していますか。エントリからリクエストを取り出し、リクエストのないエントリは飛ばしていますか。',
  }),
  'committed-not-in-log': ({ node, request, position }) => ({
    found: `${request} は、${node} のコミット済みリクエストの ${position} 番目にありますが、ログのその位置にはありません。`,
    expected: '`committed` は `log` の先頭部分です。',
    hint: '`inspect` は、2 つのリストを同じエントリから作っていますか。それとも、このイベントがコミット済みのエントリを削除しましたか。',
  }),
  'term-decreased': ({ node, before, term, isRestart }) => ({
    found: `${node} はターム ${before} でメッセージを送りましたが、今はターム ${term} です。`,
    expected: 'タームは、再起動の後でも減りません。',
    rule: 'Raft §5.1; Figure 2',
    hint: isRestart
      ? `${node} は、タームを変えたイベントでそれを保存しましたか。\`start\` は \`saved\` からそれを読んでいますか。`
      : 'メッセージのタームが古くても、そのタームを取り込んでいませんか。',
  }),
  'leader-without-majority': ({ node, term, nodes, size }) => ({
    found: `${node} がターム ${term} のリーダーになりました。${size} ノードのうち、このタームに達したのは ${nodes} だけです。`,
    expected: 'リーダーは、自分のタームで過半数の票を得ています。',
    rule: 'Raft §5.2',
    hint: '候補者は、今のタームの賛成票だけを、ノードごとに 1 回だけ数えていますか。自分を含む全ノードの半分より多い票を求めていますか。',
  }),
  'leads-newer-term': ({ node, term }) => ({
    found: `リーダー ${node} はターム ${term} に移りましたが、リーダーのままです。`,
    expected: 'ノードがリーダーになるのは、自分が選挙に勝ったタームだけです。',
    rule: 'Raft §5.1',
    hint: 'リーダーは、タームが変わったら必ずフォロワーになりますか。',
  }),
  'two-leaders': ({ node, other, term, restarted }) => ({
    found: `${other} と ${node} の両方が、ターム ${term} のリーダーになりました。`,
    expected: '1 つのタームのリーダーは 1 つ以下です。',
    rule: 'Election Safety (Raft Figure 3)',
    hint: restarted
      ? `${restarted} はこのタームで再起動しました。その前と後の両方で投票しましたか。自分への票も含めて票を保存し、\`start\` で読んでいますか。`
      : '自分への票も含めて、このタームで 2 回投票したノードはありますか。なければ、候補者が反対票、古い票、重複した票を数えたり、ちょうど半分の票で足りるとしたりしていませんか。',
  }),
  'commit-without-majority': ({ node, request, position, isLeader, loss, nodes, size }) => ({
    found: `${node} は ${request} を ${position} 番目としてコミットしました。${size} ノードのうち、その位置に持っているのは ${nodes} だけです。`,
    expected: 'リクエストは、過半数が保存してからコミットします。',
    rule: 'Raft §5.3',
    hint: commitHint(isLeader, loss),
  }),
  'commits-differ': ({ node, request, position, isLeader, loss, other, earlier }) => ({
    found: `${node} は ${position} 番目に ${request} をコミットしていますが、${other} はそこに ${earlier} をコミットしました。`,
    expected: 'すべてのノードが、同じリクエストを同じ順にコミットします。',
    rule: 'State Machine Safety (Raft Figure 3)',
    hint: commitHint(isLeader, loss),
  }),
  'commit-lost': ({ node, other, request, cause, nodes, size }) => ({
    found: `${other} がコミットした ${request} を、${node} が失いました。${size} ノードのうち、まだその位置に持っているのは ${nodes} だけです。`,
    expected: 'コミット済みのリクエストは、過半数のログに残ります。',
    rule: 'Raft §5.3; Figure 2',
    hint: {
      restart: lossHint({ node, isRestart: true }),
      leader:
        '削除したエントリは、本当にメッセージのエントリと食い違っていましたか。メッセージが短いとき、遅れて届いたとき、古いタームのものであるとき、フォロワーは後ろのエントリを残していますか。',
      other: `このイベントは、今のタームのリーダーからのメッセージではありません。${node} は、古いタームから届いたエントリを断っていますか。`,
    }[cause],
  }),
  'leader-without-commit': ({ node, term, request, other, isOld }) => ({
    found: `${node} はターム ${term} のリーダーですが、そのログでは、${other} がコミットした位置に ${request} がありません。`,
    expected: 'リーダーは、自分のタームまでにコミットされたリクエストをすべて持っています。',
    rule: 'Leader Completeness (Raft Figure 3)',
    hint: isOld
      ? `${other} がこのリクエストをコミットしたのは、それがログに入ったタームより後のタームです。その後のタームのエントリは、過半数にありましたか（§5.4.2、Figure 8）。あったなら、${node} はなぜ票を得られましたか（§5.4.1）。`
      : `このリクエストを持つノードは、${node} に投票しましたか。投票するノードは、まず最後のエントリのタームを比べ、それが同じときだけ長さを比べていますか（§5.4.1）。候補者は、自分のタームの賛成票だけを数えていますか。`,
  }),
  'wrong-reply': ({ node, request, seq, reply }) => ({
    found: `${node} は ${request} に \`${reply}\` と答えました。`,
    expected: `get には文字列か null を持つ \`Value\`、書き込みには \`Done\`、または \`NotLeader\` を返します。\`seq\` は ${seq} です。`,
    rule: 'Raft §8',
    hint: 'これは別のリクエスト、たとえばログでこのリクエストを置き換えたものへの返信ではありませんか。存在しないキーには null を返していますか。',
  }),
  'done-before-commit': ({ node, request, isInLog }) => ({
    found: `${node} は ${request} に \`Done\` と答えましたが、このリクエストはどのノードの \`committed\` にもありません。`,
    expected: '`Done` は、コミットの後にだけ返します。',
    rule: 'Raft §5.3',
    hint: isInLog
      ? 'ノードは、このエントリのコミットを待っていますか。`inspect` は、最後のコミット済みエントリも含めていますか。'
      : `このリクエストは ${node} のログにありません。クライアントがそのインデックスを待っている間に、別のリーダーのエントリに置き換えられましたか。それとも、繰り返されたリクエストと取り違えていますか。`,
  }),
  'applied-twice': ({ node, request, value, write }) => ({
    found: `${node} は ${request} に ${value} と答えました。これは、${write} などの繰り返された書き込みが、もう一度反映されたときの値です。`,
    expected: '書き込みは、ログに 2 回あっても 1 回だけ反映されます。',
    rule: 'Raft §8',
    hint: 'エントリを適用するとき、ノードは、このリクエストや同じ `client` の後のリクエストを適用済みだと、どうやって知りますか。`from` のアドレスは、試行のたびに変わります。',
  }),
  'wrong-value': ({ node, request, value, newest }) => ({
    found: `${node} は ${request} に ${value} と答えましたが、コミット済みの書き込みでは、このキーはその値になりません。`,
    expected: `コミット済みの書き込みを、順に 1 回ずつ適用した結果です。最新の値は ${newest} です。`,
    rule: 'Linearizability (Raft §8)',
    hint: 'ノードは、コミット済みの書き込みだけを、飛ばさず、1 回ずつ適用していますか。append は、存在しないキーを空として扱っていますか。これは別のリクエストへの返信ではありませんか。',
  }),
  'stale-read': ({ node, request, value, write, cause }) => ({
    found: `${node} は ${request} に、${write} より前の値 ${value} を答えました。この get が届く前に、クライアントはもっと新しい結果を受け取っていました。`,
    expected: 'get は、届く前に応答された書き込みと、届く前に読まれた書き込みをすべて反映します。',
    rule: 'Linearizability (Raft §8)',
    hint: {
      outdated: `${node} は最新のリーダーではありません。答える前に、過半数がまだ自分に従っていることを確かめていますか。数える返信はどれも、このタームで、get が届いた後に送ったメッセージへの返信ですか。`,
      'not-committed': `${node} は最新のリーダーですが、この書き込みがコミット済みだとまだ知りません。get に答える前に、自分のタームでのコミットを待っていますか。`,
      'not-applied': `${node} はこの書き込みをコミットしています。値を読んだとき、書き込みは適用済みでしたか。繰り返されたリクエストとして飛ばしていませんか。これは別のリクエストへの返信ではありませんか。`,
    }[cause],
  }),
  'empty-value': ({ node, request, write }) => ({
    found: `${node} は ${write} をコミットしているのに、${request} に null と答えました。`,
    expected: '空の文字列です。null になるのは、存在しないキーだけです。',
    hint: '`||` や `if (value)` を使っていませんか。そこでは、空の文字列は偽になります。',
  }),
  'inherited-key': () => ({
    found: '存在しないキー `constructor` の get が、null を返しません。',
    expected: 'ほかの存在しないキーと同じく、null です。',
    hint: 'どの `{}` も、`constructor` などのプロパティを継承しています。`Object.hasOwn` を使うか、キーに接頭辞を付けてください。',
  }),
  'no-leader': ({ node, ms, nodes, cause, hasNoTimer, isAhead }) => ({
    found: `障害のない ${ms / 1000} 秒の間に、${nodes} は、交代しないリーダーを決められませんでした。`,
    expected: 'リーダーが 1 つ決まり、動いているすべてのノードがそのタームを知っています。',
    rule: 'Raft §5.2',
    hint: {
      silence:
        'ピアからメッセージを受け取ったノードがありません。`start` はタイマーをセットしていますか。そのタイマーが切れたとき、ノードは何を送りますか。',
      votes:
        '選挙に負けた後も含めて、どの役割でもタイマーが動いていますか。新しいタームでは、また投票できますか。候補者は自分の票を数えていますか。',
      logs: '最も新しいログを持つノードには、そのログのほうが短くても、動いているすべてのノードが投票しますか（§5.4.1）。そのノードの選挙タイマーは、まだ動いていますか。新しいリーダーはハートビートを送っていますか。',
    }[cause],
    ...(isAhead && { hint: aheadHint(node) }),
    ...(hasNoTimer && {
      hint: `${node} には動いているタイマーがないので、タイムアウトで選挙を始められません。タイマーは 1 回しか切れません。\`start\`、選挙を始めるとき、リーダーでなくなるときに、セットしていますか。`,
    }),
  }),
  'timeout-limit': ({ min, max }) => ({
    found: `クラスターに、交代しないリーダーがいません。メッセージなしで 40 回起動したところ、ノードは ${min}〜${max} ms 後に最初の選挙を始めました。`,
    expected: `選挙タイムアウトは ${limits.minTimeout}〜${limits.maxTimeout} ms の間で、幅が ${limits.timeoutRange} ms 以上の範囲から選びます。`,
    rule: '課題の制限、Raft §5.2',
    hint: 'ノードは毎回、新しいタイムアウトをランダムに選んでいますか。`world.setTimer(name, min, max)` でそれができます。',
  }),
  'leader-changes': ({ node, leader, silence }) => ({
    found:
      node === leader
        ? `障害がないのに、リーダー ${leader} の役割かタームが変わりました。`
        : `障害がないのに、${node} がリーダー ${leader} のタームを離れました。${leader} からの最後のメッセージの ${silence} ms 後でした。`,
    expected: `リーダーは交代しません。ハートビートは ${limits.maxHeartbeat} ms 以下の間隔で、最短の選挙タイムアウトの間に 2 回以上送ります。`,
    rule: 'Raft §5.2',
    hint:
      node === leader
        ? '当選した後も、選挙タイマーが選挙を始めていませんか。'
        : silence > limits.maxHeartbeat + 10
          ? 'リーダーは、すべてのピアに十分な頻度でハートビートを送っていますか。タイマーは 1 回しか切れません。セットし直していますか。'
          : 'リーダーからメッセージを受け取ったら、そのエントリを断る場合でも、同じタームの候補者でも、選挙タイマーをセットし直していますか。',
  }),
  'no-heartbeat': ({ node, leader, silence }) => ({
    found: `リーダー ${leader} が ${silence} ms の間 ${node} に何も送らず、${node} が選挙を始めました。`,
    expected: `返信しないフォロワーも含めて、どのフォロワーにも ${limits.maxHeartbeat} ms 以下の間隔でメッセージを送ります。`,
    rule: 'Raft §5.2',
    hint: 'ハートビートは、返信のないフォロワーを飛ばしていませんか。リクエストを全フォロワーには送らないのに、そのたびにタイマーをセットし直していませんか。',
  }),
  'no-answer': ({ node, ms, request, reached, loss }) => ({
    found: `${node} は障害のない ${ms / 1000} 秒の間リーダーでしたが、どの試行にも 1 秒以内に答えませんでした。最後の試行は ${request} です。`,
    expected: '過半数が動いていて互いにつながっているので、応答を返します。',
    rule: 'Raft §5.3, §8',
    hint: {
      node: `このリクエストは ${node} のログにありません。リーダーはリクエストをどう扱いますか。前に見たことのあるリクエストではどうですか。`,
      get: 'この get はログにありません。リーダーはそれをどう扱いますか。ログを通さない設計なら、get は何を待っていますか。それは、新しい書き込みがなくても起こりますか。',
      log: loss
        ? lossHint(loss)
        : `このリクエストは ${node} のログにありますが、コミットされていません。リーダーは、断られたら前に戻り、失われたエントリを再送していますか。自分の複製も数えていますか。フォロワーの返信は、リーダーと一致するエントリだけを報告していますか。`,
      long: `${node} は、値が ${limits.maxValue} 文字のこのリクエストをコミットしていません。短いリクエストには応答がありました。メッセージの大きさを制限している場合でも、エントリを少なくとも 1 つは入れていますか。`,
      commit: `${node} はこのリクエストをコミットしています。繰り返されたリクエストの場合も、エントリを適用して送信元に返信していますか。`,
    }[reached],
  }),
  'no-second-answer': ({ node, ms, request }) => ({
    found: `${request} は応答済みです。その後クライアントが ${ms / 1000} 秒の間再送しましたが、リーダー ${node} は 1 秒以内に答えませんでした。`,
    expected: '最初の応答は失われることがあるので、もう一度応答します。',
    hint: 'リーダーは、適用済みのリクエストに何を返信しますか。',
  }),
  'old-address': ({ node, request }) => ({
    found: `リーダー ${node} は ${request} を受け取りましたが、応答は、そのクライアントの以前のアドレスに送られました。`,
    expected: 'クライアントのアドレスは試行のたびに変わるので、応答は `from` に送ります。',
    hint: 'クライアントのアドレスを覚えておく場合、繰り返されたものも含めて、どのリクエストでもそれを更新していますか。',
  }),
  'no-reply': ({ node, request, ms }) => ({
    found: `フォロワー ${node} は ${request} を受け取りましたが、障害なく ${ms / 1000} 秒たっても、クライアントに返信がありません。`,
    expected: 'リクエストの `seq` を付けて、`NotLeader` か応答を返します。',
    hint: 'フォロワーは、リクエストに返信していますか。リクエストを転送する場合、応答はクライアントのアドレスに届きますか。',
  }),
  'stays-behind': ({ node, leader, ms, count, all, hasAll, isAhead, loss }) => ({
    found: `リーダー ${leader} のもとで障害なく ${ms / 1000} 秒たっても、${node} がコミットしたリクエストは ${all} 個のうち ${count} 個です。`,
    expected:
      '動いているすべてのノードが、すべてのコミットを知ります。遅れたフォロワーに対して、リーダーはハートビートごとに 1 エントリ以上戻るか進みます。',
    rule: 'Raft §5.3',
    hint: isAhead
      ? aheadHint(node)
      : hasAll
        ? `${node} のログには、これらのリクエストがすべてあります。エントリのないハートビートでも、コミットインデックスは上がりますか。`
        : loss
          ? lossHint(loss)
          : `${node} のログには、これらのリクエストがそろっていません。リーダーは、断られたら前に戻り、新しいリクエストがなくても、失われたエントリを再送していますか。フォロワーは、食い違うエントリを置き換えていますか。その返信は、リーダーと一致するエントリだけを報告していますか。`,
  }),
  'endless-events': ({ isTimer, max }) => ({
    found: `ノードの${isTimer ? 'タイマー' : 'メッセージのやり取り'}が止まりません。1 秒間のハンドラー呼び出しが ${max} 回を超えました。`,
    expected: `呼び出しは 1 秒に ${max} 回以下で、タイマーは ${limits.minTimer} ms 以上です。`,
    rule: '課題の制限',
    hint: isTimer
      ? 'このタイマーには、どの待ち時間を渡していますか。'
      : '相手にもう何も必要ないときでも、返信のたびに新しいメッセージを送っていませんか。返信に返信していませんか。',
  }),
  'slow-writes': ({ ms, count, max }) => ({
    found: `20 回の書き込みを順に行うと、${ms} ms と ${count} 個のメッセージが必要でした。`,
    expected: `800 ms 以下で、メッセージは ${max} 個以下です。`,
    hint:
      ms > 800
        ? '新しいエントリやその応答が、タイマーを待っていませんか。'
        : 'フォロワーに何も新しいことを伝えないメッセージはどれですか。リーダーは、どのくらいの頻度でハートビートを送りますか。',
  }),
  'wrong-compacted': ({ node, value, count }) => ({
    found: `${node} は \`compacted=${value}\` です。これまでにノードの \`committed\` に入ったリクエストは ${count} 個です。`,
    expected:
      '削除したリクエストの数で、最初は 0 です。スナップショットが置き換えるのは、コミット済みのリクエストだけです。',
    rule: 'Raft §7',
    hint: '`compacted` は、独自のエントリを除いて、リクエストだけを数えていますか。スナップショットは、適用済みのエントリで終わっていますか。',
  }),
  'long-log': ({ node, count }) => ({
    found: `\`Compact\` の ${limits.compact} ms 後も、${node} のログには、その前にコミットしたリクエストが ${count} 個あります。`,
    expected: `それより前のものはスナップショットが置き換えるので、${limits.maxKept} 個以下です。`,
    hint: 'どの役割でも、フォロワーが停止している間でも、`Compact` を処理していますか。`compacted` は増えていますか。',
  }),
  'disk-grows': ({ node, writes, size, early }) => ({
    found: `1 つのキーに ${writes} 回 put し、10 回ごとに \`Compact\` を送ったところ、${node} の保存データは JSON で ${size} 文字です。最初の 20 回の間は、${early} 文字以下でした。`,
    expected: '保存データは、書き込みの回数とともに増えません。',
    hint: '保存したログも短くしていますか。スナップショットには、クライアントごとに最新のリクエストだけを残していますか。',
  }),
};
