/** The mistakes of stage 12, in Japanese. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import { type mistakes as en, mayBeObject } from './mistakes.en.ts';
import type * as Values from './values.ts';
import { clip, formatArray, formatParts, formatScores, quote } from './values.ts';

const resultTypes: Record<Values.ResultType, string> = {
  boolean: '`true` か `false` を返します',
  number: '有限の数値を返します',
  machine: 'マシンの id を返します。空きのあるマシンがなければ `undefined` を返します',
  placements: '`task` と `machine`（マシンの id）を持つ配置の配列を返します',
  ids: 'タスクの id の配列か `undefined` を返します',
  workers: 'ワーカーの番号の配列を返します',
  task: '`requestTask` が返したタスクか `undefined` を返します',
};

const partNames = { binPacking: 'ビンパッキング', antiAffinity: 'アンチアフィニティ', affinity: 'アフィニティ' };

const list = (items: readonly (string | number)[]): string => clip(items).join('、') || 'なし';
const size = ({ cpu, memory }: Values.Size): string => `CPU ${cpu} 個とメモリー ${memory} GB`;

const room = ({ task, machine, needs, free, earlier }: Values.Start): string =>
  `${task} には ${size(needs)} が必要です。${earlier.length > 0 ? `${list(earlier)} が始まった後、` : ''}マシン ${machine} の空きは ${size(free)} です。`;

const affinities = ({ affinities: all, labels }: Values.WrongScore): string =>
  `タスクのアフィニティは ${list(all.map(({ label, weight }) => `"${label}"（重み ${weight}）`))}です。マシンのラベルは ${list(labels.map(quote))} です。`;

const choice = ({ limit, candidates, scores }: Values.Choice): string =>
  candidates.length > 1
    ? `\`limit\` = ${limit} なので、比べるマシンは ${list(candidates)} です。スコアは ${list(formatScores(scores))} で、最も高いものを選びます。`
    : limit === 1
      ? '`limit` = 1 なので、タスクが入る最初のマシンだけが候補です。'
      : `空きのあるマシンはこの 1 台だけなので、スコアが低くても選びます。スコアは ${formatScores(scores)} です。`;

const update = ({ call, machine, tasks, mode, planned = [], rejected = [] }: Values.Update<unknown>): string =>
  mode
    ? `テストは \`${mode}\` で \`commit\` を呼びました。計画は ${machine} に${planned.length > 0 ? `タスク ${list(planned)} を置きます` : 'タスクを置きません'}。\`commit\` は ${rejected.length > 0 ? `${list(rejected)} を、拒否した配置として返しました` : `${machine} への配置を拒否しませんでした`}。`
    : call === 'finish'
      ? `テストはタスク ${list(tasks)} について \`finish\` を呼びました。`
      : `\`${call}\` の結果によると、${machine} で始まったタスクは ${list(tasks)} です。`;

const preemption = ({ priority, needs, free, evicted }: Values.Preemption): string =>
  `新しいタスク t1 は優先度が ${priority} で、${size(needs)} が必要です。マシンの空きは ${size(free)} です。\`preempt\` は ${evicted ? formatArray(evicted) : 'undefined'} を返しました。`;

const workers = ({ call, tasks, given, returned }: Values.Workers): string =>
  `ジョブのタスクは ${tasks} 個です。\`${call}\` はワーカー ${formatArray(given)} を受け取り、${formatArray(returned)} を返しました。`;

const reserved = (jobs: Values.Ids): string => `ワーカーには、ジョブ ${list(jobs.map(quote))} の予約があります。`;

export const mistakes: MistakesTranslation<typeof en> = {
  'wrong-type': ({ call, type, returned }) => ({
    found: `\`${call}\` は ${returned} を返しました。${mayBeObject(type, returned) && !returned.includes('Object') ? 'このレポートでは、オブジェクトをその id で表します。' : ''}`,
    expected: `${resultTypes[type]}。`,
    hint: /^-?(NaN|Infinity)$/.test(returned)
      ? '計算の途中で、最初に有限でなくなる数はどれですか。空の合計など、0 で割ると NaN や Infinity になります。`undefined` を使った計算も NaN になります。'
      : mayBeObject(type, returned)
        ? '結果には何が入っていますか。id とオブジェクトを取り違えていませんか。'
        : 'この呼び出しは、どの `return` で、どんな値を返していますか。`return` のない分岐は `undefined` を返します。',
  }),
  'changed-argument': ({ call, argument }) => ({
    found: `\`${call}\` が引数 \`${argument}\` の中身を変更しました。`,
    expected: `\`${argument}\` は呼び出し元がまだ使うので、変更しません。`,
    hint: '代入や、`sort`、`push`、`splice` を探してください。呼び出している関数の中も見てください。配列をコピーしても、要素は共有されたままです。',
  }),
  'wrong-fit': ({ free, needs, fits }) => ({
    found: `マシンの空きは ${size(free)} です。タスクには ${size(needs)} が必要です。\`fits\` は ${fits} を返しました。`,
    expected: fits
      ? `${needs.cpu > free.cpu ? 'CPU ' : 'メモリー'}の空きが足りないので、false を返します。`
      : '必要な量は空きを超えないので、true を返します。',
    hint: 'コードは、どんな値を比べていますか。CPU もメモリーも、必要な量が空き以下のとき、タスクは入ります。',
  }),
  'wrong-packing-score': ({ total, free, needs, score, expected }) => ({
    found: `マシン全体は ${size(total)} で、空きは ${size(free)} です。タスクには ${size(needs)} が必要です。\`score\` は ${score.toFixed(3)} を返しました。`,
    expected: `${expected.toFixed(3)} を返します。式には、タスクが始まった後の空きの割合 \`cpu\` = ${free.cpu - needs.cpu}/${total.cpu} と \`memory\` = ${free.memory - needs.memory}/${total.memory} を使います。`,
    hint: '2 つの割合と、式の結果はいくつですか。`score` は、ほかの要素を加えずに、この結果をそのまま返していますか。',
  }),
  'wrong-score': (v) => ({
    found: `新しいタスクのジョブにはタスクが ${v.count} 個あり、そのうち ${v.collisions} 個がマシンで動いています。${v.affinities.length > 0 ? affinities(v) : ''}\`score\` は ${v.score.toFixed(3)} を返しました。`,
    expected: `当てはまる部分の平均 ${v.expected.toFixed(3)} を返します。${formatParts(v, (name, part) => `${partNames[name]}は ${part} です。`).join('')}`,
    hint: '各部分は、レポートの値と同じですか。同じなら、その合計と、割る数はいくつですか。',
  }),
  'wrong-machine': (v) => ({
    found: `\`select\` はマシン ${list(v.machines)} と \`limit\` = ${v.limit} を受け取りました。タスクが入るマシンは ${list(v.withRoom)} です。\`select\` は ${v.chosen} を返しました。`,
    expected: v.best ? `${v.best} を返します。${choice(v)}` : '空きのあるマシンがないので、undefined を返します。',
    hint: v.best
      ? 'どのマシンを、どんなスコアで比べ、どれを残していますか。レポートの説明と比べてください。スコアは 0 や負にもなります。'
      : 'コードの判定では、タスクはどのマシンに入りますか。どれにも入らないとき、何を返していますか。',
  }),
  'wrong-start': (v) => ({
    found: `キューのタスクは順に ${list(v.queue)} で、優先度は ${list(v.priorities)} です。\`schedule\` の結果${v.chosen ? `では、${v.task} はマシン ${v.chosen} にあります` : `には、${v.task} がありません`}。`,
    expected: `${v.best ? `結果では、${v.task} は ${v.best} に配置されます` : `${v.task} は待ちます`}。${v.best && v.chosen ? choice(v) : `優先度の高い順、同じならキューの順に始め、入らないタスクは飛ばします。${room(v)}`}`,
    hint: 'タスクごとに、空き、選んだマシン、自分の結果に加えるものを確かめてください。順番、空き、選んだマシンのどれが、最初にレポートの説明と違いますか。',
  }),
  'unexpected-id': ({ call, id }) => ({
    found: `\`${call}\` の結果にある「${id}」は、重複しているか、引数にありません。`,
    expected: '渡されたタスクとマシンだけを使い、どのタスクも 1 回までにします。',
    hint: 'この要素を結果に加えているのはどの行で、その値はどこから来ていますか。',
  }),
  'wrong-resources': (v) => ({
    found: `最初、マシン ${v.machine} の \`${v.resource}\` は ${v.before} でした。${update(v)}その後、\`${v.resource}\` は ${v.after} です。`,
    expected: `実際に始まったタスクと終わったタスクの分だけ変わるので、\`${v.resource}\` は ${v.expected} です。`,
    hint: `受け取ったマシンの \`${v.resource}\` は、どう変わっていますか。タスクが始まるたびに 1 回減り、タスクを取り除くたびに 1 回増えなければなりません。`,
  }),
  'wrong-tasks': (v) => ({
    found: `最初、マシン ${v.machine} のタスクは ${list(v.before)} でした。${update(v)}その後、\`${v.machine}.tasks\` は ${list(v.after)} です。`,
    expected: `${v.call === 'finish' ? 'この id のタスクがあれば、それだけを取り除く' : v.rejected?.length ? '拒否したタスクは始めず、始まったタスクだけを加える' : '始まったタスクだけを加える'}ので、\`${v.machine}.tasks\` は ${list(v.expected)} です。`,
    hint:
      v.call === 'finish'
        ? '`finish` の前と後で、`machine.tasks` には何が入っていますか。なくなるのは、ちょうどこの id のタスクだけです。そのタスクがなければ、何も変わりません。'
        : '受け取ったマシンの `tasks` は、どう変わっていますか。最後には、始まったタスクが 1 回ずつ入り、待つタスクや拒否したタスクは入っていない必要があります。',
  }),
  'needless-conflict': (v) => ({
    found: `\`${v.mode}\` の計画で、タスク ${v.task} を ${v.machine} に置きます。${room(v)}\`commit\` は ${v.task} を、拒否した配置として返しました。`,
    expected: `${v.task} は入るので、始めます。\`commit\` が返すのは、拒否した配置だけです。`,
    hint: `この配置を結果に入れているのはどの行ですか。${v.mode === 'incremental' ? 'このモードでは、1 つを拒否しても、ほかのタスクには影響しません。' : '計画の全体が入るなら、結果は空の配列です。'}`,
  }),
  'gang-split': ({ started, rejected }) => ({
    found: `\`commit\` は \`all-or-nothing\` で計画を受け取りました。計画の一部は始められません。\`commit\` は拒否した配置として ${list(rejected)} を返しましたが、${list(started)} は返しませんでした。`,
    expected:
      '計画の配置をすべて返します。このモードでは、1 つでも拒否したら、どのタスクも始めません。ジョブの一部だけでは、空きを無駄にするからです。',
    hint: 'このモードで配置を拒否したとき、ほかの配置をどうしていますか。',
  }),
  'conflict-accepted': (v) => ({
    found: `${v.mode ? `\`${v.mode}\` の` : ''}計画では、タスク ${v.task} を ${v.machine} に置きます。${v.isMissing ? `マシン ${v.machine} は \`cell\` にありません。` : room(v)}\`commit\` は ${v.task} を、拒否した配置として返しませんでした。`,
    expected: `${v.task} は ${v.machine} で始められないので、拒否して、その配置を返します。`,
    hint: v.isMissing
      ? '`cell[placement.machine]` が `undefined` のとき、その配置をどうしていますか。'
      : 'この配置を確かめる時点の空きは、レポートの説明と同じですか。この配置を返していますか。',
  }),
  'machine-added-or-removed': ({ machine }) => ({
    found: `\`commit\` が、\`cell\` の ${machine} を追加または削除しました。`,
    expected: '`cell` のマシンは、呼び出しの前と同じです。',
  }),
  'gives-up-too-early': (v) => ({
    found: preemption(v),
    expected:
      v.lower.length > 0
        ? `追い出すタスクのリストを返します。優先度の低い ${list(v.lower)} を追い出すと、空きは ${size(v.left)} になり、t1 が入ります。`
        : 't1 はそのまま入るので、空のリストを返します。',
    hint: '`undefined` を返しているのはどの分岐ですか。そこでは、使える CPU とメモリーをいくつと数えていますか。ちょうど入れば十分です。',
  }),
  'evicts-an-important-task': (v) => ({
    found: preemption(v),
    expected: `${v.task} は優先度が ${v.own} なので、残します。t1 が追い出せるのは、優先度が ${v.priority} より低いタスクだけです。そうしないと、2 つのタスクが永遠に互いを追い出し合うおそれがあります。`,
    hint: '追い出してよいタスクを、どの比較で選んでいますか。優先度が同じとき、結果はどうなりますか。',
  }),
  'still-no-room': (v) => ({
    found: `${preemption(v)}それでも空きは ${size(v.left)} だけなので、t1 は入りません。`,
    expected: v.isPossible
      ? 't1 が入るまで、優先度の低いタスクを追い出します。'
      : '優先度の低いタスクをすべて追い出しても足りないので、undefined を返します。',
    hint: 'どの id を返していますか。それらのタスクを除いた後、空いている CPU とメモリーをいくつと数えていますか。両方とも足りている必要があります。',
  }),
  'needless-eviction': (v) => ({
    found: preemption(v),
    expected: `${v.task} は残します。${v.task} を残しても、空きは ${size(v.left)} になり、t1 が入ります。`,
    hint: `${v.task} を選んでいるのはどの行ですか。そこでは、空きをいくつと数えていますか。後のタスクを追い出すと、先に選んだタスクの追い出しが不要になることがあります。`,
  }),
  'evicts-the-wrong-task': (v) => ({
    found: preemption(v),
    expected: `${v.task} ではなく ${v.instead} を追い出します。大きさは同じで、優先度は ${v.instead} が ${v.priorities[0]}、${v.task} が ${v.priorities[1]} です。優先度の低いタスクから追い出します。`,
    hint: '動いているタスクを、どの順番で調べていますか。',
  }),
  'wrong-workers': (v) => ({
    found: `${workers(v)}${v.twice !== undefined ? `ワーカー ${v.twice} が重複しています。` : v.unknown !== undefined ? `ワーカー ${v.unknown} は、渡されたリストにありません。` : ''}`,
    expected: `渡されたリストから、タスクごとに ${v.call === 'probe' ? 2 : 1} 台の異なるワーカーを返します。`,
    hint:
      v.unknown === undefined
        ? 'リストを作るどの行で、ワーカーが重複したり、長さが違ったりしますか。'
        : 'この数を加えているのはどの行ですか。結果に入れるのは渡されたリストの要素で、その位置やキューの長さではありません。',
  }),
  'long-queues': (v) => ({
    found: `${workers(v)}返したワーカーのキューの長さは ${list(v.lengths)} です。`,
    expected: `キューが最も短い ${formatArray(v.best)} を返します。そのキューの長さは ${list(v.shortest)} です。`,
    hint: '選んだ順に見ると、ワーカーのキューの長さはいくつですか。すべてのキューのうち、短いものが先になっていますか。',
  }),
  'worker-never-probed': ({ worker }) => ({
    found: `テストは \`probe\` を 12 回呼びました。\`draws\` には毎回、ワーカー 0、1、2 がさまざまな順で入っていました。\`probe\` はワーカー ${worker} を一度も返しませんでした。`,
    expected: `番号の大小で選んではいけないので、ワーカー ${worker} も返すことがあります。`,
    hint:
      worker === 0
        ? '条件式が 0 を false として扱っていませんか。`draws` の順番を保っていますか。'
        : '`draws` の順番を保っていますか。ソートしたり、数をオブジェクトのキーにしたりすると、順番が変わります。',
  }),
  'biased-probes': ({ mean }) => ({
    found: `ワーカーの番号は 0 から 9999 です。調べたワーカーの番号の平均は ${mean} でした。`,
    expected: '約 5000 です。そうでないと、一部のワーカーにタスクが集まります。',
    hint: '`draws` のランダムな順番を保っていますか。ソートしたり、数をオブジェクトのキーにしたりすると、順番が変わります。',
  }),
  'task-lost': ({ jobs, task, other }) => ({
    found: `${reserved(jobs)}\`nextTask\` は \`requestTask\` からタスク "${task}" を受け取り、同じ呼び出しで "${other}" も受け取りました。`,
    expected: `"${task}" を返し、それ以上は要求しません。ワーカーの空きはタスク 1 つ分なので、"${other}" が失われます。`,
    hint: '`requestTask` を呼ぶたびにジョブからタスクが取り出されるので、結果を保存し、最初に得たタスクを返します。',
  }),
  'idle-slot': ({ jobs, job, isRemoved }) => ({
    found: `${reserved(jobs)}ジョブ "${job}" にはタスクが残っています。\`nextTask\` は${isRemoved ? 'その予約を使わずに取り除いたので、次の呼び出しでタスクが見つかりませんでした' : 'そのタスクを要求せずに終わりました'}。`,
    expected: isRemoved
      ? '使わなかった予約は、次の呼び出しのために `reservations` に残します。そうしないと、タスクが待っているのにワーカーが空いたままになります。'
      : 'タスクを受け取るまで、予約を順に試します。',
    hint: '`nextTask` はどの予約を取り除き、いつ止まりますか。',
  }),
  'wrong-task': ({ jobs, task, received }) => ({
    found: `${reserved(jobs)}\`nextTask\` は \`requestTask\` から ${quote(received)} を受け取りましたが、${quote(task)} を返しました。`,
    expected: `\`requestTask\` の結果である ${quote(received)} を返します。`,
    hint: '`requestTask` の結果を保存して、その値を返していますか。',
  }),
  'reservation-used-twice': ({ jobs, job, requests }) => ({
    found: `${reserved(jobs)}\`nextTask\` は、ジョブ "${job}" の \`requestTask\` を予約の数より多い ${requests} 回呼びました。`,
    expected: '1 つの予約で要求するのは 1 回です。タスクがなくても、使った予約は取り除きます。',
    hint: '`requestTask` のそれぞれの呼び出しで、`reservations` には何が入っていますか。1 回の呼び出しで予約を 1 つ使い、その予約をこの配列そのものから取り除きます。',
  }),
  'newer-reservation-first': ({ jobs, job, expected }) => ({
    found: `${reserved(jobs)}\`nextTask\` はジョブ "${job}" のタスクを受け取りました。`,
    expected: `より古い予約を持つジョブ "${expected}" のタスクを受け取ります。`,
    hint: '最も古い予約はリストの先頭です。それを取り、ほかの予約は順番どおりに残していますか。',
  }),
};
