/** All texts of stage 12 in Japanese. */
import type { Translation } from '../../texts/texts.ts';
import type { ScoreParts } from '../expected-score.ts';
import type { ResultType } from '../result-types.ts';
import type { en } from './en.ts';

const resultTypes: Record<ResultType, string> = {
  boolean: '`true` か `false` を返します',
  number: '数値を返します',
  machine: 'マシンの id を返します。空きのあるマシンがなければ `undefined` を返します',
  placements: '`task` と `machine`（マシンの id）を持つ配置の配列を返します',
  ids: 'タスクの id の配列か `undefined` を返します',
  workers: 'ワーカーの番号の配列を返します',
  task: '`requestTask` が返したタスクか `undefined` を返します',
};

const resources = { cpu: 'CPU', memory: 'メモリー' };

const list = (items: readonly string[]): string => (items.length > 0 ? items.join('、') : 'なし');

const scoreNames = { binPacking: 'ビンパッキング', antiAffinity: 'アンチアフィニティ', affinity: 'アフィニティ' };

const listScores = (parts: ScoreParts): string =>
  Object.entries(parts)
    .map(([name, score]) => `${scoreNames[name as keyof ScoreParts]} ${score.toFixed(3)}`)
    .join('、');

const share = (part: number): string => `${Math.round(100 * part)} %`;

export const ja: Translation<typeof en> = {
  title: 'スケジューリング',
  milestones: {
    'bin-packing': {
      title: 'タスクは空きのあるマシンだけで始まり、埋まっているマシンほどスコアが高い',
      rule: 'Borg §3.2、Nomad のビンパッキングのスコア (20 − 10^freeCpu − 10^freeMemory) / 18',
      hints: [
        'タスクには CPU とメモリーの両方が必要です。メモリーの空きで、CPU の不足を補えますか。',
        '式の `freeCpu` は 0 から 1 までの割合です。何に対する割合ですか。タスクが始まる前の値ですか、後の値ですか。',
        'タスクが始まると満杯になるマシンのスコアを計算してください。結果は 1 になるはずです。半分埋まるマシンなら 0.760 です。',
      ],
    },
    affinity: {
      title: '同じジョブのタスクは離れ、タスクは望むラベルのマシンを選ぶ',
      rule: 'Nomad：アンチアフィニティ −(衝突数 + 1) / count、アフィニティ Σ 一致した重み / Σ |重み|、スコアはその平均',
      hints: [
        '最終的なスコアは平均です。このマシンに当てはまるスコアはどれで、いくつありますか。',
        'アンチアフィニティは、同じジョブのタスクがすでにそのマシンで動いているときだけ当てはまります。新しいタスクも数えていますか。',
        '重みは負のこともあります。式の分子と分母で、符号はそれぞれどう扱われますか。',
      ],
    },
    'few-candidates': {
      title: 'スケジューラーは少数のマシンを比べ、その中で最良のものを選ぶ',
      rule: 'Nomad の候補数の上限、Borg §3.4「relaxed randomization」',
      hints: [
        '上限は候補の数です。空きのないマシンは候補ですか。',
        '探すのをいつやめられますか。上限に達する前にリストが終わったら、結果はどうなりますか。',
        'スコアは 0 より小さいこともあります。最初に比べる前、最良のスコアの変数にはどんな値が入っていますか。',
      ],
    },
    'one-pass': {
      title: '1 回の走査は重要なタスクから始め、同じ資源を二重に使わない',
      rule: 'Borg §3.2：優先度の高いタスクから順に、残っているリソースを割り当てる',
      hints: [
        '同じ走査で 2 つのタスクが始まります。2 つ目のタスクを置くとき、1 つ目が使う分は引かれていますか。',
        '大きなタスクが待つことになったとき、その後ろの小さなタスクはどうなりますか。',
        '1 台のマシンの空き CPU を、呼び出しごとに追ってください。開始で 1 回だけ引かれ、終了で 1 回だけ戻ります。`finish` が 2 回呼ばれても同じです。',
      ],
    },
    'optimistic-commit': {
      title: '古いスナップショットで作った計画からは、まだ入るタスクだけが始まる',
      rule: 'Omega §3.4：楽観的並行性制御',
      hints: [
        '計画を作ったのは少し前です。タスクが入るかどうかは、マシンのいつの状態で決まりますか。',
        '同じ計画の 2 つのタスクが、同じマシンを使うこともあります。2 つ目を調べるとき、1 つ目は数に入っていますか。',
        '`all-or-nothing` では、最後の配置で衝突が見つかることもあります。すでに始めたタスクはどうしますか。',
      ],
    },
    preemption: {
      title: '重要なタスクは、重要度の低いタスクだけを、必要な分だけ追い出す',
      rule: 'Borg §2.5：優先度とプリエンプション',
      hints: [
        '新しいタスクが追い出してよいのは、どのタスクですか。優先度が同じタスクはどうですか。',
        'まず、追い出してよいタスクがすべていないマシンを考えてください。新しいタスクは入りますか。入るなら、残れるタスクはどれですか。',
        '追い出すタスクごとに考えてください。それだけが残っても、新しいタスクは入りますか。最も重要なものから調べてください。',
      ],
    },
    'batch-sampling': {
      title: 'ジョブのタスクはプローブの結果を共有する',
      rule: 'Sparrow §3：バッチサンプリングは、2m 台のうち負荷の低い m 台にタスクを置く',
      hints: [
        'タスクが 3 つのジョブは、6 台のワーカーを調べます。別のタスクのために調べたワーカーも使えますか。',
        '`draws` には同じワーカーが 2 回出てくることがあります。ジョブには何台の異なるワーカーが必要ですか。',
        '紙に、ワーカーとそのキューの長さを書き出し、長さの順に並べてください。数値として比べていますか。ワーカーと長さの組は崩れていませんか。',
      ],
    },
    'late-binding': {
      title: 'ワーカーは、スロットが空いたときに次のタスクを要求する',
      rule: 'Sparrow §3：遅延バインディング',
      hints: [
        'ジョブは、タスクの 2 倍の数のスロットを予約します。ジョブにタスクが残っていないとき、ワーカーはどうしますか。',
        '`requestTask` を呼ぶたびに、ジョブからタスクが 1 つ出てくることがあります。いつ呼ぶのをやめますか。',
        '呼び出しの前と後の `reservations` を比べてください。使った予約はどれで、次の空きスロットのために残すべき予約はどれですか。',
      ],
    },
  },
  events: {
    'machine-has':
      'マシン {id} の空きは、CPU が {cpu} 個中 {freeCpu} 個、メモリーが {memory} GB 中 {freeMemory} GB です。',
    'machine-labels': 'ラベルは {labels} です。',
    'task-needs': 'タスク {id} には、CPU {cpu} 個とメモリー {memory} GB が必要です。',
    'task-uses': 'タスク {id} は {machine} で動いていて、CPU {cpu} 個と {memory} GB を使います。',
    'task-priority': '優先度は {priority} です。',
    'task-job': 'ジョブ「{job}」のタスクは {count} 個です。',
    'task-affinity': '「{label}」へのアフィニティの重みは {weight} です。',
    'placement-of': '{machine} 上の {task}',
    'scheduler-called': 'テストが {args} で `{call}` を呼びます。',
    'scheduler-returns': 'あなたのコードは {result} を返します。',
    'task-requested': 'あなたのコードがジョブ {job} の `requestTask` を呼び、{result} を受け取ります。',
  },
  mistakes: {
    'wrong-type': ({ call, type, returned }) => ({
      found: `\`${call}\` は ${returned} を返しました。`,
      expected: `${resultTypes[type]}。`,
      hint: '結果を `packages/scheduling/src/stage.ts` の型と比べてください。どの分岐でも値を返していますか。',
    }),
    'changed-argument': ({ call, argument }) => ({
      found: `\`${call}\` が引数 \`${argument}\` を変更しました。`,
      expected: `\`${argument}\` は呼び出し元がまだ使うので、変更しません。`,
      hint: 'この引数を変更しているのはどの行ですか。呼び出している関数の中も含めて、代入や、`sort`、`shift`、`splice` を探してください。',
    }),
    'fits-without-room': ({ resource, free, needed }) => ({
      found: `\`fits\` は true を返しましたが、タスクに必要な${resources[resource]}は ${needed} で、マシンの空きは ${free} です。`,
      expected: 'タスクには CPU とメモリーの両方が足りている必要があるので、false を返します。',
      hint: '両方の資源を、現在の空きと比べていますか。',
    }),
    'refuses-a-task-that-fits': ({ isExact }) => ({
      found: '`fits` は false を返しましたが、マシンの CPU とメモリーの空きは足りています。',
      expected: isExact
        ? 'タスクはマシンの空きをちょうど使い切ってもよいので、true を返します。'
        : 'どちらの資源も足りているので、true を返します。',
      hint: 'どのフィールドを比べていますか。値が等しいときや 0 のときはどうなりますか。',
    }),
    'wrong-packing-score': ({ score, expected, freeCpu, freeMemory }) => ({
      found: `\`score\` は ${score.toFixed(3)} を返しました。`,
      expected: `タスクが始まった後の空きは CPU が ${share(freeCpu)}、メモリーが ${share(freeMemory)} なので、${expected.toFixed(3)} を返します。`,
      hint: '2 つの割合を表示して、この値と比べてください。次に式を比べてください。',
    }),
    'wrong-score': ({ score, expected, parts }) => ({
      found: `\`score\` は ${score.toFixed(3)} を返しました。`,
      expected: `当てはまるスコアの平均 ${expected.toFixed(3)} を返します（${listScores(parts)}）。`,
      hint: 'スコアを 1 つずつ表示して、この一覧と比べてください。違うもの、足りないもの、余分なものはありますか。合計を何で割っていますか。',
    }),
    'machine-overlooked': ({ machine }) => ({
      found: `\`select\` は undefined を返しましたが、${machine} にはタスクの入る空きがあります。`,
      expected: 'リストの後ろにあっても、スコアが低くても、空きのあるマシンがあればその id を返します。',
      hint: '上限に数えるのはどのマシンで、そのうちどれを選びますか。スコアは 0 や負になることもあります。',
    }),
    'unknown-machine': ({ call, machine }) => ({
      found: `\`${call}\` が返したマシン「${machine}」は、リストにありません。`,
      expected: '渡されたマシンのどれかの id を返します。',
    }),
    'selected-without-room': ({ machine }) => ({
      found: `\`select\` は ${machine} を返しましたが、このマシンにはタスクの入る空きがありません。`,
      expected: '空きのあるマシンを返します。なければ undefined を返します。',
      hint: '返すマシンを `fits` で確かめていますか。空きのあるマシンがなければ、何を返しますか。',
    }),
    'not-a-candidate': ({ machine, limit, candidates }) => ({
      found: `\`select\` が返した ${machine} は、空きのあるマシンのうち最初の ${limit} 台に入っていません。`,
      expected: limit === 1 ? `${list(candidates)} を返します。` : `次のマシンから選びます：${list(candidates)}。`,
      hint: '比べている、空きのあるマシンを数えてください。最初の `limit` 台で止めていますか。',
    }),
    'better-candidate': ({ machine, score, better, betterScore }) => ({
      found: `\`select\` はスコア ${score.toFixed(5)} の ${machine} を返しました。`,
      expected: `スコアが ${betterScore.toFixed(5)} の ${better} を返します。`,
      hint: '空きのある最初の `limit` 台のスコアを表示してください。すべてを比べて、最も高いものを選んでいますか。',
    }),
    'left-waiting': ({ task, machine }) => ({
      found: `\`schedule\` は ${task} を始めませんでした。`,
      expected: `${task} は ${machine} で始まります。優先度の高い順、同じ優先度ならキューの順に始めます。`,
      hint: 'ループはどの順番でタスクを取りますか。どのタスクにも、現在のマシンで `select` を呼んでいますか。',
    }),
    'started-without-room': ({ task, machine }) => ({
      found: `${task} は ${machine} で始まりました。正しい順番で始めると、そこには入りません。`,
      expected: '優先度の高い順、同じ優先度なら到着順に始め、先に始まったタスクが使う分を引いておきます。',
    }),
    'not-the-selected-machine': ({ task, machine, selected }) => ({
      found: `${task} は ${machine} で始まりました。`,
      expected: `この \`limit\` で \`select\` が ${task} に選ぶ ${selected} です。`,
      hint: 'どのタスクにも、現在のマシンと渡された `limit` で `select` を呼んでいますか。タスクをどの順番で取りますか。',
    }),
    'unexpected-placement': ({ call, task }) => ({
      found: `\`${call}\` が返した配置「${task}」は、リストにないか、2 回返されています。`,
      expected: 'リストのタスクごとに、配置は多くても 1 つです。',
    }),
    'wrong-resources': ({ call, machine, resource, free, expected }) => ({
      found: `\`${call}\` の後、${machine} の \`${resource}\` は ${free} です。`,
      expected: `動いているタスクが使う分を引くと、${expected} になります。`,
      hint: '`tasks`、`freeCpu`、`freeMemory` は、実際に始まるか終わるタスクごとに 1 回、一緒に変わります。足りない変更や余分な変更はどれですか。',
    }),
    'wrong-tasks': ({ call, machine, tasks, expected }) => ({
      found: `\`${call}\` の後、${machine} のタスクは次のとおりです：${list(tasks)}。`,
      expected: `${machine} のタスクは次のとおりです：${list(expected)}。`,
      hint:
        call === 'finish'
          ? 'この id のタスクだけを取り除いていますか。そのタスクがマシンにないと、どうなりますか。'
          : '始めたタスクを、`tasks` に 1 回ずつ加えていますか。拒否したタスクが残っていませんか。',
    }),
    'needless-conflict': ({ tasks }) => ({
      found: `\`commit\` は ${list(tasks)} を拒否しましたが、空きはあります。`,
      expected: '拒否するのは、計画したマシンにもう空きがないか、そのマシンがセルから外れたときだけです。',
      hint: '`commit` が返すのは、拒否した配置だけです。この配置を入れているのはどの行ですか。`incremental` では、衝突していない配置は拒否しません。',
    }),
    'gang-split': ({ started, rejected }) => ({
      found: `all-or-nothing で、\`commit\` は拒否した配置として ${list(rejected)} を返しましたが、${list(started)} は返しませんでした。`,
      expected: '衝突が 1 つでもあれば計画全体を拒否し、その配置をすべて返します。',
      hint: 'このモードで衝突があったとき、ほかの配置をどうしていますか。',
    }),
    'conflict-accepted': ({ task, machine }) => ({
      found: `${task} は ${machine} で始められませんが、\`commit\` は拒否した配置として返しませんでした。`,
      expected: '計画したマシンの空きが足りないか、そのマシンが `cell` になければ、拒否します。',
      hint: '同じ計画の前のタスクを始めた後で、計画したマシンを確かめていますか。そこで入らない配置をすべて返していますか。',
    }),
    'machine-added-or-removed': ({ machine }) => ({
      found: `\`commit\` が、\`cell\` の ${machine} を追加または削除しました。`,
      expected: '`cell` のマシンは、呼び出しの前と同じです。',
    }),
    'gives-up-too-early': ({ tasks }) => ({
      found: '`preempt` は undefined を返しました。',
      expected:
        tasks.length > 0
          ? `重要度の低い ${list(tasks)} がなければ新しいタスクは入るので、追い出すタスクのリストを返します。`
          : '新しいタスクはそのまま入るので、空のリストを返します。',
      hint: 'undefined を返す前に、空きと、優先度の低いすべてのタスクの資源を足していますか。',
    }),
    'unexpected-victim': ({ task }) => ({
      found: `\`preempt\` が返した「${task}」は、このマシンで動いていないか、2 回返されています。`,
      expected: 'このマシンで動いているタスクの id を、1 回ずつ返します。',
    }),
    'evicts-an-important-task': ({ task, priority, newPriority }) => ({
      found: `\`preempt\` は、優先度 ${newPriority} のタスクのために、優先度 ${priority} の ${task} を追い出します。`,
      expected: '優先度がより低いタスクだけを追い出します。そうしないと、同じ優先度のタスクが互いに追い出し続けます。',
    }),
    'still-no-room': ({ tasks, isPossible }) => ({
      found: `\`preempt\` は [${tasks.join(', ')}] を返しましたが、それでも新しいタスクは入りません。`,
      expected: isPossible
        ? '新しいタスクの CPU とメモリーが足りるまで追い出します。'
        : '重要度の低いタスクをすべて追い出しても足りないので、undefined を返します。',
      hint: '空きと、追い出すタスクの資源を足してください。CPU とメモリーの両方を確かめていますか。足りなければ何を返しますか。',
    }),
    'needless-eviction': ({ task }) => ({
      found: `\`preempt\` は ${task} を追い出しますが、${task} が残っても新しいタスクは入ります。`,
      expected: '残れるタスクはすべて残します。',
      hint: 'すでにある空きを数えていますか。最後に、追い出すタスクごとに、残せないかを確かめていますか。',
    }),
    'evicts-the-wrong-task': ({ task, instead }) => ({
      found: `\`preempt\` は ${task} を追い出し、優先度の低い ${instead} を残しました。${instead} を追い出すだけでも足ります。`,
      expected: '最も優先度の低いタスクから追い出します。',
      hint: 'どの順番でタスクを追い出していますか。先に優先度で並べてください。',
    }),
    'worker-twice': ({ call, worker }) => ({
      found: `\`${call}\` はワーカー ${worker} を 2 回返しました。`,
      expected: '異なるワーカーを返します。',
      hint: 'すでに結果にあるワーカーをもう一度加えるのは、どの行ですか。',
    }),
    'unknown-worker': ({ call, worker }) => ({
      found: `\`${call}\` が返したワーカー ${worker} は、リストにありません。`,
      expected: '渡されたリストのワーカーを返します。',
      hint: '返しているのは、ワーカーの番号ですか、リストの中の位置ですか。',
    }),
    'wrong-number-of-workers': ({ call, workers, expected }) => ({
      found: `\`${call}\` は ${workers} 台のワーカーを返しました。`,
      expected: `タスクごとに ${call === 'probe' ? 2 : 1} 台、合わせて ${expected} 台の異なるワーカーを返します。`,
      hint: 'この関数は、異なるワーカーを何台返しますか。数えるのは、重複を除く前ですか、後ですか。',
    }),
    'long-queues': ({ waitsFor, expected }) => ({
      found: `\`place\` が選んだキューには、合わせて ${waitsFor} 個のタスクがあります。`,
      expected: `調べたワーカーの中で最も短いキューを選べば、多くても ${expected} 個です。`,
      hint: 'すべてのワーカーを、キューの長さの数値で短い順に並べてください。長さとワーカーの対応は保たれていますか。',
    }),
    'worker-never-probed': ({ worker }) => ({
      found: `ワーカー ${worker} はどの呼び出しでも \`draws\` にありましたが、\`probe\` は一度も返しませんでした。`,
      expected: '番号に関係なく、どのワーカーも同じ確率で選びます。',
      hint: 'ワーカー 0 を飛ばしたり、ランダムな順番を変えたりしていませんか。ソートしたり、数をオブジェクトのキーにしたりすると、順番が変わります。',
    }),
    'biased-probes': ({ mean }) => ({
      found: `ワーカーの番号は 0 から 9999 です。調べたワーカーの番号の平均は ${mean} でした。`,
      expected: '約 5000 です。そうでないと、一部のワーカーにタスクが集まります。',
      hint: '`draws` のランダムな順番を保っていますか。ソートしたり、数をオブジェクトのキーにしたりすると、順番が変わります。',
    }),
    'task-lost': ({ task, other }) => ({
      found: `\`nextTask\` は ${task} に続けて ${other} も要求しましたが、1 つのスロットで動くタスクは 1 つだけです。`,
      expected: '最初のタスクを受け取ったら、もう要求しません。',
      hint: '`requestTask` がタスクを返しました。次に何をしていますか。',
    }),
    'idle-slot': ({ job }) => ({
      found: `\`nextTask\` はタスクを見つけませんでしたが、このワーカーを予約したジョブ ${job} には、待っているタスクがあります。`,
      expected: 'どれかのジョブがタスクを返すまで要求します。使わなかった予約はキューに残します。',
      hint: '呼び出しの前後で `reservations` を比べてください。どれを使い、ループはいつ止まりましたか。',
    }),
    'wrong-task': ({ task, expected }) => ({
      found: `\`nextTask\` は ${task} を返しました。`,
      expected: `\`requestTask\` の結果である ${expected} を返します。`,
      hint: '`requestTask` がタスクを返しました。次に何をしていますか。',
    }),
    'reservation-used-twice': ({ job }) => ({
      found: `ワーカーは、ジョブ ${job} が予約した回数より多く、そのジョブにタスクを要求しました。`,
      expected: '1 つの予約で要求するのは 1 回です。タスクがなくても、使った予約はキューから取り除きます。',
      hint: '呼び出しの前後で `reservations` を比べてください。どれを使い、ループはいつ止まりましたか。',
    }),
    'newer-reservation-first': ({ job, expected }) => ({
      found: `\`nextTask\` はジョブ ${job} のタスクを受け取りました。`,
      expected: `より古い予約を持つジョブ ${expected} のタスクを受け取ります。`,
      hint: '最も古い予約はリストの先頭です。それを取り、ほかの予約は順番どおりに残していますか。',
    }),
  },
};
